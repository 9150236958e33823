// What the two forms of a branch's file have in common, for who reads them: see branch_file.h.
#pragma once

#include "bridge/acts.h"

#include <QString>

#include <optional>
#include <string_view>

namespace viv {

inline constexpr std::string_view kLinesBegin = "vivarium-branch ", kJsonVersion = "vivariumBranch";

struct EntriesRead {
    Images entries;
    std::vector<int> lines; // in which each of them begins; of JSON none
    QString problem;        // with its place
};
EntriesRead entriesOfLines(std::string_view text);
EntriesRead entriesOfJson(std::string_view text);

// "digest:alice:hash:cdrwa": an id may hold colons.
std::optional<zk::jute::Acl> aclFrom(std::string_view word);
// False: no lifetime that a server takes.
bool setTtl(Image& image, std::int64_t ms);
// Empty: this program reads it.
QString branchFileVersionProblem(qint64 version);

} // namespace viv
