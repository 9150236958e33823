// Creates the reviews that compare a source with a subtree of a connection (plan/comparison.h). They are
// copies or imports, so the selected rows are checked, written and undone in the same way. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

namespace viv {

// The end of a comparison that is only read.
struct ComparisonSource {
    Session* session = nullptr; // A connection or a past tree. It is null for an export file or a folder.
    QString file = {};
    // For an export file, the default is the destination's path if the file has it, and else the file's root.
    std::string path = {};
    QString warning = {}; // States why the source may be inexact.

    bool operator==(const ComparisonSource&) const = default;
};

// Converts a path in a data directory, which is absolute, to the path of the same znode on a connection,
// which is relative to its chroot. Returns an empty string if the znode is outside the chroot.
QString pastPathOn(const Session& connection, const std::string& path);

// Returns the review that compares the source with this path. If a path is invalid or the ends are the same,
// the review stays in Stage::Idle and explains that.
std::unique_ptr<Review> comparisonOf(const ComparisonSource& source, Session& destination,
                                     const std::string& path);
// Returns a review that stays in Stage::Idle with this status.
std::unique_ptr<Review> idleComparison(Session& destination, const QString& status);

} // namespace viv
