// Reads and writes the quota limits and usage of a subtree, which servers store under /zookeeper/quota.
#pragma once

#include "base/result.h"
#include "client/client.h"

#include <map>
#include <optional>

namespace zk::subtrees {

// -1 means no limit. Exceeding a soft limit only logs a warning. Hard limits apply if the servers enforce
// quotas.
struct QuotaLimits {
    std::int64_t count = -1, bytes = -1, hardCount = -1, hardBytes = -1;
    bool operator==(const QuotaLimits&) const = default;
};
// Returns the limits in ZooKeeper's format: "count=5,bytes=-1=;byteHardLimit=-1;countHardLimit=-1".
std::string toText(const QuotaLimits& limits);
// Missing limits are -1. If a server would reject the text, all limits are -1.
QuotaLimits parseQuota(std::string_view text);

struct Quota {
    bool set = false;
    QuotaLimits limits;
    jute::Stat stat;                     // The stat of the znode that stores the limits.
    std::int64_t count = -1, bytes = -1; // The current usage.
    std::string limitsText;              // The limits as stored.
    std::optional<std::string> usedText; // The usage as stored, or null if it is not tracked.

    std::optional<QuotaLimits> limitsIfSet() const { return set ? std::optional(limits) : std::nullopt; }
};

// Fails with BadArguments if this path cannot have a quota.
Result<void> checkQuotaPath(std::string_view path);

// Fails with BadArguments if the session has a chroot, because it cannot reach the server's quotas.
void readQuota(client::Client& client, const std::string& path, client::Callback<Quota> done);

using Quotas = std::map<std::string, Quota>; // The key is the path to which the quota applies.
// Finds the quotas of the roots, their ancestors and their descendants. It omits those that the session
// cannot read, and a session with a chroot can read none.
void findQuotas(client::Client& client, const std::vector<std::string>& roots,
                std::function<void(const Quotas&)> done);

// Sets a quota. Fails with BadVersion if it has changed since `known` was read, and with NoNode if `path`
// does not exist. Quotas cannot be nested: if an ancestor or descendant has one, nothing is written and the
// result is its path. Otherwise the result is empty.
void writeQuota(client::Client& client, const std::string& path, const QuotaLimits& limits,
                const Quota& known, client::Callback<std::string> done);
// Changes an existing quota. Unlike writeQuota(), it does not check that `path` exists or that no ancestor or
// descendant has a quota. It is used to lift a limit.
void changeQuota(client::Client& client, const std::string& path, const QuotaLimits& limits,
                 const Quota& known, client::Callback<void> done);
// Removes the quota, and the znodes under /zookeeper/quota that become empty.
void removeQuota(client::Client& client, const std::string& path, const Quota& known,
                 client::Callback<void> done);

} // namespace zk::subtrees
