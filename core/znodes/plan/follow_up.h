// Some applications do not notice that a setting in ZooKeeper has changed. A follow-up is a note that states
// what the user must do after such a write. Every review takes its notes from here.
//
// The functions send no request, and may be called on any thread.
#pragma once

#include "plan/plan.h"

namespace zk::plan {

// The number of different follow-ups that are listed for a plan. A last note counts the others.
inline constexpr std::size_t kMaxFollowUps = 3;

// Returns the follow-up for a change to a znode, or an empty message. `value` is the old or the new value, in
// any layout. It can only rule out an application, so an empty value never hides a follow-up of Kafka.
Sentence followUpOf(std::string_view path, std::string_view value);

// Returns the different follow-ups of the rows that will be applied. A znode that is created or deleted
// together with its parent has none, so that importing an application's whole tree causes no notes.
std::vector<Sentence> followUpsOf(const Plan& plan);

} // namespace zk::plan
