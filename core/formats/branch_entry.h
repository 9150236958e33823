// Declarations that the two parsers of the export format share. See branch_file.h.
#pragma once

#include "acts/znode_kind.h"
#include "formats/branch_file.h"

#include <optional>
#include <string_view>

namespace zk::formats {

inline constexpr std::string_view kLinesBegin = "vivarium-branch ", kJsonVersion = "vivariumBranch";

struct EntriesRead {
    acts::Images entries;
    std::vector<int> lines; // The first line of each entry. Empty for JSON.
    Sentence problem;       // The first error, with its position.
};
EntriesRead entriesOfLines(std::string_view text);
EntriesRead entriesOfJson(std::string_view text);

// Parses an ACL entry such as "digest:alice:hash:cdrwa". The id may contain colons.
std::optional<jute::Acl> aclFrom(std::string_view word);
// Makes the image a TTL znode. Returns false if a server would reject this time to live.
bool setTtl(acts::Image& image, std::int64_t ms);
// Returns an error message, or an empty one if this format version is supported.
Sentence branchFileVersionProblem(std::int64_t version);

} // namespace zk::formats
