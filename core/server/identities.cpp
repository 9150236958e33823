#include "server/identities.h"

#include <algorithm>

namespace zk::server {

using tree::makeId;
using tree::Scheme;

namespace {

// The time that this takes does not depend on where the texts differ.
bool isSameDigest(std::string_view one, std::string_view other) {
    if (one.size() != other.size()) return false;
    volatile int difference = 0;
    for (std::size_t at = 0; at < one.size(); ++at)
        difference = difference | (one[at] ^ other[at]);
    return difference == 0;
}

} // namespace

tree::Schemes enabledSchemes(const config::ServerConfig& config) {
    return tree::Schemes()
        .with(Scheme::Digest, config.digestScheme)
        .with(Scheme::X509, config.x509Logins)
        .with(Scheme::Sasl, config.sasl.aclScheme);
}

std::vector<jute::Id> digestIdentities(const config::ServerConfig& config, std::string_view userAndPassword) {
    if (!config.digestScheme) return {};
    const jute::Id user = makeId(Scheme::Digest, tree::digestId(userAndPassword, config.digestAlgorithm));
    if (isSameDigest(user.id, config.superDigest)) return {makeId(Scheme::Super), user};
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
