#include "subtrees/sequence_counter.h"

#include "base/parse.h"
#include "scheduling/scheduler.h"
#include "tree/path.h"
#include "writes/overwrite.h"

#include <algorithm>
#include <limits>
#include <memory>

namespace zk::subtrees {
namespace {

using StepOutcomes = Result<std::vector<client::OpOutcome>>;

bool isFailedStep(const client::OpOutcome& outcome) {
    return outcome.err != jute::ErrorCode::Ok;
}

// Adds the operations of one step. `counter` is the counter before it.
void addCounterStep(std::vector<client::Op>& ops, const std::string& path, const Buffer& value,
                    std::int64_t counter) {
    if (countsWrites(path)) {
        ops.emplace_back(client::SetDataOp{path, value, static_cast<std::int32_t>(counter)});
        return;
    }

    const std::string child = tree::join(path, kTemporaryChild);
    ops.emplace_back(client::CreateOp{child, std::string(), jute::openAcl()});
    ops.emplace_back(client::DeleteOp{child});
}

// Reads the znode's stat, and its value if the steps write it.
void readCounter(client::Client& client, const std::string& path, client::Callback<client::Data> done) {
    if (countsWrites(path)) return client.getData(path, {}, std::move(done));

    // Unlike exists, getAcl returns the stat to a client that has only the admin permission.
    client.getAcl(path, [done = std::move(done)](const Result<client::AclAndStat>& read) {
        if (!read) return done(read.error());
        done(client::Data{{}, read->stat});
    });
}

// Sends at most `steps` steps, as a pipeline of small multi requests. Apache keeps its last 500 transactions
// in memory, at about 900 bytes per step, so large ones would exhaust a small heap. `done` receives the first
// outcome with an error, or the last outcome.
void sendCounterSteps(client::Client& client, const std::string& parent, const client::Data& now,
                      std::int64_t steps, const client::Callback<std::vector<client::OpOutcome>>& done) {
    constexpr std::size_t kMultiBytes = 5000, kBytesPerStep = 100;
    constexpr std::int64_t kMultisInFlight = 32;
    const std::size_t stepBytes =
        2 * tree::join(parent, kTemporaryChild).size() + (now.bytes ? now.bytes->size() : 0) + kBytesPerStep;
    const auto perMulti = static_cast<std::int64_t>(1 + kMultiBytes / stepBytes);
    const std::int64_t multis = std::min(kMultisInFlight, (steps + perMulti - 1) / perMulti);

    const auto pending = std::make_shared<std::int64_t>(multis);
    const auto failure = std::make_shared<std::optional<StepOutcomes>>();
    std::int64_t counter = counterOf(parent, now.stat);
    for (std::int64_t multi = 0; multi < multis; ++multi) {
        std::vector<client::Op> ops;
        for (std::int64_t step = 0; step < std::min(perMulti, steps - multi * perMulti); ++step)
            addCounterStep(ops, parent, now.bytes, counter++);

        client.multi(std::move(ops), [pending, failure, done](const StepOutcomes& outcomes) {
            const bool hasFailed = !outcomes || std::ranges::any_of(*outcomes, isFailedStep);
            if (hasFailed && !*failure) *failure = outcomes;
            if (--*pending == 0) done(failure->value_or(outcomes));
        });
    }
}

// `previous` is the counter before the last steps. `cause` is reported if those have not advanced it.
// `losses` counts the consecutive attempts that have lost a response.
void advanceFrom(client::Client& client, const std::string& parent, std::int64_t target,
                 std::int64_t previous, const Error& cause, int losses, const OnCounterProgress& progressed,
                 const client::Callback<void>& done) {
    readCounter(client, parent, [=, &client](const Result<client::Data>& read) {
        if (!read) return done(read.error());
        const std::int64_t counter = counterOf(parent, read->stat), steps = target - counter;
        progressed(std::max<std::int64_t>(steps, 0));
        if (steps <= 0) return done({});
        if (counter == previous) return done(cause);

        sendCounterSteps(client, parent, *read, steps, [=, &client](const auto& outcomes) {
            if (!outcomes && writes::isInDoubt(outcomes.error()) && losses < scheduling::kLossRetries) {
                client.sync(parent, [](const auto&) {}); // The new server may lag behind the leader.
                return advanceFrom(client, parent, target, -1, {}, losses + 1, progressed, done);
            }
            if (!outcomes) return done(outcomes.error());

            const auto failed = std::ranges::find_if(*outcomes, isFailedStep);
            const auto code = failed == outcomes->end() ? jute::ErrorCode::Unimplemented : failed->err;
            advanceFrom(client, parent, target, counter, {client::toErrorCode(code), {}}, 0, progressed,
                        done);
        });
    });
}

} // namespace

std::int64_t sequenceOf(std::string_view path) {
    constexpr std::size_t kDigits = 10;
    if (path.size() < kDigits) return -1;
    const auto number = parseInteger<std::uint32_t>(path.substr(path.size() - kDigits));
    return number && *number < INT32_MAX ? std::int64_t{*number} : -1;
}

std::int64_t counterOf(const jute::Stat& stat) {
    // The cversion that clients see counts creations and deletions.
    return (static_cast<std::uint32_t>(stat.cversion) + static_cast<std::uint32_t>(stat.numChildren)) / 2;
}

bool countsWrites(std::string_view path) {
    const bool isPartitionState = path.ends_with("/state") && path.find("/brokers/topics/") != path.npos;
    return isPartitionState || path.ends_with("/brokers/seqid") || path.ends_with("/controller_epoch") ||
           path.ends_with("/aliases.json");
}

std::int64_t counterOf(std::string_view path, const jute::Stat& stat) {
    return countsWrites(path) ? stat.version : counterOf(stat);
}

bool isCounterKnown(const jute::Stat& stat, const jute::Dialect& dialect) {
    return dialect.cversionRevealsSequence || counterOf(stat) <= stat.numChildren;
}

std::optional<std::int64_t> recordedCounter(const acts::Image& image) {
    if (image.stat.czxid == Zxid() && image.stat.cversion <= 0 && image.stat.numChildren == 0) return {};
    return counterOf(image.path, image.stat);
}

void forgetCounters(acts::Images& znodes) {
    for (acts::Image& znode : znodes) {
        const auto type = znode.stat.ephemeralOwner;
        znode.stat = {};
        znode.stat.ephemeralOwner = type;
    }
}

void recordCounter(acts::Image& image, std::int32_t counter) {
    image.stat.cversion = image.stat.numChildren = counter;
    if (countsWrites(image.path)) image.stat.version = counter;
}

Error counterError(const Error& cause) {
    return {cause.code,
            Core::tr("its sequence counter could not be advanced, so the numbers of its sequential "
                     "children may repeat. Cause: %1",
                     cause)};
}

void advanceCounter(client::Client& client, const std::string& parent, std::int64_t target,
                    const OnCounterProgress& progressed, const client::Callback<void>& done) {
    advanceFrom(client, parent, target, -1, {}, 0, progressed, [done](const Result<void>& advanced) {
        if (advanced) return done({});
        done(counterError(advanced.error()));
    });
}

} // namespace zk::subtrees
