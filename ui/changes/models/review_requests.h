// The requests for the reviews (review.h) that have no source to read. GUI thread only.
#pragma once

#include "ui/changes/models/review.h"

namespace viv {

// Deletes the znodes with their descendants. `expected` has the states in which the user chose some of them.
ReviewRequest deletionRequest(const std::vector<std::string>& paths, const plan::Expectations& expected = {});
// Gives a znode and its descendants this ACL.
ReviewRequest recursiveAclRequest(const std::string& path, const plan::Acl& acl);
// Undoes the change that has this id in the journal. For a move, use undoReviewOf() in undo_review.h.
ReviewRequest undoRequest(int id, const zk::undo::Change& change);
// Applies what remains of an interrupted operation, according to its log. The `written` znodes are not
// created again; see undo::deselectRecreations().
ReviewRequest remainderRequest(const Journal::Interruption& found, const PathSet& written);

// Returns the request for a copy, move, import, restore or replacement, without its producer.
ReviewRequest writingRequest(Review::Kind kind, std::vector<std::string> targets, const QString& source = {});
// The limit for the znodes that only the destination has. Listing more would delay every small paste.
inline constexpr std::size_t kMaxListedExtras = 100'000;
// Returns the producer that plans this write.
PlanProducer producerOf(plan::WriteRequest write);

} // namespace viv
