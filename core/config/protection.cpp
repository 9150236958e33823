#include "config/protection.h"

#include "config/values.h"

#include <algorithm>
#include <numeric>

namespace zk::config {

namespace {

constexpr std::size_t kLongestName = 100;

// The first row whose text starts the key's name applies.
constexpr std::pair<std::string_view, Protects> kProtections[] = {
    {"secureClientPort", Protects::Server},
    {"clientPortAddress", Protects::Server},
    {"client.portUnification", Protects::Server},
    {"sessionRequireClientSASLAuth", Protects::Server},
    {"requireClientAuthScheme", Protects::Server},
    {"enforce.auth.enabled", Protects::Server},
    {"DigestAuthenticationProvider.digestAlg", Protects::Server},
    {"sslQuorumReloadCertFiles", Protects::Nothing},
    {"sslQuorum", Protects::Ensemble},
    {"quorum.auth.enableSasl", Protects::Ensemble},
    {"quorum.auth.serverRequireSasl", Protects::Ensemble},
    {"quorum.auth.learnerRequireSasl", Protects::Ensemble},
    {"ssl.quorum.", Protects::Nothing},
    {"ssl.handshakeDetectionTimeoutMillis", Protects::Nothing},
    {"ssl.", Protects::Tls},
    {"authProvider.x509", Protects::Tls},
    {"admin.forceHttps", Protects::Admin},
    {"admin.needClientAuth", Protects::Admin},
    {"metricsProvider.httpHost", Protects::Metrics},
    {"metricsProvider.httpsPort", Protects::Metrics},
    {"metricsProvider.ssl.", Protects::Metrics},
};

std::string lettersAndDigits(std::string_view name) {
    name = name.substr(0, std::min({name.find("＝"), name.find("："), kLongestName}));
    std::string kept = lowered(std::string(name));
    std::erase_if(kept, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); });
    return kept;
}

std::size_t editDistance(std::string_view from, std::string_view to) {
    std::vector<std::size_t> row(to.size() + 1);
    std::iota(row.begin(), row.end(), std::size_t{0});
    for (const char c : from) {
        std::size_t diagonal = row[0]++;
        for (std::size_t index = 1; index < row.size(); ++index)
            diagonal = std::exchange(
                row[index], std::min({row[index] + 1, row[index - 1] + 1, diagonal + (c != to[index - 1])}));
    }
    return row.back();
}

} // namespace

Protects protectedBy(std::string_view name) {
    for (const auto& [start, protects] : kProtections)
        if (name.starts_with(start)) return protects;
    return Protects::Nothing;
}

bool suggestsProtection(std::string_view name) {
    const std::string letters = lettersAndDigits(name);
    const auto hasAny = [&](std::initializer_list<std::string_view> words) {
        return std::ranges::any_of(words, [&](auto word) { return letters.find(word) != std::string::npos; });
    };
    if (hasAny({"insecure", "disable", "skip"})) return false;
    return hasAny({"secure"}) ||
           (hasAny({"ssl", "tls", "https", "sasl", "auth", "kerberos"}) &&
            (letters.size() <= 8 || hasAny({"enable", "require", "force", "use", "only"})) &&
            !hasAny({"user", "usex"}));
}

bool meansOff(std::string_view value) {
    const std::string word = lowered(std::string(value));
    return word.empty() || word == "false" || word == "no" || word == "off" || word == "0" || word == "none";
}

std::optional<std::string_view> nearestName(std::string_view name,
                                            const std::vector<std::string_view>& known) {
    const std::string wanted = lettersAndDigits(name);
    std::optional<std::string_view> nearest;
    std::size_t limit = std::clamp<std::size_t>(wanted.size() / 4, 1, 3) + 1;
    for (const std::string_view each : known) {
        const std::string letters = lettersAndDigits(each);
        if (std::max(letters.size(), wanted.size()) - std::min(letters.size(), wanted.size()) >= limit)
            continue;
        if (const std::size_t distance = editDistance(wanted, letters); distance < limit) {
            limit = distance;
            nearest = each;
        }
    }
    return nearest;
}

} // namespace zk::config
