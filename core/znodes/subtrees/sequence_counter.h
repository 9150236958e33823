// A server names a sequential znode after its parent's counter, which counts the children ever created there.
// If a sequential znode is recreated under its old name, the counter can be lower than the number in that
// name. When the counter reaches that number, every sequential create fails with NodeExists, because a failed
// create does not advance the counter. No request sets a counter, so it is advanced by creating and deleting
// a child. A plan (plan/counters.h) decides which counters are advanced, and never exceeds the source's.
//
// Kafka generates broker IDs from the data version of /brokers/seqid
// (KafkaZkClient.generateBrokerSequenceId). The version of a partition's state is its partition epoch, and
// running brokers ignore a state with a lower one. Running Solr nodes do the same with aliases.json
// (ZkStateReader.AliasesManager). The counter of these znodes is therefore their version, which is advanced
// by writing the value again.
#pragma once

#include "acts/image.h"

namespace zk::subtrees {

// The maximum number by which one parent's counter is advanced. Each step adds two operations to the log.
inline constexpr std::int64_t kMaxCounterSteps = 10'000'000;
// The name of the child that each step creates and deletes.
inline constexpr std::string_view kTemporaryChild = "vivarium-counter";

// Returns the number in the last ten characters of a path, or -1 if no server could have generated them.
std::int64_t sequenceOf(std::string_view path);
// Returns the number that the next sequential child of a znode with this stat will get. Unless
// isCounterKnown() is true, it is only an upper bound. The number of children is always a lower bound.
std::int64_t counterOf(const jute::Stat& stat);
// Returns true if the counter of the znode at this path is its data version.
bool countsWrites(std::string_view path);
// Returns the counter that a copy of the znode must reach.
std::int64_t counterOf(std::string_view path, const jute::Stat& stat);
// Returns true if counterOf() is exact for this stat from a server with this dialect.
bool isCounterKnown(const jute::Stat& stat, const jute::Dialect& dialect);
// Returns the counter that the znode had at its source, or nothing if the source did not record it.
std::optional<std::int64_t> recordedCounter(const acts::Image& image);
// Records a positive counter in the stat of an image that was read from a file.
void recordCounter(acts::Image& image, std::int32_t counter);
// Clears the stats except for the znodes' types, so that an export of these znodes has no counters.
void forgetCounters(acts::Images& znodes);

// Returns the error for a counter that could not be advanced because of `cause`.
Error counterError(const Error& cause);

// Receives the number of steps that remain.
using OnCounterProgress = std::function<void(std::int64_t steps)>;
// Advances the counter of `parent` to `target`, and reads it back. Does nothing if the counter is high
// enough. The temporary child is created and deleted within one multi, so no client can list it. Call the
// function on the client's thread.
void advanceCounter(client::Client& client, const std::string& parent, std::int64_t target,
                    const OnCounterProgress& progressed, const client::Callback<void>& done);

} // namespace zk::subtrees
