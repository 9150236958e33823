// Reads subtrees (subtrees/subtree_reading.h) on the session's I/O thread (the dialer's thread) and delivers
// them to the GUI thread.
#pragma once

#include "subtrees/subtree_reading.h"
#include "ui/bridge/acts.h"
#include "ui/bridge/session.h"

namespace viv {

// Describes which znodes and quotas were skipped, and why. Returns an empty string if none were.
QString skippedZnodesText(const SubtreeContents& branch);
// Describes why reading or listing subtrees has failed.
QString readingFailureText(const Failure& failure);

// After a failure, the contents have no znodes, but may describe what was skipped.
using OnSubtreesRead = std::function<void(SubtreeContents contents, const zk::Result<void>& result)>;

// Reads the subtrees, and calls `done` once, also if the session is null or is closed. Destroying `receiver`
// cancels the reading instead. `progressed` receives sentences. The callbacks of `options` are not used.
void readSubtreesOf(Session* session, const std::vector<std::string>& roots, SubtreeReading options,
                    QObject* receiver, const OnSubtreesRead& done,
                    const std::function<void(const QString& text)>& progressed = {});

} // namespace viv
