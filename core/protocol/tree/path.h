// Znode paths: what is one, and how it splits. Rules: Apache's PathUtils.
#pragma once

#include "base/result.h"

#include <string>
#include <string_view>

namespace zk::tree {

// Nothing where `path` is a valid path; otherwise a sentence that says what is wrong with it. For a
// sequential create the caller checks path + "1".
Sentence pathFault(std::string_view path);
bool isValidPath(std::string_view path);

// A path with the hash by which znodes are found: made once, it serves for every table. As on disk: what is
// "/" to clients is "" here. Points into the path that it was made of.
struct PathKey {
    explicit PathKey(std::string_view ofPath)
        : path(ofPath == "/" ? std::string_view() : ofPath),
          hash(static_cast<std::uint32_t>(std::hash<std::string_view>()(path))) {}
    // Of the znode above. Precondition: the path has a "/" and is not the root's.
    PathKey parent() const { return PathKey(path.substr(0, path.rfind('/'))); }

    std::string_view path;
    std::uint32_t hash;
};

// "/" for "/a"; "/a" for "/a/b". Precondition: a valid path other than "/".
std::string_view parentOf(std::string_view path);
// "b" for "/a/b".
std::string_view nameOf(std::string_view path);
// "/a" + "b" = "/a/b"; "/" + "b" = "/b".
std::string join(std::string_view parent, std::string_view child);
// Is it `root`, or does it stand somewhere below it?
bool isAtOrBelow(std::string_view path, std::string_view root);
// The order of a tree: a parent before its children, and all below it before its next sibling. Siblings stand
// in the order of their bytes.
bool inTreeOrder(std::string_view left, std::string_view right);
// "/zookeeper" and all below it.
bool isReserved(std::string_view path);
// The name with its sequence number: "lock-" and 7 give "lock-0000000007"; negative after 2^31 - 1, as %010d
// prints.
std::string sequential(std::string_view path, std::int32_t number);

} // namespace zk::tree
