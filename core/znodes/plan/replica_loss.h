// A running Solr erases the index of a replica as soon as the replica is missing from
// ROOT/collections/NAME/state.json (see its ZkController). No undo can restore an index, so such a write
// needs the user's explicit consent. Plans, the shell and the editor all recognise it with these functions.
//
// Call the functions that take a client on that client's thread. The others may be called on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// Returns true if the path has the form of a Solr collection's state, or would have it below some chroot.
bool isSolrState(std::string_view path);

// Returns true if the path is a Solr collection's state, and `after` lacks a replica that `before` has.
// `after` is empty for a deletion. If `before` is compressed, every change counts.
bool removesReplicas(std::string_view path, std::string_view before, std::string_view after);

// Returns the warning for a write that removes replicas from the state at this path.
Sentence replicaLossWarning(std::string_view path);

// New values by their paths. The value of a deletion is empty.
using NewValues = std::map<std::string, std::string>;
// Finds the writes that would remove replicas. Solr may be running even if it has no live node, so that is
// not checked. If a znode cannot be read, the worst is assumed. No request is sent unless a path is a Solr
// collection's state.
void findReplicaLosses(client::Client& client, NewValues writes,
                       std::function<void(const subtrees::PathSet& paths)> done);

// Sets Row::erasesIndexes. The plan must exist until `done` is called.
void markReplicaLosses(client::Client& client, Plan& plan, std::function<void()> done);

// Deselects the marked rows, together with the rest of their deleted subtree or of their transaction, and
// evaluates the plan.
void deselectReplicaLosses(Plan& plan);

// Returns the warning for the first marked row, whether it is selected or not, or an empty message.
Sentence possibleReplicaLossOf(const Plan& plan);
// Returns the warning for the first marked row that will be applied, or an empty message.
Sentence replicaLossOf(const Plan& plan);

} // namespace zk::plan
