#include "tree/path.h"

#include "base/assert.h"
#include "base/characters.h"

#include <algorithm>
#include <cstdio>

namespace zk::tree {

namespace {

// Apache sees a character beyond the first plane as a pair of surrogates, which a path must not contain.
bool isForbidden(const Character& one) {
    return one.isControl() || (one.code >= 0xD800 && one.code <= 0xF8FF) || one.code >= 0xFFF0;
}

// Nearly every path: printable ASCII, and no name is empty or begins with a dot. So nobody need look further.
bool isPlain(std::string_view path) {
    if (path.size() < 2 || path.front() != '/') return false;
    char before = '/';
    for (const char c : path.substr(1)) {
        if (c < 0x20 || c > 0x7E || (before == '/' && (c == '/' || c == '.'))) return false;
        before = c;
    }
    return before != '/';
}

} // namespace

bool isValidPath(std::string_view path) {
    return isPlain(path) || pathFault(path).empty();
}

Sentence pathFault(std::string_view path) {
    if (path.empty()) return Core::tr("The path must not be empty.");
    if (path.front() != '/') return Core::tr("The path must start with a slash (/).");
    if (path == "/") return {};
    if (path.back() == '/') return Core::tr("The path must not end with a slash (/).");
    for (std::size_t start = 1; start <= path.size();) {
        const std::size_t end = std::min(path.find('/', start), path.size());
        const std::string_view name = path.substr(start, end - start);
        if (name.empty()) return Core::tr("The path contains an empty znode name at byte %1.", start);
        if (name == "." || name == "..")
            return Core::tr("The path contains \"%1\" at byte %2. Relative paths are not allowed.", name,
                            start);
        start = end + 1;
    }
    for (std::size_t at = 1; at < path.size();) {
        const Character one = firstCharacter(path.substr(at));
        if (isForbidden(one)) return Core::tr("The path contains an invalid character at byte %1.", at);
        at += one.bytes;
    }
    return {};
}

std::string_view parentOf(std::string_view path) {
    const std::size_t slash = path.rfind('/');
    ZK_ASSERT(slash != std::string_view::npos);
    return slash == 0 ? path.substr(0, 1) : path.substr(0, slash);
}

std::string_view nameOf(std::string_view path) {
    return path.substr(path.rfind('/') + 1);
}

std::string join(std::string_view parent, std::string_view child) {
    std::string path(parent == "/" ? std::string_view() : parent);
    path += '/';
    path += child;
    return path;
}

bool isAtOrBelow(std::string_view path, std::string_view root) {
    return root == "/" || path == root || (path.starts_with(root) && path[root.size()] == '/');
}

bool inTreeOrder(std::string_view left, std::string_view right) {
    const auto rank = [](char letter) {
        return letter == '/' ? -1 : static_cast<int>(static_cast<unsigned char>(letter));
    };
    const auto [a, b] = std::ranges::mismatch(left, right);
    return b != right.end() && (a == left.end() || rank(*a) < rank(*b));
}

bool isReserved(std::string_view path) {
    return isAtOrBelow(path, "/zookeeper");
}

std::string sequential(std::string_view path, std::int32_t number) {
    char digits[16];
    std::snprintf(digits, sizeof digits, "%010d", number);
    return std::string(path) + digits;
}

} // namespace zk::tree
