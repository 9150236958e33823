// setquota, listquota and delquota.
#include "subtrees/quota.h"
#include "shell/print.h"
#include "shell/task.h"

#include "tree/quota.h"

namespace zk::shell {

using subtrees::Quota;
using subtrees::QuotaLimits;

namespace {

boost::json::object quotaJson(const QuotaLimits& quota) {
    return {{"count", quota.count},
            {"bytes", quota.bytes},
            {"hardCount", quota.hardCount},
            {"hardBytes", quota.hardBytes}};
}

// What the options give goes over what is there.
QuotaLimits merged(const Command& command, const QuotaLimits& there) {
    return {command.number("n", there.count), command.number("b", there.bytes),
            command.number("N", there.hardCount), command.number("B", there.hardBytes)};
}

// Only what an option names is taken out of the quota.
QuotaLimits without(const Command& command, QuotaLimits quota) {
    if (command.has("n")) quota.count = -1;
    if (command.has("b")) quota.bytes = -1;
    if (command.has("N")) quota.hardCount = -1;
    if (command.has("B")) quota.hardBytes = -1;
    return quota;
}

// Where more is there already than the limits allow.
std::string warnings(const QuotaLimits& limits, const Quota& now) {
    const auto beyond = [](std::int64_t limit, std::int64_t value) { return limit > -1 && limit < value; };
    std::string text;
    if (beyond(limits.count, now.count) || beyond(limits.hardCount, now.count))
        text += "[Warning]: the count quota you create is less than the existing count:" +
                std::to_string(now.count) + "\n";
    if (beyond(limits.bytes, now.bytes) || beyond(limits.hardBytes, now.bytes))
        text += "[Warning]: the bytes quota you create is less than the existing bytes:" +
                std::to_string(now.bytes) + "\n";
    return text;
}

void tellLimits(const Task& task, const std::string& text, const QuotaLimits& limits) {
    task.print(text, {{"path", task.path}, {"quota", quotaJson(limits)}});
}

// `other`: the path above or below whose quota stands in the way; empty: it was written.
void written(const Task& task, const QuotaLimits& limits, const Result<std::string>& other) {
    if (!other && client::is(other.error(), jute::ErrorCode::NoNode))
        return task.fail("NoNode", Core::tr("%1 does not exist.", task.path));
    if (!other) return task.fail(other.error());
    if (!other->empty())
        return task.fail("Refused", task.path.starts_with(*other)
                                        ? Core::tr("%1 has a parent %2 which has a quota", task.path, *other)
                                        : Core::tr("%1 has a child %2 which has a quota", task.path, *other));
    subtrees::readQuota(task.client, task.path, [task, limits](const Result<Quota>& now) {
        tellLimits(task, now ? warnings(limits, *now) : std::string(), limits);
    });
}

} // namespace

void Task::setQuota() const {
    if (command.options.empty())
        return misuse(Core::tr("Missing required option: [-n num soft quota, -b bytes soft quota, -N num "
                               "hard quota, -B bytes hard quota]\n%1",
                               usageLine(*command.spec)));
    if (const auto valid = subtrees::checkQuotaPath(path); !valid) return misuse(valid.error().sentence());
    subtrees::readQuota(client, path, answer<Quota>([](const Task& task, const Quota& known) {
                            const QuotaLimits limits = merged(task.command, known.limits);
                            subtrees::writeQuota(
                                task.client, task.path, limits, known,
                                [task, limits](const auto& other) { written(task, limits, other); });
                        }));
}

void Task::listQuota() const {
    subtrees::readQuota(
        client, path, answer<Quota>([](const Task& task, const Quota& quota) {
            const std::string head = "absolute path is " + tree::quotaLimitsPath(task.path) + "\n";
            const Sentence none = Core::tr("quota for %1 does not exist.", task.path);
            if (!quota.set && task.json) return task.fail("NoQuota", none);
            if (!quota.set) return task.finish({kStatusFailed, head, none.english() + "\n"});
            task.print(head + "Output quota for " + task.path + " " + quota.limitsText +
                           "\nOutput stat for " + task.path + " " + quota.usedText.value_or("") + "\n",
                       {{"path", task.path},
                        {"quota", quotaJson(quota.limits)},
                        {"used", boost::json::object{{"count", quota.count}, {"bytes", quota.bytes}}}});
        }));
}

void Task::delQuota() const {
    subtrees::readQuota(
        client, path, answer<Quota>([](const Task& task, const Quota& known) {
            if (!known.set) return task.fail("NoQuota", Core::tr("Quota does not exist for %1", task.path));
            if (!task.command.options.empty()) {
                const QuotaLimits limits = without(task.command, known.limits);
                return subtrees::changeQuota(
                    task.client, task.path, limits, known,
                    task.answer<void>([limits](const Task& then) { tellLimits(then, {}, limits); }));
            }
            subtrees::removeQuota(task.client, task.path, known, task.answer<void>([](const Task& then) {
                then.print("", {{"path", then.path}, {"deleted", true}});
            }));
        }));
}

} // namespace zk::shell
