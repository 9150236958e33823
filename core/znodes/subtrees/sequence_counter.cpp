#include "subtrees/sequence_counter.h"

#include "base/parse.h"
#include "scheduling/scheduler.h"
#include "tree/path.h"
#include "writes/overwrite.h"

#include <algorithm>
#include <limits>

namespace zk::subtrees {
namespace {

std::vector<client::Op> counterSteps(std::string_view parent, std::int64_t steps) {
    constexpr std::size_t kMultiBytes = 100'000, kBytesPerStep = 100; // Far below the default jute.maxbuffer.
    const std::string child = tree::join(parent, "vivarium-counter");
    const auto most = static_cast<std::int64_t>(1 + kMultiBytes / (2 * child.size() + kBytesPerStep));
    std::vector<client::Op> ops;
    for (std::int64_t step = 0; step < std::min(steps, most); ++step) {
        ops.emplace_back(client::CreateOp{child, std::string(), jute::openAcl()});
        ops.emplace_back(client::DeleteOp{child});
    }
    return ops;
}

// `previous` is the counter before the last multi. `cause` is reported if that multi has not advanced it.
// `losses` counts the multi requests that have lost their responses.
void advanceFrom(client::Client& client, const std::string& parent, std::int64_t target,
                 std::int64_t previous, const Error& cause, int losses, const OnCounterProgress& progressed,
                 const client::Callback<void>& done) {
    // Unlike exists, getAcl returns the stat to a client that has only the admin permission.
    client.getAcl(parent, [=, &client](const Result<client::AclAndStat>& read) {
        if (!read) return done(read.error());
        const std::int64_t counter = counterOf(read->stat), steps = target - counter;
        progressed(std::max<std::int64_t>(steps, 0));
        if (steps <= 0) return done({});
        if (counter == previous) return done(cause);

        client.multi(counterSteps(parent, steps), [=, &client](const auto& outcomes) {
            if (!outcomes && writes::isInDoubt(outcomes.error()) && losses < scheduling::kLossRetries) {
                client.sync(parent, [](const auto&) {}); // The new server may lag behind the leader.
                return advanceFrom(client, parent, target, -1, {}, losses + 1, progressed, done);
            }
            if (!outcomes) return done(outcomes.error());

            const auto failed = std::ranges::find_if(
                *outcomes, [](const client::OpOutcome& each) { return each.err != jute::ErrorCode::Ok; });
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

bool isCounterKnown(const jute::Stat& stat, const jute::Dialect& dialect) {
    return dialect.cversionRevealsSequence || counterOf(stat) <= stat.numChildren;
}

std::optional<std::int64_t> recordedCounter(const acts::Image& image) {
    if (image.stat.czxid == Zxid() && image.stat.cversion <= 0 && image.stat.numChildren == 0) return {};
    return counterOf(image.stat);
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
