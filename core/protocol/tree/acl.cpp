#include "tree/acl.h"

#include "base/address.h"
#include "base/base64.h"
#include "base/characters.h"
#include "base/digest.h"
#include "base/parse.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <span>

namespace zk::tree {

namespace {

struct Network {
    IpAddress address;
    unsigned bits = 0;
};

std::optional<Network> parseNetwork(std::string_view expression) {
    const std::size_t slash = expression.find('/');
    auto address = parseIpAddress(expression.substr(0, slash));
    if (!address) return std::nullopt;
    const auto most = static_cast<unsigned>(address->size() * 8);
    if (slash == std::string_view::npos) return Network{std::move(*address), most};
    const auto bits = parseInteger<unsigned>(expression.substr(slash + 1));
    if (!bits || *bits > most) return std::nullopt;
    return Network{std::move(*address), *bits};
}

// What "auth" may become, in bytes: each such entry of a request is replaced by all identities of the caller,
// of whom there may be many with long names.
constexpr std::size_t kMostOfAuth = 512 * 1024;

// "user:hash"; either may be empty at the front, and colons may follow, as Apache splits it.
bool isDigestId(std::string_view id) {
    id = id.substr(0, id.find_last_not_of(':') + 1);
    return std::count(id.begin(), id.end(), ':') == 1;
}

// Apache's KerberosName accepts NAME[/HOST]@REALM, and any text without an "@".
bool isSaslId(std::string_view id) {
    const std::size_t at = id.find('@');
    return at == std::string_view::npos || (id.find_first_of("/@", at + 1) == std::string_view::npos &&
                                            std::count(id.begin(), id.end(), '/') <= 1);
}

// As in Apache's SASLAuthenticationProvider, the user "super" matches every entry.
bool saslMatches(std::string_view identity, std::string_view entry) {
    return identity == entry || identity == "super";
}

bool rejectsEveryId(std::string_view) {
    return false;
}

bool isSameId(std::string_view identity, std::string_view entry) {
    return identity == entry;
}

struct SchemeRules {
    std::string_view name;
    // Returns true if an ACL entry may have this ID.
    bool (*isValidId)(std::string_view id) = rejectsEveryId;
    // Returns true if an ACL entry of this scheme applies to an identity of this scheme.
    bool (*matches)(std::string_view identity, std::string_view entry) = isSameId;
    bool authenticates = false; // The client has proved the identity, so "auth" expands to it.
    bool hasHash = false;       // The ID has the form "user:hash".
};

// The rows are in the order of the enum Scheme.
constexpr std::array<SchemeRules, 8> kSchemeRules{{
    {.name = "world", .isValidId = [](std::string_view id) { return id == "anyone"; }},
    {.name = "auth", .isValidId = [](std::string_view) { return true; }},
    {.name = "digest", .isValidId = isDigestId, .authenticates = true, .hasHash = true},
    {.name = "ip",
     .isValidId = [](std::string_view id) { return parseNetwork(id).has_value(); },
     .matches = ipMatches},
    {.name = "x509", .isValidId = isDistinguishedName, .authenticates = true},
    {.name = "sasl", .isValidId = isSaslId, .matches = saslMatches, .authenticates = true},
    {.name = "super"},
    {.name = ""},
}};
static_assert(kSchemeRules.size() == static_cast<std::size_t>(Scheme::Unknown) + 1);

constexpr const SchemeRules& rulesOf(Scheme scheme) {
    return kSchemeRules[static_cast<std::size_t>(scheme)];
}

// This is faster than schemeOf(), which matters because every read checks an ACL.
template <Scheme Wanted>
bool hasScheme(const jute::Id& id) {
    constexpr std::string_view wanted = rulesOf(Wanted).name;
    return id.scheme == wanted;
}

bool matches(const jute::Id& entry, const jute::Id& identity) {
    return entry.scheme == identity.scheme && rulesOf(schemeOf(entry.scheme)).matches(identity.id, entry.id);
}

} // namespace

Scheme schemeOf(std::string_view name) {
    const auto found = std::ranges::find(kSchemeRules, name, &SchemeRules::name);
    return found == kSchemeRules.end() ? Scheme::Unknown : static_cast<Scheme>(found - kSchemeRules.begin());
}

jute::Id makeId(Scheme scheme, std::string id) {
    return {std::string(rulesOf(scheme).name), std::move(id)};
}

bool permits(const std::vector<jute::Acl>& acl, std::int32_t perms, const std::vector<jute::Id>& identities) {
    if (acl.empty()) return true;
    for (const jute::Id& identity : identities)
        if (hasScheme<Scheme::Super>(identity)) return true;
    for (const jute::Acl& entry : acl) {
        if ((entry.perms & perms) == 0) continue;
        if (hasScheme<Scheme::World>(entry.id) && entry.id.id == "anyone") return true;
        for (const jute::Id& identity : identities)
            if (matches(entry.id, identity)) return true;
    }
    return false;
}

FixedAcl fixAcl(std::vector<jute::Acl> acl, const std::vector<jute::Id>& identities, Schemes schemes) {
    const auto isAuth = [](const jute::Acl& entry) { return hasScheme<Scheme::Auth>(entry.id); };
    const auto isKnown = [&](const jute::Acl& entry) {
        const Scheme scheme = schemeOf(entry.id.scheme);
        return schemes.has(scheme) && rulesOf(scheme).isValidId(entry.id.id);
    };
    std::set<jute::Acl> seen; // a request may bring tens of thousands
    std::erase_if(acl, [&](const jute::Acl& entry) { return !seen.insert(entry).second; });
    if (acl.empty() || !std::ranges::all_of(acl, isKnown)) return {jute::ErrorCode::InvalidAcl, {}};
    if (std::ranges::none_of(acl, isAuth)) return {jute::ErrorCode::Ok, std::move(acl)};
    std::vector<jute::Id> proved;
    std::size_t bytes = 0; // of what an entry becomes
    for (const jute::Id& identity : identities) {
        const Scheme scheme = schemeOf(identity.scheme);
        if (!schemes.has(scheme) || !rulesOf(scheme).authenticates) continue;
        proved.push_back(identity);
        bytes += sizeof(jute::Acl) + identity.id.size();
    }
    const auto entries = static_cast<std::size_t>(std::ranges::count_if(acl, isAuth));
    if (proved.empty() || bytes > kMostOfAuth / entries) return {jute::ErrorCode::InvalidAcl, {}};
    FixedAcl fixed;
    for (const jute::Acl& entry : acl) {
        if (!isAuth(entry))
            fixed.acl.push_back(entry);
        else
            for (const jute::Id& identity : proved)
                fixed.acl.push_back({entry.perms, identity});
    }
    return fixed;
}

std::vector<jute::Acl> masked(const std::vector<jute::Acl>& acl) {
    std::vector<jute::Acl> shown = acl;
    for (jute::Acl& entry : shown) {
        if (!rulesOf(schemeOf(entry.id.scheme)).hasHash) continue;
        entry.id.id = entry.id.id.substr(0, entry.id.id.find(':')) + ":x";
    }
    return shown;
}

std::string userName(const jute::Id& identity) {
    const Scheme scheme = schemeOf(identity.scheme);
    if (scheme == Scheme::Super) return {};
    return rulesOf(scheme).hasHash ? identity.id.substr(0, identity.id.find(':')) : identity.id;
}

std::string digestId(std::string_view userAndPassword, std::string_view algorithm) {
    const std::string user(userAndPassword.substr(0, userAndPassword.find(':')));
    return user + ':' + base64(messageDigest(algorithm, userAndPassword));
}

// A list of attributes, "," ";" or "+" between them. Java knows these types by name, and every other by its
// number; values may be quoted, escaped or, with "#" in front, given as their encoding.
bool isDistinguishedName(std::string_view text) {
    constexpr std::array<std::string_view, 19> kTypes = {
        "CN",  "C",       "L",         "S",        "ST",         "O",
        "OU",  "T",       "IP",        "STREET",   "DC",         "DNQUALIFIER",
        "DNQ", "SURNAME", "GIVENNAME", "INITIALS", "GENERATION", "EMAILADDRESS",
        "UID"};
    const auto trimmed = [](std::string_view part) {
        while (part.starts_with(' '))
            part.remove_prefix(1);
        while (part.ends_with(' '))
            part.remove_suffix(1);
        return part;
    };
    const auto isType = [&](std::string_view type) {
        std::string upper = uppered(type);
        if (upper.starts_with("OID.")) upper.erase(0, 4);
        if (upper == "SERIALNUMBER" || upper == "EMAIL" ||
            std::find(kTypes.begin(), kTypes.end(), upper) != kTypes.end())
            return true;
        const auto numbers = splitAt(upper, '.');
        return numbers.size() > 1 && std::all_of(numbers.begin(), numbers.end(), [](std::string_view one) {
                   return parseInteger<std::uint32_t>(one).has_value();
               });
    };
    text = trimmed(text);
    if (text.empty()) return true;
    for (std::size_t at = 0;;) {
        const std::size_t equals = text.find('=', at);
        if (equals == std::string_view::npos || !isType(trimmed(text.substr(at, equals - at)))) return false;
        bool quoted = false;
        for (at = equals + 1; at < text.size(); ++at) {
            const char c = text[at];
            if (c == '\\' && ++at == text.size()) return false;
            if (c == '"') quoted = !quoted;
            if (!quoted && (c == ',' || c == ';' || c == '+')) break;
        }
        if (quoted) return false;
        const std::string_view value = trimmed(text.substr(equals + 1, at - equals - 1));
        if (value.starts_with('#') &&
            (value.size() % 2 == 0 || value.size() < 3 ||
             value.find_first_not_of("0123456789abcdefABCDEF", 1) != std::string_view::npos))
            return false;
        if (at == text.size()) return true;
        ++at;
    }
}

bool ipMatches(std::string_view address, std::string_view expression) {
    const auto own = parseIpAddress(address);
    const auto network = parseNetwork(expression);
    if (!own || !network || own->size() != network->address.size()) return false;
    for (unsigned bit = 0; bit < network->bits; ++bit) {
        const unsigned mask = 0x80u >> (bit % 8);
        if (((*own)[bit / 8] ^ network->address[bit / 8]) & mask) return false;
    }
    return true;
}

} // namespace zk::tree
