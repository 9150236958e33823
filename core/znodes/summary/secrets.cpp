#include "summary/secrets.h"

#include "acts/names.h"
#include "base/bytes.h"
#include "base/characters.h"
#include "base/parse.h"
#include "formats/escapes.h"

#include <algorithm>
#include <span>

namespace zk::summary {

namespace {

constexpr std::string_view kSecretWords[] = {
    "password",  "passwd", "passphrase", "pwd",         "secret",    "token",     "jaas",  "credential",
    "accesskey", "apikey", "privatekey", "keystorekey", "storedkey", "serverkey", "aeskey"};
// A name whose last word is one of these describes a secret, but does not hold it.
constexpr std::string_view kHarmlessEndings[] = {
    "file",     "filename", "filepath",  "path",    "location", "class",     "provider", "timeout",
    "timems",   "tokens",   "count",     "length",  "size",     "limit",     "ttl",      "interval",
    "ms",       "millis",   "seconds",   "minutes", "hours",    "days",      "expiry",   "expiration",
    "lifetime", "type",     "algorithm", "policy",  "enabled",  "separator", "delimiter"};
// These words are harmless only directly after the secret word: "token-service", but not
// "token.mail-service".
constexpr std::string_view kHarmlessNouns[] = {"service", "server", "name",         "endpoint",
                                               "bucket",  "filter", "filterfactory"};
// Outside a JAAS section, these settings are not the passwords of users called "id", "name" and so on.
constexpr std::string_view kUserAttributes[] = {"id",   "name", "agent", "email",
                                                "home", "dir",  "role",  "group"};
// Dubbo stores a rule under the name of its service or application, followed by one of these suffixes.
constexpr std::string_view kDubboRuleSuffixes[] = {".configurators", ".condition-router", ".tag-router",
                                                   ".script-router"};

bool isOneOf(std::string_view word, std::span<const std::string_view> words) {
    return std::ranges::find(words, word) != words.end();
}

bool isSettingCharacter(char each) {
    return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') || (each >= '0' && each <= '9') ||
           each == '.' || each == '_' || each == '-';
}

// Returns "count" for "maxTokenCount", "token.count" and "TOKEN_COUNT".
std::string lastWordOf(std::string_view name) {
    name.remove_prefix(name.find_last_of("._-") + 1);
    for (std::size_t at = name.size(); at-- > 1;)
        if (name[at] >= 'A' && name[at] <= 'Z' && name[at - 1] >= 'a') return lowered(name.substr(at));
    return lowered(name);
}

// Returns the rest of the name after its last secret word, in lower case and without separators. Returns
// nothing if the name has no such word.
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

bool isSecretName(std::string_view name) {
    if (name == "cToken") return false;          // BookKeeper's ID of the client that created a ledger.
    if (lastWordOf(name) == "pass") return true; // It must be a whole word, unlike in "bypass".
    const std::optional<std::string> rest = afterSecretWord(name);
    return rest && !isOneOf(*rest, kHarmlessEndings) && !isOneOf(*rest, kHarmlessNouns) &&
           !isOneOf(lastWordOf(name), kHarmlessEndings);
}

// The byte offsets of a secret.
struct SecretRange {
    std::size_t start, end;
};

// Finds the secrets in a text, in time that is proportional to its length.
class SecretScanner {
  public:
    explicit SecretScanner(std::string_view text) : text_(text) {}

    std::vector<SecretRange> scan() {
        for (std::size_t at = 0; at < text_.size();) {
            std::size_t end = at;
            while (end < text_.size() && isSettingCharacter(text_[end]))
                ++end;
            if (end > at)
                afterWord(at, end);
            else if (text_[at] == '<' || text_[at] == '>')
                afterAngleBracket(at);
            else if (text_[at] == '{' || text_[at] == '}' || text_[at] == '\n')
                lineHasBrace_ = text_[at] == '{';
            at = std::max({end, at + 1, secrets_.empty() ? 0 : secrets_.back().end});
        }
        return std::move(secrets_);
    }

  private:
    std::size_t bounded(std::size_t at) const { return std::min(at, text_.size()); }
    std::size_t skip(std::size_t at, std::string_view characters) const {
        return bounded(text_.find_first_not_of(characters, at));
    }
    bool has(std::size_t at, std::string_view part) const {
        return text_.substr(bounded(at)).starts_with(part);
    }

    void mask(std::size_t start, std::size_t end) { secrets_.push_back({start, end}); }

    void afterAngleBracket(std::size_t at) {
        if (inSecretTag_ && text_[at] == '>' && text_[at - 1] != '/') maskElementText(at + 1);
        inSecretTag_ = false;
        inTag_ = text_[at] == '<' && at + 1 < text_.size() && isSettingCharacter(text_[at + 1]);
        namesElement_ = inTag_;
    }

    void maskElementText(std::size_t start) {
        const std::size_t content = skip(start, " \t\r\n");
        mask(content, bounded(text_.find(has(content, "<![CDATA[") ? "]]>" : "<", content)));
    }

    // The JAAS files of ZooKeeper and Kafka store each user's password as user_NAME="password".
    bool isJaasUser(std::string_view word, std::size_t end) const {
        if (!word.starts_with("user_")) return false;
        if (sawLoginModule_) return has(skip(end, " \t"), "=");
        const std::string last = lastWordOf(word);
        return !inTag_ && has(end, "=\"") && !isOneOf(last, kUserAttributes) &&
               !isOneOf(last, kHarmlessEndings);
    }

    // Returns true if the word is a host name that is followed by a port, as in auth-token-1:8080.
    bool isHost(std::size_t start, std::size_t end) const {
        if (!has(end, ":")) return false;
        const std::size_t after = skip(end + 1, "0123456789");
        if (!parseInteger<std::uint16_t>(text_.substr(end + 1, after - end - 1))) return false;
        if (after < text_.size() && isSettingCharacter(text_[after])) return false;
        const bool inUrl = start > 0 && (text_[start - 1] == '/' || text_[start - 1] == '@');
        return inUrl || afterSecretWord(text_.substr(start, end - start)) != "";
    }

    void afterWord(std::size_t start, std::size_t end) {
        const std::string_view word = text_.substr(start, end - start);
        if (namesElement_ && isSecretName(word)) inSecretTag_ = true;
        namesElement_ = inTag_ && (word == "name" || word == "key" || (namesElement_ && has(end, ":")));
        if (word.ends_with("LoginModule")) sawLoginModule_ = true;
        if (has(end, "://")) return maskUrlPassword(end + 3, ':');
        // Oracle's URLs have the form jdbc:oracle:DRIVER:user/password@host.
        if (has(start, "jdbc:oracle:")) return maskUrlPassword(end, '/');
        if (word.ends_with("-----BEGIN")) return maskPrivateKey(end);
        // ClickHouse stores its users as SQL: IDENTIFIED WITH type BY 'secret'.
        if (word == "BY" && has(end, " '")) return maskValue(end + 1, "");
        // A name and its value may be separate fields, as in Hadoop's XML.
        maskSetting(start, end,
                    (word == "value" && (inSecretTag_ || isSecretName(previous_))) || isJaasUser(word, end));
        if (word != "name" && word != "key") previous_ = word;
    }

    void maskPrivateKey(std::size_t label) {
        constexpr std::string_view ending = "PRIVATE KEY-----";
        const std::size_t found = text_.substr(label, 2 * ending.size()).find(ending);
        if (found == std::string_view::npos) return;
        mask(label + found + ending.size(), bounded(text_.find("-----END", label + found + ending.size())));
    }

    // The last @ before the query ends the credentials, because a password may contain @ and / unescaped.
    void maskUrlPassword(std::size_t start, char separator) {
        std::size_t end = start;
        while (end < text_.size() && std::string_view("? \"<\n").find(text_[end]) == std::string_view::npos &&
               !has(end, "://") && !has(end, "jdbc:"))
            ++end;
        const std::string_view url = text_.substr(start, end - start);
        const std::size_t userEnd = url.find(separator), at = url.rfind('@');
        if (at != std::string_view::npos && userEnd < at) mask(start + userEnd + 1, start + at);
    }

    // Masks the value that follows the name from `start` to `end`, if that is the name of a secret.
    void maskSetting(std::size_t start, std::size_t end, bool isSecret) {
        const std::size_t sign = skip(end, "\\\"' \t");
        if (!(has(sign, "=") || has(sign, ":") || has(sign, ">"))) return maskSpacedProperty(start, end);
        if (!isSecret && !isSecretName(text_.substr(start, end - start))) return;
        const char before = start > 0 ? text_[start - 1] : '\n';
        if (has(sign, ">")) {
            if (before != '/') maskElementText(sign + 1);
            return;
        }
        const std::size_t value = skip(sign + 1, " \t");
        if (isHost(start, end)) return;
        if (has(sign, ":") && (has(value, "\n") || has(value, "\r\n"))) return maskNextLines(start, value);

        const bool isUrlParameter = before == '?' || before == '&';
        const bool isIniComment = skip(text_.rfind('\n', start) + 1, " \t;") == start;
        const bool isJdbcProperty = before == ';' && has(end, "=") && !isIniComment;
        const bool isInMapping = has(end, "\"") || (lineHasBrace_ && has(end, ": "));
        if (isUrlParameter) return maskValue(value, "&\"<\r\n");
        if (isJdbcProperty) return maskValue(value, ";\r\n");
        maskValue(value, isInMapping ? ",}\r\n" : "\r\n");
    }

    // In a properties file, a space can replace the equals sign. A name without parts is more likely prose.
    void maskSpacedProperty(std::size_t start, std::size_t end) {
        const std::string_view name = text_.substr(start, end - start);
        const std::size_t value = skip(end, " \t");
        const bool startsLine = start == 0 || text_[start - 1] == '\n';
        if (!startsLine || value == end || name.find_first_of("._") == std::string_view::npos) return;
        if (isSecretName(name)) maskValue(value, "\r\n");
    }

    // YAML can continue with a value on the next, more deeply indented line. If that line starts a nested
    // mapping instead, its own names decide.
    void maskNextLines(std::size_t name, std::size_t lineEnd) {
        const std::size_t nameLine = text_.rfind('\n', name) + 1, line = skip(lineEnd, "\r\n");
        const std::size_t value = skip(line, " ");
        if (value - line <= skip(nameLine, " -") - nameLine) return;

        const std::string first(text_.substr(value, bounded(text_.find_first_of("\r\n", value)) - value));
        const bool isQuoted = first.starts_with('"') || first.starts_with('\'');
        const bool isMapping = first.ends_with(':') ||
                               first.find(isQuoted ? first.substr(0, 1) + ": " : ": ") != std::string::npos;
        if (!isMapping && !first.starts_with('#') && !isFlagValue(first))
            mask(value, endOfYamlBlock(lineEnd));
    }

    // `stops` has the characters that end a value without quotation marks or brackets.
    void maskValue(std::size_t start, std::string_view stops) {
        for (const std::string_view quote : {"\"", "'", "\\\""})
            if (has(start, quote))
                return mask(start + quote.size(), endOfQuoted(start + quote.size(), quote));
        std::size_t end = endOfUnquoted(start, stops);
        const std::string_view value = text_.substr(start, end - start);
        if (isFlagValue(value)) return;
        if (has(start, "{") || has(start, "[")) end = std::max(end, endOfBrackets(start));
        if (value.size() <= 2 && (has(start, "|") || has(start, ">"))) end = endOfYamlBlock(end);
        mask(start, end);
    }

    // In a properties file, a value continues after a line that ends in an unescaped backslash.
    std::size_t endOfUnquoted(std::size_t at, std::string_view stops) const {
        for (; at < text_.size() && stops.find(text_[at]) == std::string_view::npos; ++at) {
            if (has(at, "\\\r\n"))
                at += 2;
            else if (has(at, "\\\n") || has(at, "\\\\"))
                ++at;
        }
        return at;
    }

    // YAML and SQL escape an apostrophe by doubling it.
    std::size_t endOfQuoted(std::size_t at, std::string_view quote) const {
        while (at < text_.size() && (!has(at, quote) || has(at, "''")))
            at += text_[at] == '\\' || has(at, "''") ? 2 : 1;
        return bounded(at);
    }

    std::size_t endOfBrackets(std::size_t at) const {
        for (int depth = 0; at < text_.size(); ++at) {
            if (text_[at] == '"')
                at = endOfQuoted(at + 1, "\"");
            else if (text_[at] == '{' || text_[at] == '[')
                ++depth;
            else if ((text_[at] == '}' || text_[at] == ']') && --depth == 0)
                return at + 1;
        }
        return text_.size();
    }

    // The block continues while its lines are indented at least as much as its first one.
    std::size_t endOfYamlBlock(std::size_t lineEnd) const {
        const std::size_t first = skip(lineEnd, "\r\n");
        const std::string_view indent = text_.substr(first, skip(first, " ") - first);
        while (!indent.empty() && has(skip(lineEnd, "\r\n"), indent))
            lineEnd = bounded(text_.find('\n', skip(lineEnd, "\r\n")));
        return lineEnd;
    }

    const std::string_view text_;
    std::vector<SecretRange> secrets_;
    std::string_view previous_;                // The previous word.
    bool inTag_ = false, inSecretTag_ = false; // These describe the XML start tag that is being read.
    bool namesElement_ = false; // True if the next word is the element's name or its name attribute.
    bool lineHasBrace_ = false; // True after an opening brace, until a closing one or the end of the line.
    bool sawLoginModule_ = false;
};

// Returns the ranges that are secrets in the text as it is, or unescaped up to `levels` times. The format of
// the text is unknown, so a range counts if it is a secret in any of these forms.
std::vector<SecretRange> findSecrets(std::string_view text, int levels) {
    std::vector<SecretRange> secrets = SecretScanner(text).scan();
    if (levels == 0) return secrets;

    for (const formats::UnescapedText& form : formats::unescapedForms(text))
        for (const auto& [start, end] : findSecrets(form.text(), levels - 1))
            secrets.push_back({form.sourceOffset(start), form.sourceOffset(end)});
    return secrets;
}

// Sorts the ranges, and joins those that overlap or touch.
std::vector<SecretRange> joinedRanges(std::vector<SecretRange> ranges) {
    std::ranges::sort(ranges, {}, &SecretRange::start);
    std::vector<SecretRange> joined;
    for (const SecretRange& range : ranges) {
        if (joined.empty() || range.start > joined.back().end)
            joined.push_back(range);
        else
            joined.back().end = std::max(joined.back().end, range.end);
    }
    return joined;
}

// Masks each line of a secret separately.
std::string withoutEscapedSecrets(std::string_view text) {
    std::string result;
    std::size_t copied = 0;
    for (const auto& [start, end] : joinedRanges(findSecrets(text, formats::kMaxEscapeLevels))) {
        result += text.substr(copied, start - copied);
        for (const std::string_view line : splitAt(text.substr(start, end - start), '\n'))
            result.append(line.empty() ? "" : kMask).push_back('\n');
        result.pop_back();
        copied = end;
    }
    return result.append(text.substr(copied));
}

// Dubbo encodes a URL to use it as a name, and its parameters may be encoded URLs too.
std::string withoutEncodedSecrets(std::string_view line) {
    std::string result(line), decoded(line);
    for (int level = 0; level < 2 && decoded.find('%') != std::string::npos; ++level) {
        decoded = urlDecoded(decoded);
        std::ranges::replace(decoded, '\n', ' ');
        if (std::string masked = withoutEscapedSecrets(decoded); masked != decoded)
            result = decoded = std::move(masked);
    }
    return result;
}

} // namespace

std::string withoutSecrets(std::string_view text) {
    std::string masked = withoutEscapedSecrets(text), result;
    if (masked.find('%') == std::string::npos) return masked;
    for (const std::string_view line : splitAt(masked, '\n'))
        result.append(withoutEncodedSecrets(line)).push_back('\n');
    result.pop_back();
    return result;
}

// Each mask gets a marker in its middle. If masking then removes a marker, that mask is in a secret.
std::optional<std::size_t> firstMaskedLine(std::string_view text) {
    if (text.find(kMask) == std::string_view::npos) return {};
    if (trimmed(text) == kMask) return 1 + std::ranges::count(text.substr(0, text.find(kMask)), '\n');

    constexpr char marker = '\1';
    std::string marked(text);
    std::erase(marked, marker);
    for (std::size_t at = marked.find(kMask); at != std::string::npos;) {
        const std::size_t end = std::min(marked.find_first_not_of('*', at), marked.size());
        if (end - at == kMask.size()) marked[at + 1] = marker;
        at = marked.find(kMask, end);
    }

    const std::string masked = withoutSecrets(marked);
    std::string_view before = marked, after = masked;
    for (std::size_t line = 1; !before.empty(); ++line) {
        const auto markers = std::ranges::count(takeUntil(before, '\n'), marker);
        if (std::ranges::count(takeUntil(after, '\n'), marker) < markers) return line;
    }
    return {};
}

bool isSecretZnode(std::string_view path) {
    const std::string name = acts::decodedName(path.substr(path.rfind('/') + 1));
    if (std::ranges::any_of(kDubboRuleSuffixes, [&name](auto suffix) { return name.ends_with(suffix); }))
        return false;

    // A URL may mention a secret in any parameter, but its value is an ordinary one.
    return name.find("://") == std::string::npos && isSecretName(name);
}

bool isFlagValue(std::string_view value) {
    return value == "true" || value == "false" || value == "null";
}

} // namespace zk::summary
