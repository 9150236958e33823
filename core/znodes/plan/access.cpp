#include "plan/access.h"

#include "tree/acl.h"

#include <algorithm>

namespace zk::plan {
namespace {

bool isEveryone(const jute::Id& id) {
    return id.scheme == "world" && id.id == "anyone";
}

// Every connection has an identity with its address, so that one does not count as a login.
bool isAuthenticated(const std::vector<jute::Id>& identities) {
    return std::ranges::any_of(identities, [](const jute::Id& each) { return each.scheme != "ip"; });
}

// Returns true if the entry could admit the connection, although its reported identities do not prove that.
bool mayMatch(const jute::Acl& entry, const std::vector<jute::Id>& identities) {
    // If the server has reported no identities, no entry can be ruled out.
    if (identities.empty()) return true;
    if (entry.id.scheme != "digest") return entry.id.scheme == "auth" && isAuthenticated(identities);

    // The server hides the hash only from clients that lack the admin permission.
    if (acts::isHiddenDigest(entry) && (entry.perms & jute::kPermAdmin) != 0) return false;

    // If the caller has added the user's whole digest, an entry with another hash is for another password.
    const auto isWholeDigest = [prefix = tree::userName(entry.id) + ':'](const jute::Id& each) {
        return each.scheme == "digest" && each.id.starts_with(prefix);
    };
    if (!acts::isHiddenDigest(entry) && std::ranges::any_of(identities, isWholeDigest)) return false;
    return std::ranges::count(identities, jute::Id{"digest", tree::userName(entry.id)}) > 0;
}

// Returns true if `acl` gives somebody one of these permissions, and `other` does not.
bool hasAdditionalGrant(const Acl& acl, const Acl& other, std::int32_t permissions) {
    return std::ranges::any_of(acl, [&](const jute::Acl& entry) {
        std::int32_t additional = entry.perms & permissions;
        for (const jute::Acl& each : other)
            if (isEveryone(each.id) || each.id == entry.id) additional &= ~each.perms;
        return additional != 0;
    });
}

// Returns true if `acl` is the wanted one plus a temporary entry, as an interrupted creation leaves it.
bool isTemporaryAcl(const Acl& acl, const Acl& wanted) {
    const auto isExpected = [&](const jute::Acl& entry) {
        return entry.perms == kTemporaryPermissions || std::ranges::count(wanted, entry) > 0;
    };
    const auto isPresent = [&](const jute::Acl& entry) { return std::ranges::count(acl, entry) > 0; };
    return acl.size() > wanted.size() && std::ranges::all_of(acl, isExpected) &&
           std::ranges::all_of(wanted, isPresent);
}

} // namespace

bool isOpen(const Acl& acl) {
    return std::ranges::any_of(
        acl, [](const jute::Acl& entry) { return entry.perms == jute::kPermAll && isEveryone(entry.id); });
}

bool grantsMore(const Acl& acl, const Acl& other, std::int32_t permissions) {
    // A hidden hash differs from every real one, so both sides are then compared by user name only.
    if (acts::hidesDigests(acl) || acts::hidesDigests(other))
        return hasAdditionalGrant(tree::masked(acl), tree::masked(other), permissions);
    return hasAdditionalGrant(acl, other, permissions);
}

std::vector<jute::Id> possibleDigests(const std::vector<client::Identity>& credentials) {
    std::vector<jute::Id> digests;
    for (const auto& [scheme, secret] : credentials) {
        if (scheme != "digest") continue;
        for (const char* algorithm : {"SHA1", "SHA-256", "SHA-384", "SHA-512", "SHA3-256"})
            digests.push_back({scheme, tree::digestId(secret, algorithm)});
    }
    return digests;
}

bool Access::mayHave(const Acl* acl, std::int32_t permissions) const {
    // An unknown ACL may allow the request, so it must not predict a failure.
    if (acl == nullptr || tree::permits(*acl, permissions, identities)) return true;
    return std::ranges::any_of(*acl, [&](const jute::Acl& entry) {
        return (entry.perms & permissions) != 0 && mayMatch(entry, identities);
    });
}

bool Access::has(const Acl& acl, std::int32_t permissions) const {
    return identities.empty() ? mayHave(&acl, permissions) : tree::permits(acl, permissions, identities);
}

bool Access::isAnonymous() const {
    return !isAuthenticated(identities);
}

bool isUnfinished(const Buffer& value, const Acl& acl, const SeenState& seen) {
    // Somebody else's znode must not be mistaken for ours, so only the states that a RowWrite leaves qualify.
    const bool hasOriginalAcl = seen.acl != nullptr && seen.revision.aversion == 0;
    if (!hasOriginalAcl || !isTemporaryAcl(*seen.acl, acl)) return false;

    // Earlier releases may have created it without its value, and the value is set at most once.
    const bool isWithheld = seen.revision.version == 0 && seen.bytes == 0;
    const bool hasValue =
        !seen.valueDiffers && static_cast<std::size_t>(seen.bytes) == (value ? value->size() : 0);
    return isWithheld || (hasValue && seen.revision.version <= 1);
}

} // namespace zk::plan
