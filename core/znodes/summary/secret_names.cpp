#include "summary/secret_names.h"

#include "base/characters.h"
#include "base/parse.h"

#include <array>
#include <cstdint>

namespace zk::summary {
namespace {

constexpr std::string_view kSecretWords[] = {
    "password",   "passwd",        "passphrase", "pwd",      "secret",      "token",     "jaas",
    "credential", "accesskey",     "accountkey", "aeskey",   "apikey",      "apiv3key",  "authkey",
    "cipherkey",  "encryptionkey", "encryptkey", "hmackey",  "keystorekey", "masterkey", "privatekey",
    "serverkey",  "sharedkey",     "signingkey", "storedkey"};
// These must end the name, because "bypass", "passive" and "product_author" are not secrets.
constexpr std::string_view kSecretEndings[] = {"pass",       "requirepass", "storepass", "keypass",
                                               "masterauth", "pw",          "bindpw",    "rootpw"};
constexpr std::string_view kCodisPasswords[] = {"product_auth", "session_auth"};
constexpr std::string_view kAmbiguousEndings[] = {"auth", "authorization"};

// A name that ends with one of these words and "key" is not a secret, even if its value is a hash or a UUID.
constexpr std::string_view kOrdinaryKeys[] = {
    "cache",   "foreign", "group",   "hash", "idempotency", "lock",     "object", "partition",
    "primary", "public",  "routing", "row",  "shard",       "sharding", "sort",   "unique"};
constexpr std::string_view kKeyEndings[] = {"key"};

// The tokens of Stripe, GitHub, GitLab, Slack, Google, Anthropic, OpenAI and Vault.
constexpr std::string_view kTokenPrefixes[] = {
    "sk_live_", "sk_test_",    "rk_live_", "rk_test_", "whsec_", "ghp_",   "gho_",    "ghs_",     "ghu_",
    "ghr_",     "github_pat_", "glpat-",   "xoxb-",    "xoxp-",  "AIzaSy", "sk-ant-", "sk-proj-", "hvs.CAES"};

// Each of these has as many bytes as its replacement.
constexpr std::string_view kChineseSecretWords[] = {"密码", "密碼", "口令", "密钥",
                                                    "秘钥", "密鑰", "私钥", "令牌"};
constexpr std::string_view kChineseHarmlessEndings[] = {"文件", "路径", "目录", "长度", "时间", "效期",
                                                        "次数", "类型", "算法", "策略", "格式", "开关"};
constexpr std::string_view kTokenBucket = "令牌桶";

// A name whose last word is one of these describes a secret, but does not hold it.
constexpr std::string_view kHarmlessEndings[] = {
    "file",     "filename",  "filepath",   "path",      "location",  "class",     "provider",
    "timeout",  "timems",    "tokens",     "count",     "length",    "size",      "limit",
    "ttl",      "interval",  "ms",         "millis",    "seconds",   "minutes",   "hours",
    "days",     "expiry",    "expiration", "lifetime",  "type",      "algorithm", "policy",
    "enabled",  "separator", "delimiter",  "frequency", "threshold", "duration",  "period",
    "validity", "format",    "pattern",    "mode",      "dir",       "factory",   "injector"};
// These words are harmless only directly after the secret word: "token-service", but not
// "token.mail-service".
constexpr std::string_view kHarmlessNouns[] = {"service", "server",     "name",      "endpoint",
                                               "bucket",  "filter",     "url",       "uri",
                                               "expire",  "expiretime", "expiresin", "issuer"};
// BookKeeper's ID of the client that created a ledger, and the directives of nginx that forward a request.
constexpr std::string_view kHarmlessNames[] = {"cToken",    "proxy_pass", "fastcgi_pass",  "uwsgi_pass",
                                               "scgi_pass", "grpc_pass",  "memcached_pass"};

// These values of a name such as "clientAuth" select a way to authenticate.
constexpr std::string_view kAuthenticationModes[] = {
    "0",         "1",       "on",       "off",    "yes",      "no",       "true",     "false",
    "none",      "enabled", "disabled", "need",   "want",     "optional", "require",  "required",
    "requested", "simple",  "basic",    "digest", "plain",    "sasl",     "kerberos", "ldap",
    "oauth",     "oauth2",  "jwt",      "token",  "password", "default"};

constexpr std::string_view kProseWords[] = {"pass",        "password", "passwords", "passphrase",
                                            "secret",      "secrets",  "token",     "credential",
                                            "credentials", "jaas",     "auth",      "authorization"};
constexpr std::string_view kUserAttributes[] = {"id",   "name", "agent", "email",
                                                "home", "dir",  "role",  "group"};

// Returns one bit for each letter of the alphabet that the text contains, in either case.
constexpr std::uint32_t lettersOf(std::string_view text) {
    std::uint32_t letters = 0;
    for (const char each : text) {
        if (each >= 'a' && each <= 'z') letters |= 1U << (each - 'a');
        if (each >= 'A' && each <= 'Z') letters |= 1U << (each - 'A');
    }
    return letters;
}

// Returns true if `letters` include all those of one of the words.
template <const auto& Words>
bool canSpellOneOf(std::uint32_t letters) {
    static constexpr auto kNeeded = [] {
        std::array<std::uint32_t, std::size(Words)> needed{};
        std::ranges::transform(Words, needed.begin(), lettersOf);
        return needed;
    }();
    return std::ranges::any_of(kNeeded, [letters](std::uint32_t needed) { return (needed & ~letters) == 0; });
}

// Most names lack a letter of every word that could make them a secret, so they need no search.
bool mayContainSecretWord(std::string_view name) {
    const std::uint32_t letters = lettersOf(name);
    return canSpellOneOf<kSecretWords>(letters) || canSpellOneOf<kSecretEndings>(letters) ||
           canSpellOneOf<kCodisPasswords>(letters) || canSpellOneOf<kAmbiguousEndings>(letters) ||
           canSpellOneOf<kKeyEndings>(letters);
}

// Returns true for "stripe_key", but not for "partition_key", or for "key" itself.
bool mayNameServiceKey(std::string_view name, std::string_view lastWord) {
    if (!isOneOf(lastWord, kKeyEndings)) return false;

    name.remove_suffix(lastWord.size());
    name = name.substr(0, name.find_last_not_of("._-") + 1);
    return !name.empty() && !isOneOf(lastWordOf(name), kOrdinaryKeys);
}

// Returns true if the value starts with a long word in which letters, digits and cases alternate as they do
// in hexadecimal or Base64 text. That happens about every second character, and much less often in a name.
bool looksGenerated(std::string_view value) {
    constexpr std::size_t kMinLength = 16, kMinLengthWithoutDigits = 32, kMaxCharactersPerChange = 5;
    const auto isInWord = [](char each) { return isSettingCharacter(each) || each == '+' || each == '/'; };
    const auto isLower = [](char each) { return each >= 'a' && each <= 'z'; };

    value.remove_prefix(std::min(value.find_first_not_of("\\\"' "), value.size()));
    if (value.starts_with('*') && value.size() > 2 && value[2] == '*') return true; // See firstMaskedLine().

    const std::string_view word(value.begin(), std::ranges::find_if_not(value, isInWord));
    const bool hasDigit = std::ranges::any_of(word, [](char each) { return isDigit(each); });
    if (word.size() < (hasDigit ? kMinLength : kMinLengthWithoutDigits)) return false;

    // A UUID can have long runs of digits.
    constexpr std::size_t kUuidLength = 36;
    if (word.size() == kUuidLength && word.find_first_not_of("0123456789abcdefABCDEF-") == word.npos)
        return true;

    std::size_t changes = 0;
    for (std::size_t at = 1; at < word.size(); ++at) {
        const char before = word[at - 1], now = word[at];
        if (!isLetterOrDigit(before) || !isLetterOrDigit(now)) continue;
        changes += isDigit(before) != isDigit(now) || (isLower(before) && !isLower(now));
    }
    return changes * kMaxCharactersPerChange >= word.size();
}

// Returns the ASCII text that replaces the start of `text`, or an empty one if that is not Chinese.
std::string_view englishForStartOf(std::string_view text) {
    constexpr char32_t kFirstIdeograph = 0x4E00, kLastIdeograph = 0x9FFF;
    if (text.starts_with("：")) return ":  ";
    if (text.starts_with("＝")) return "=  ";

    const Character first = firstCharacter(text);
    if (!first.valid || first.code < kFirstIdeograph || first.code > kLastIdeograph) return {};

    const std::string_view word = text.substr(0, 2 * first.bytes);
    if (isOneOf(word, kChineseSecretWords) && !text.starts_with(kTokenBucket)) return "secret";
    return isOneOf(word, kChineseHarmlessEndings) ? "_count" : "xxx";
}

} // namespace

std::string lastWordOf(std::string_view name) {
    name.remove_prefix(name.find_last_of("._-") + 1);
    for (std::size_t at = name.size(); at-- > 1;)
        if (name[at] >= 'A' && name[at] <= 'Z' && name[at - 1] >= 'a') return lowered(name.substr(at));
    return lowered(name);
}

std::optional<std::string> afterSecretWord(std::string_view name) {
    std::string word = lowered(name);
    std::erase_if(word, [](char each) { return each == '.' || each == '_' || each == '-'; });

    std::size_t end = 0;
    for (const std::string_view each : kSecretWords)
        for (std::size_t at = word.find(each); at != std::string::npos; at = word.find(each, at + 1))
            if (!std::string_view(word).substr(at).starts_with("tokeniz"))
                end = std::max(end, at + each.size());
    return end > 0 ? std::optional(word.substr(end)) : std::nullopt;
}

Secrecy secrecyOf(std::string_view name) {
    if (!mayContainSecretWord(name) || isOneOf(name, kHarmlessNames)) return Secrecy::None;

    const std::string last = lastWordOf(name);
    if (isOneOf(last, kSecretEndings) || isOneOf(name, kCodisPasswords)) return Secrecy::Certain;
    if (isOneOf(last, kHarmlessEndings)) return Secrecy::None;

    const std::optional<std::string> rest = afterSecretWord(name);
    if (rest && !isOneOf(*rest, kHarmlessEndings) && !isOneOf(*rest, kHarmlessNouns)) return Secrecy::Certain;
    if (isOneOf(last, kAmbiguousEndings)) return Secrecy::Possible;
    return mayNameServiceKey(name, last) ? Secrecy::IfGenerated : Secrecy::None;
}

bool namesListOfSecrets(std::string_view name) {
    const std::string last = lastWordOf(name);
    const bool isList = last == "password" || (last.ends_with('s') && afterSecretWord(name) == "s");
    return isList && last != "credentials"; // Those include the user's name.
}

Secrecy secrecyOfEntry(std::string_view name) {
    return secrecyOf("secret." + std::string(name));
}

bool isSecretValue(std::string_view value, Secrecy secrecy) {
    if (secrecy == Secrecy::IfGenerated) return looksGenerated(value);
    if (secrecy != Secrecy::Possible) return secrecy == Secrecy::Certain;

    const bool isAddress = value.starts_with('/') || value.find("://") != std::string_view::npos;
    return !isAddress && !isOneOf(lowered(trimmed(value.substr(0, value.find(" #")))), kAuthenticationModes);
}

std::size_t tokenPrefixLength(std::string_view word) {
    for (const std::string_view prefix : kTokenPrefixes)
        if (word.starts_with(prefix)) return prefix.size();
    return 0;
}

std::optional<std::string> withEnglishSecretWords(std::string_view text) {
    const auto occurs = [text](std::string_view word) { return text.find(word) != std::string_view::npos; };
    if (std::ranges::none_of(kChineseSecretWords, occurs)) return {};

    std::string english;
    english.reserve(text.size());
    while (english.size() < text.size()) {
        const std::string_view rest = text.substr(english.size()), replacement = englishForStartOf(rest);
        english += replacement.empty() ? rest.substr(0, 1) : replacement;
    }
    return english;
}

bool isProseWord(std::string_view name) {
    return name.ends_with('.') || isOneOf(lowered(name), kProseWords);
}

bool isUserAttribute(std::string_view name) {
    const std::string last = lastWordOf(name);
    return isOneOf(last, kUserAttributes) || isOneOf(last, kHarmlessEndings);
}

} // namespace zk::summary
