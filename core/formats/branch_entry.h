// What the two forms of a branch's file have in common, for who reads them: see branch_file.h.
#pragma once

#include "acts/znode_kind.h"
#include "formats/branch_file.h"

#include <optional>
#include <string_view>

namespace zk::formats {

inline constexpr std::string_view kLinesBegin = "vivarium-branch ", kJsonVersion = "vivariumBranch";

struct EntriesRead {
    acts::Images entries;
    std::vector<int> lines; // in which each of them begins; of JSON none
    Sentence problem;       // with its place
};
EntriesRead entriesOfLines(std::string_view text);
EntriesRead entriesOfJson(std::string_view text);

// "digest:alice:hash:cdrwa": an id may hold colons.
std::optional<jute::Acl> aclFrom(std::string_view word);
// False: no lifetime that a server takes.
bool setTtl(acts::Image& image, std::int64_t ms);
// Empty: this program reads it.
Sentence branchFileVersionProblem(std::int64_t version);

} // namespace zk::formats
