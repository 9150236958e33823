#include "values/acl_validity.h"

#include "acts/image.h"
#include "formats/digest_id.h"
#include "tree/acl.h"

#include <algorithm>
#include <map>

namespace zk::values {

// The server replaces "auth" with the connection's own identities, or rejects the ACL if it has none.
bool locksOut(const std::vector<jute::Acl>& acl, const std::vector<jute::Id>& identities) {
    const auto keepsAdmin = [](const jute::Acl& entry) {
        return entry.id.scheme == "auth" && (entry.perms & jute::kPermAdmin) != 0;
    };
    return std::ranges::none_of(acl, keepsAdmin) && !tree::permits(acl, jute::kPermAdmin, identities);
}

bool admitsEarlierPassword(const std::vector<jute::Acl>& acl, const std::vector<jute::Id>& identities) {
    if (std::ranges::none_of(acl, [](const jute::Acl& entry) { return entry.id.scheme == "auth"; }))
        return false;

    std::map<std::string, std::string> firstDigests; // The key is the user's name.
    return std::ranges::any_of(identities, [&](const jute::Id& each) {
        return each.scheme == "digest" &&
               firstDigests.try_emplace(tree::userName(each), each.id).first->second != each.id;
    });
}

Sentence checkAclEntries(const std::vector<jute::Acl>& acl, const std::vector<jute::Id>& identities) {
    for (const jute::Acl& entry : acl) {
        if (formats::hasPlainPassword(entry.id))
            return Core::tr("The digest entry of %1 seems to contain a password instead of its hash, which "
                            "exposes the password and grants no access. Authenticate as that user, and use "
                            "the ACL auth::cdrwa.",
                            tree::userName(entry.id));
        if (acts::isHiddenDigest(entry))
            return Core::tr("The digest entry of %1 has x in place of its hash, which grants no access. The "
                            "server shows the hash only to users with the admin permission.",
                            tree::userName(entry.id));
    }

    if (!admitsEarlierPassword(acl, identities)) return {};
    return Core::tr("This session has several passwords for one user, and the auth scheme grants access to "
                    "all of them. Use a new session, or name the user in a digest entry.");
}

} // namespace zk::values
