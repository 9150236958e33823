// A branch as a file, in two forms of one version: lines, which a diff compares znode by znode and value line
// by value line, and JSON. Either holds any bytes. The manual's page "Move and copy" has the grammar.
#pragma once

#include "bridge/branch.h"

#include <QString>

#include <string>
#include <string_view>

namespace viv {

inline constexpr int kBranchFileVersion = 1;

std::string branchAsLines(const Images& znodes);
std::string branchAsJson(const Images& znodes);

// Of either form. `problem`: what is wrong, and in which line; empty: nothing is.
struct BranchFile {
    Branch branch;
    QString problem;
};
BranchFile readBranchFile(std::string_view text);

// On the disk, beside the GUI thread, on which `done` is called while the receiver lives. Names that end in
// .json get that form. A problem that is not empty is a sentence.
void saveBranch(const QString& file, Images znodes, QObject* receiver,
                std::function<void(const QString& problem)> done);
void openBranch(const QString& file, QObject* receiver, std::function<void(const BranchFile& file)> done);

} // namespace viv
