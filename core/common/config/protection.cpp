#include "config/protection.h"

#include "config/values.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace zk::config {

namespace {

constexpr std::size_t kLongestName = 100;

// The first row whose text starts the key's name applies.
constexpr std::pair<std::string_view, ProtectedPart> kProtections[] = {
    {"secureClientPort", ProtectedPart::Server},
    {"clientPortAddress", ProtectedPart::Server},
    {"client.portUnification", ProtectedPart::Server},
    {"sessionRequireClientSASLAuth", ProtectedPart::Server},
    {"requireClientAuthScheme", ProtectedPart::Server},
    {"enforce.auth.enabled", ProtectedPart::Server},
    {"java.security.auth.login.config", ProtectedPart::Server},
    {"sasl.serverconfig", ProtectedPart::Server},
    {"security.auth_to_local", ProtectedPart::Server},
    {"fips-mode", ProtectedPart::Server},
    {"audit.enable", ProtectedPart::Server},
    {"DigestAuthenticationProvider.digestAlg", ProtectedPart::Server},
    {"sslQuorumReloadCertFiles", ProtectedPart::Nothing},
    {"sslQuorum", ProtectedPart::Ensemble},
    {"quorum.auth.enableSasl", ProtectedPart::Ensemble},
    {"quorum.auth.serverRequireSasl", ProtectedPart::Ensemble},
    {"quorum.auth.learnerRequireSasl", ProtectedPart::Ensemble},
    {"ssl.quorum.handshakeDetectionTimeoutMillis", ProtectedPart::Nothing},
    {"ssl.quorum.", ProtectedPart::QuorumTls},
    {"ssl.handshakeDetectionTimeoutMillis", ProtectedPart::Nothing},
    {"ssl.", ProtectedPart::Tls},
    {"authProvider.x509", ProtectedPart::Tls},
    {"admin.forceHttps", ProtectedPart::Admin},
    {"admin.needClientAuth", ProtectedPart::Admin},
    {"metricsProvider.httpHost", ProtectedPart::Metrics},
    {"metricsProvider.httpsPort", ProtectedPart::Metrics},
    {"metricsProvider.ssl.", ProtectedPart::Metrics},
};

std::string lettersAndDigits(std::string_view name) {
    name = name.substr(0, std::min({name.find("＝"), name.find("："), kLongestName}));
    std::string kept = lowered(std::string(name));
    std::erase_if(kept, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); });
    return kept;
}

bool containsAny(std::string_view text, std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(words, [&](auto word) { return text.find(word) != std::string_view::npos; });
}

// Returns the words of a name in lower case, each between two spaces: " use ssl " for useSSL.
std::string wordsOf(std::string_view name) {
    std::string words = " ";
    bool afterLowerCase = false;
    for (const char c : name.substr(0, std::min(name.find("＝"), name.find("：")))) {
        const bool isUpperCase = c >= 'A' && c <= 'Z', isLowerCase = c >= 'a' && c <= 'z';
        if (isUpperCase && afterLowerCase) words += ' ';
        words += isUpperCase || isLowerCase ? c : ' ';
        afterLowerCase = isLowerCase;
    }
    return lowered(words) + ' ';
}

bool asksForProtection(std::string_view name) {
    const std::string letters = lettersAndDigits(name), words = wordsOf(name);
    if (containsAny(letters, {"insecure", "securerandom", "disable", "skip", "user", "usex", "jmx"}))
        return false;
    if (containsAny(letters, {"secure", "securityprotocol", "encrypt"})) return true;
    const bool turnsOn = containsAny(letters, {"enable", "require", "force", "use", "only", "port", "mode"});
    // Letters in the middle of a word do not count: accessLog has nothing to do with SSL.
    for (const char* word : {"ssl", "tls", "https", "sasl", "auth", "authentication", "kerberos"})
        if (letters.ends_with(word) ||
            (turnsOn && containsAny(words, {std::string(" ") + word, std::string(word) + " "})))
            return true;
    return false;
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

ProtectedPart protectedBy(std::string_view name) {
    for (const auto& [start, protects] : kProtections)
        if (name.starts_with(start)) return protects;
    return ProtectedPart::Nothing;
}

ProtectedPart weakenedWithout(std::string_view name) {
    const ProtectedPart part = protectedBy(name);
    const bool restricts = containsAny(
        lettersAndDigits(name), {"cipher", "protocol", "crl", "ocsp", "revo", "location", "clienthostname"});
    const bool isOfTls = part == ProtectedPart::Tls || part == ProtectedPart::QuorumTls;
    return isOfTls && !restricts ? ProtectedPart::Nothing : part;
}

ProtectedPart suggestedProtection(std::string_view name) {
    const std::string letters = lettersAndDigits(name);
    const ProtectedPart known = weakenedWithout(lowered(std::string(name)));
    if (known != ProtectedPart::Nothing || !asksForProtection(name)) return known;
    if (containsAny(letters, {"quorum", "peer", "raft"})) return ProtectedPart::Ensemble;
    if (containsAny(letters, {"admin"})) return ProtectedPart::Admin;
    if (containsAny(letters, {"metrics"})) return ProtectedPart::Metrics;
    return containsAny(letters, {"sasl", "auth", "kerberos"}) ? ProtectedPart::Server
                                                              : ProtectedPart::Plaintext;
}

bool meansOff(std::string_view value) {
    constexpr std::string_view kOff[] = {"",   "false", "no",       "off",      "0",
                                         "-1", "none",  "disabled", "plaintext"};
    const std::string word = lowered(std::string(value));
    return std::ranges::find(kOff, std::string_view(word)) != std::end(kOff);
}

bool isCommentedOut(std::string_view key) {
    return key.starts_with("＃") || key.starts_with(';') || key.starts_with("//");
}

std::string_view withoutPrefixInAnyCase(std::string_view key) {
    for (std::size_t end = key.find_first_of("._"); end != std::string_view::npos;
         end = key.find_first_of("._")) {
        const std::string prefix = lettersAndDigits(key.substr(0, end));
        // Without the test for the z, "bookkeeper" would be similar enough.
        if (prefix.find('z') == std::string::npos || editDistance(prefix, "zookeeper") > 2) break;
        key.remove_prefix(end + 1);
    }
    return key;
}

std::optional<std::string_view> nearestName(std::string_view name,
                                            const std::vector<std::string_view>& known) {
    const std::string wanted = lettersAndDigits(name);
    std::optional<std::string_view> nearest;
    std::size_t limit = std::clamp<std::size_t>(wanted.size() / 4, 1, kMostTypos) + 1;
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
