#include "summary/secrets.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/parse.h"

#include <algorithm>

namespace zk::summary {

namespace {

constexpr std::string_view kSecretWords[] = {"password",   "passwd",      "passphrase", "pwd",       "secret",
                                             "token",      "jaas",        "credential", "accesskey", "apikey",
                                             "privatekey", "keystorekey", "storedkey",  "serverkey"};
// A name with one of these endings describes a secret, but does not hold it.
constexpr std::string_view kHarmlessEndings[] = {"file",    "path",   "location", "class",    "provider",
                                                 "timeout", "timems", "tokens",   "tokenizer"};

bool isSettingCharacter(char each) {
    return (each >= 'a' && each <= 'z') || (each >= 'A' && each <= 'Z') || (each >= '0' && each <= '9') ||
           each == '.' || each == '_' || each == '-';
}

bool isSecretName(std::string_view name) {
    if (name == "cToken") return false; // BookKeeper's ID of the client that created a ledger.
    std::string word = lowered(name);
    std::erase_if(word, [](char each) { return each == '.' || each == '_' || each == '-'; });
    return std::ranges::any_of(kSecretWords,
                               [&](std::string_view each) { return word.find(each) != std::string::npos; }) &&
           std::ranges::none_of(kHarmlessEndings,
                                [&](std::string_view each) { return word.ends_with(each); });
}

// Finds the secrets in a text, in time that is proportional to its length.
class SecretScanner {
  public:
    explicit SecretScanner(std::string_view text) : text_(text) {}

    std::string masked() {
        for (std::size_t at = 0; at < text_.size();) {
            std::size_t end = at;
            while (end < text_.size() && isSettingCharacter(text_[end]))
                ++end;
            if (end > at) afterWord(at, end);
            at = std::max({end, at + 1, copied_});
        }
        return out_.append(text_.substr(copied_));
    }

  private:
    std::size_t bounded(std::size_t at) const { return std::min(at, text_.size()); }
    std::size_t skip(std::size_t at, std::string_view characters) const {
        return bounded(text_.find_first_not_of(characters, at));
    }
    bool has(std::size_t at, std::string_view part) const {
        return text_.substr(bounded(at)).starts_with(part);
    }

    // Masks each line of the range separately.
    void mask(std::size_t start, std::size_t end) {
        out_ += text_.substr(copied_, start - copied_);
        for (const std::string_view line : splitAt(text_.substr(start, end - start), '\n'))
            out_.append(line.empty() ? "" : kMask).push_back('\n');
        out_.pop_back();
        copied_ = end;
    }

    void afterWord(std::size_t start, std::size_t end) {
        const std::string_view word = text_.substr(start, end - start);
        if (has(end, "://")) return maskUrlPassword(end + 3);
        if (word.ends_with("-----BEGIN")) return maskPrivateKey(end);
        // ClickHouse stores its users as SQL: IDENTIFIED WITH type BY 'secret'.
        if (word == "BY" && has(end, " '")) return maskValue(end + 1, "");
        // A name and its value may be separate fields, as in Hadoop's XML.
        maskSetting(start, end, word == "value" && isSecretName(previous_));
        if (word != "name" && word != "key") previous_ = word;
    }

    void maskPrivateKey(std::size_t label) {
        constexpr std::string_view ending = "PRIVATE KEY-----";
        const std::size_t found = text_.substr(label, 2 * ending.size()).find(ending);
        if (found == std::string_view::npos) return;
        mask(label + found + ending.size(), bounded(text_.find("-----END", label + found + ending.size())));
    }

    // The last @ before the query ends the credentials, because a password may contain @ and / unescaped.
    void maskUrlPassword(std::size_t start) {
        std::size_t end = start;
        while (end < text_.size() && std::string_view("? \"<\n").find(text_[end]) == std::string_view::npos &&
               !has(end, "://"))
            ++end;
        const std::string_view url = text_.substr(start, end - start);
        const std::size_t colon = url.find(':'), at = url.rfind('@');
        if (at != std::string_view::npos && colon < at) mask(start + colon + 1, start + at);
    }

    // Masks the value that follows the name from `start` to `end`, if that is the name of a secret.
    void maskSetting(std::size_t start, std::size_t end, bool isSecret) {
        const std::size_t sign = skip(end, "\\\"' \t");
        if (!(has(sign, "=") || has(sign, ":") || has(sign, ">"))) return;
        if (!isSecret && !isSecretName(text_.substr(start, end - start))) return;
        const char before = start > 0 ? text_[start - 1] : '\n';
        if (has(sign, ">")) {
            const std::size_t content = skip(sign + 1, " \t\r\n");
            if (before != '/')
                mask(content, bounded(text_.find(has(content, "<![CDATA[") ? "]]>" : "<", content)));
            return;
        }
        const std::size_t value = skip(sign + 1, " \t");
        // A host such as token-service:8080 is not a setting.
        const bool isPort = has(end, ":") && value == end + 1 && skip(value, "0123456789") > value;
        if (isPort && !lowered(text_.substr(start, end - start)).ends_with("password")) return;
        maskValue(value, before == '?' || before == '&' ? "&\"<\r\n" : has(end, "\"") ? ",}\r\n" : "\r\n");
    }

    // `stops` has the characters that end a value without quotation marks or brackets.
    void maskValue(std::size_t start, std::string_view stops) {
        for (const std::string_view quote : {"\"", "'", "\\\""})
            if (has(start, quote))
                return mask(start + quote.size(), endOfQuoted(start + quote.size(), quote));
        std::size_t end = bounded(text_.find_first_of(stops, start));
        const std::string_view value = text_.substr(start, end - start);
        if (value == "true" || value == "false" || value == "null") return;
        if (has(start, "{") || has(start, "[")) end = std::max(end, endOfBrackets(start));
        if (value.size() <= 2 && (has(start, "|") || has(start, ">"))) end = endOfYamlBlock(end);
        mask(start, end);
    }

    std::size_t endOfQuoted(std::size_t at, std::string_view quote) const {
        while (at < text_.size() && !has(at, quote))
            at += text_[at] == '\\' ? 2 : 1;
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
    std::string out_;
    std::size_t copied_ = 0;    // The length of the text that out_ already represents.
    std::string_view previous_; // The previous word.
};

// Dubbo encodes a URL to use it as a name, and its parameters may be encoded URLs too.
std::string withoutEncodedSecrets(std::string_view line) {
    std::string result(line), decoded(line);
    for (int level = 0; level < 2 && decoded.find('%') != std::string::npos; ++level) {
        decoded = urlDecoded(decoded);
        std::ranges::replace(decoded, '\n', ' ');
        if (std::string masked = SecretScanner(decoded).masked(); masked != decoded)
            result = decoded = std::move(masked);
    }
    return result;
}

} // namespace

std::string withoutSecrets(std::string_view text) {
    std::string masked = SecretScanner(text).masked(), result;
    if (masked.find('%') == std::string::npos) return masked;
    for (const std::string_view line : splitAt(masked, '\n'))
        result.append(withoutEncodedSecrets(line)).push_back('\n');
    result.pop_back();
    return result;
}

} // namespace zk::summary
