#include "server/identities.h"

#include "base/digest.h"

#include <algorithm>

namespace zk::server {

using tree::makeId;
using tree::Scheme;

tree::Schemes enabledSchemes(const config::ServerConfig& config) {
    return tree::Schemes()
        .with(Scheme::Digest, config.digestScheme)
        .with(Scheme::X509, config.x509Logins)
        .with(Scheme::Sasl, config.sasl.aclScheme);
}

std::vector<jute::Id> digestIdentities(const config::ServerConfig& config, std::string_view userAndPassword) {
    if (!config.digestScheme) return {};
    const jute::Id user = makeId(Scheme::Digest, tree::digestId(userAndPassword, config.digestAlgorithm));
    if (isSameSecret(user.id, config.superDigest) || isSameSecret(user.id, config.labDigest))
        return {makeId(Scheme::Super), user};
    return {user};
}

std::vector<jute::Id> certificateIdentities(const config::ServerConfig& config, const std::string& subject) {
    if (!config.x509Logins) return {};
    const jute::Id user = makeId(Scheme::X509, subject);
    if (!subject.empty() && subject == config.x509SuperUser) return {makeId(Scheme::Super, subject), user};
    return {user};
}

std::vector<jute::Id> saslIdentities(const config::ServerConfig& config, const std::string& name) {
    const std::vector<std::string>& superUsers = config.sasl.superUsers;
    const jute::Id user = makeId(Scheme::Sasl, name);
    if (!name.empty() && std::ranges::find(superUsers, name) != superUsers.end())
        return {user, makeId(Scheme::Super)};
    return {user};
}

bool meetsEnforcement(const config::ServerConfig& config, const std::vector<jute::Id>& identities) {
    const std::vector<std::string>& enforced = config.sasl.enforcedSchemes;
    return enforced.empty() || std::ranges::any_of(identities, [&](const jute::Id& identity) {
               return std::ranges::find(enforced, identity.scheme) != enforced.end();
           });
}

} // namespace zk::server
