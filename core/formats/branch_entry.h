// Declarations that the parsers of export files share. See branch_file.h.
#pragma once

#include "acts/znode_kind.h"
#include "formats/branch_file.h"

#include <boost/json/value.hpp>

#include <initializer_list>
#include <optional>
#include <string_view>

namespace zk::formats {

inline constexpr std::string_view kLinesBegin = "vivarium-branch ", kJsonVersion = "vivariumBranch";

struct EntriesRead {
    acts::Images entries;
    std::vector<int> lines; // The first line of each entry. Empty for JSON.
    Sentence problem;       // The first error, with its position.
    Sentence warning;       // What the user should know before importing the entries.
};
EntriesRead entriesOfLines(std::string_view text);
EntriesRead entriesOfJson(std::string_view text);
EntriesRead entriesOfZkui(std::string_view text);
// The first character of the text other than white space must be an opening bracket.
EntriesRead entriesOfZooNavigator(std::string_view text);

// Returns true if the text, which may be only the start of a file, has zkui's header or its kind of lines.
bool isZkuiExport(std::string_view text);
// Returns an error message if the znode with this number and path exceeds kMaxImportZnodes or
// kMaxImportDepth. Otherwise returns an empty message.
Sentence importLimitProblem(std::size_t number, std::string_view path);
// Returns both messages as one. Either may be empty.
Sentence joinWarnings(const Sentence& first, const Sentence& second);

// Parses JSON with at most `maxNesting` levels of objects and lists, and rejects repeated keys. Returns an
// error message with the line, or an empty one on success.
Sentence parseExportJson(std::string_view text, std::size_t maxNesting, boost::json::value& out);
// Describes the first key that is not among the known ones, or returns an empty message.
Sentence unknownKey(const boost::json::object& object, std::initializer_list<std::string_view> known);

// Parses an ACL entry such as "digest:alice:hash:cdrwa". The id may contain colons.
std::optional<jute::Acl> aclFrom(std::string_view word);
// Makes the image a TTL znode. Returns false if a server would reject this time to live.
bool setTtl(acts::Image& image, std::int64_t ms);
// Returns an error message, or an empty one if this format version is supported.
Sentence branchFileVersionProblem(std::int64_t version);

} // namespace zk::formats
