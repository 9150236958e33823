// The rows of the Children table, and the functions that order them. A row belongs to the GUI thread, but its
// name is constant, so the functions below may run in the background.
#pragma once

#include "client/client.h"

#include <QString>

#include <memory>

namespace viv {

// Holds what has been read about one child.
struct ChildRow {
    explicit ChildRow(std::string childName) : name(std::move(childName)) {}

    // Replaces the value with a note, such as "(protected)".
    void setNote(const QString& text);

    const std::string name;
    int position = -1; // The row's number, or -1 if it is not displayed.
    std::optional<zk::jute::Stat> stat;
    std::unique_ptr<zk::client::Data> data; // The displayed value. It may be dropped while out of view.
    QString line, maskedLine;
    QString note;      // Displayed if there is no line.
    int lastPoll = -1; // The number of the poll during which the stat was read.
    int revision = 0;  // Counts the changes of the value, so that a late decoding is ignored.
    bool needsStat = true, needsValue = false;
    bool hasSecret = false; // True even if the secret is after the end of the line.
    bool hasFailed = false; // True if a read has failed, and is repeated at the next poll.
};
using ChildRows = std::vector<std::shared_ptr<ChildRow>>;

// Returns a row for each name, in the order of the names in the tree. Rows of `known`, which must be in that
// order, are reused.
ChildRows mergedChildRows(const ChildRows& known, std::vector<std::string> names);
// Finds a row in the result of mergedChildRows(), or returns null.
const ChildRow* findChildRow(const ChildRows& rows, std::string_view name);

// A row is sorted by its number, and then by its text.
struct ChildSortKey {
    std::int64_t number = 0;
    std::string text = {};
    bool operator==(const ChildSortKey&) const = default;
};
// Sorts the rows by the keys that have the same indexes. If `keys` is empty, only the direction applies.
ChildRows sortedChildRows(const ChildRows& rows, const std::vector<ChildSortKey>& keys, Qt::SortOrder order);

} // namespace viv
