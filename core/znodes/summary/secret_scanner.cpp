#include "summary/secret_scanner.h"

#include "base/characters.h"
#include "base/parse.h"
#include "summary/secret_names.h"
#include "summary/secrets.h"
#include "summary/setting_text.h"

#include <utility>

namespace zk::summary {
namespace {

constexpr std::string_view kWhiteSpace = " \t\r\n";
// The first argument of these directives is a name, and the rest is its value.
constexpr std::string_view kNamingDirectives[] = {
    "proxy_set_header", "grpc_set_header", "add_header", "fastcgi_param", "uwsgi_param",
    "set-header",       "SetEnv",          "ENV",        "sentinel",      "stats"};
// The members of a JSON Web Key that hold its symmetric or private key (RFC 7518, section 6).
constexpr std::string_view kWebKeySecrets[] = {"k", "d", "p", "q", "dp", "dq", "qi", "oth"};
constexpr std::string_view kGoNetworks[] = {"@tcp(", "@tcp4(", "@tcp6(", "@unix("};

// Only this much of a value decides whether it is a secret.
constexpr std::size_t kDecidingBytes = 64;

// Describes the start of a line, before its first word.
struct Line {
    std::size_t firstWord = std::string_view::npos, column = 0;
    bool isComment = false, isListItem = false;
    bool isPlain = false; // True if there are only spaces, the dash of a list item, or the mark of a comment.
};

// A run of the characters of a name, and its surroundings.
struct Word {
    std::size_t start = 0, end = 0;
    Line line;
    std::string_view element;  // The name of the XML element whose start tag contains the word.
    bool followsBrace = false; // True if a brace is open on this line.

    bool startsLine() const { return start == line.firstWord && line.isPlain; }
};

// An object, an element or a mapping that may store a setting in two fields, such as "name" and "value".
// They may have a common prefix, as "param-name" and "param-value" do, and may come in either order.
struct Record {
    std::size_t column = 0;
    std::string_view nameField = {}, prefix = {};
    Secrecy secrecy = Secrecy::None;
    std::optional<Word> valueField = {};
    bool listsSecrets = false; // True for an element whose children are secrets.

    bool isWebKey = false;                // True once the member "kty" has been read.
    std::vector<Word> webKeyMembers = {}; // The members before "kty" that are secret in a JSON Web Key.
};

// Each step either masks the text that it reads, which the scan then skips, or reads little of it.
class SecretScanner {
  public:
    explicit SecretScanner(std::string_view text) : text_(text) {}

    std::vector<SecretRange> scan() {
        for (std::size_t at = 0; at < text_.size();) {
            const std::size_t end = text_.endOfName(at);
            if (end == at)
                afterPunctuation(at);
            else if (text_.between(at, end) != "-")
                afterWord(wordAt(at, end));
            at = std::max({end, at + 1, maskedUntil_});
        }
        return std::move(secrets_);
    }

  private:
    std::string_view textOf(const Word& word) const { return text_.between(word.start, word.end); }

    void mask(SecretRange range, Secrecy secrecy = Secrecy::Certain) {
        const std::size_t end = std::min(range.end, range.start + kDecidingBytes);
        if (!isSecretValue(text_.between(range.start, end), secrecy)) return;

        secrets_.push_back(range);
        maskedUntil_ = std::max(maskedUntil_, range.end);
    }

    // The structure of the text.

    Word wordAt(std::size_t start, std::size_t end) {
        const std::size_t lineFeed = text_.between(lastWordEnd_, start).rfind('\n');
        if (lineFeed != std::string_view::npos)
            startLine(lastWordEnd_ + lineFeed + 1, start, end);
        else if (lastWordEnd_ == 0)
            startLine(0, start, end);

        lastWordEnd_ = end;
        return {start, end, line_, element_, lineHasBrace_};
    }

    void startLine(std::size_t lineStart, std::size_t word, std::size_t wordEnd) {
        const std::string_view margin = text_.between(lineStart, word);
        const bool isQuoted = margin.ends_with('"') || margin.ends_with('\'');
        line_ = {word, margin.size() - (isQuoted ? 1 : 0), margin.find('#') != std::string_view::npos,
                 margin.find("- ") != std::string_view::npos,
                 margin.find_first_not_of(" \t#;-") == std::string_view::npos};
        if (!line_.isListItem) isInUserList_ = lastWordOf(text_.between(word, wordEnd)) == "users";

        // A list item of YAML and a table of TOML start a new record.
        const bool startsRecord = line_.isListItem || margin.ends_with('[');
        const std::size_t endedColumn = margin.ends_with('[') ? 0 : line_.column + (startsRecord ? 0 : 1);
        if (line_.isComment && !line_.isListItem) return;
        if (secretMappingColumn_ >= line_.column) secretMappingColumn_.reset();
        if (margin.ends_with('[') && text_.has(wordEnd, "]"))
            isInSecretTable_ = namesListOfSecrets(text_.between(word, wordEnd));
        if (startsRecord) previous_ = {};
        while (!mappings_.empty() && mappings_.back().column >= endedColumn)
            mappings_.pop_back();
    }

    void afterPunctuation(std::size_t at) {
        switch (text_[at]) {
        case '<': return startTag(at);
        case '>': return endTag(at);
        case '@': return afterAtSign(at);
        case '\n': lineHasBrace_ = false; return;
        case '{':
            lineHasBrace_ = true;
            if (at >= quotedUntil_) open(objects_);
            return;
        case '}':
            lineHasBrace_ = false;
            previous_ = {};
            if (at >= quotedUntil_) close(objects_);
            return;
        default: return;
        }
    }

    // Deeper levels are treated as one, which limits the memory.
    static void open(std::vector<Record>& records) {
        constexpr std::size_t kMaxDepth = 1000;
        if (records.size() == kMaxDepth) records.resize(1);
        records.emplace_back();
    }

    static void close(std::vector<Record>& records) {
        if (records.size() > 1) records.pop_back();
    }

    void startTag(std::size_t at) {
        element_ = text_.between(at + 1, text_.endOfName(at + 1));
        tagSecrecy_ = Secrecy::None;
        namesElement_ = !element_.empty();
        if (namesElement_) open(elements_);
        // A singular name may be only a placeholder, as in "AUTH <PASSWORD>".
        if (element_.ends_with('s')) elements_.back().listsSecrets = namesListOfSecrets(element_);
        if (text_.has(at, "</")) close(elements_);
    }

    void endTag(std::size_t at) {
        if (element_.empty()) return maskRedisPassword(at);

        if (text_[at - 1] == '/') {
            close(elements_);
            previous_ = {};
        } else {
            const Secrecy ofEntry = isInSecretElement() ? secrecyOfEntry(element_) : Secrecy::None;
            maskElementText(at + 1, element_, std::max(tagSecrecy_, ofEntry));
        }
        element_ = {};
    }

    // Returns true if the parent of the current element lists secrets.
    bool isInSecretElement() const {
        return elements_.size() > 1 && elements_[elements_.size() - 2].listsSecrets;
    }

    void afterWord(const Word& word) {
        const std::string_view name = textOf(word);
        if (namesElement_) tagSecrecy_ = std::max(tagSecrecy_, secrecyOf(name));
        namesElement_ = !element_.empty() &&
                        (name == "name" || name == "key" || (namesElement_ && text_.has(word.end, ":")));
        if (name.ends_with("LoginModule")) sawLoginModule_ = true;

        maskKnownToken(word);
        if (text_.has(word.end, "://")) return maskUrlPassword(word.end + 3, ':', name.starts_with("redis"));
        // Oracle's URLs have the form jdbc:oracle:DRIVER:user/password@host.
        if (text_.has(word.start, "jdbc:oracle:")) return maskUrlPassword(word.end, '/');
        if (name.ends_with("-----BEGIN")) return maskPrivateKey(word.end);
        // ClickHouse stores its users as SQL: IDENTIFIED WITH type BY 'secret'.
        if (name == "BY" && text_.has(word.end, " '")) return mask(text_.quoted(word.end + 1).value());

        if (const std::size_t sign = signAfter(word); text_.hasAny(sign, "=:>"))
            afterSetting(word, sign);
        else if (text_.hasAny(word.end, " \t"))
            maskDirective(word);
        previous_ = name;
    }

    // Returns the position at which a name has its "=", ":" or ">". JSON and XML allow line breaks before it.
    std::size_t signAfter(const Word& word) const {
        const bool hasIndex = text_.has(word.end, "[");
        const std::size_t sign =
            text_.skip(hasIndex ? text_.skip(word.end + 1, "0123456789") : word.end, "\\\"'] \t");
        return allowsLineBreaks(word) ? text_.skip(sign, kWhiteSpace) : sign;
    }

    bool allowsLineBreaks(const Word& word) const {
        return !word.element.empty() || text_.has(word.end, "\"");
    }

    void afterSetting(const Word& word, std::size_t sign) {
        // A brace in a string does not delimit an object.
        if (word.start >= quotedUntil_ && text_.has(word.end, "\""))
            if (const std::size_t value = text_.skip(sign + 1, kWhiteSpace); text_.has(value, "\""))
                quotedUntil_ = text_.quoted(value).value().end;

        const std::string_view name = textOf(word);
        const std::string last = lastWordOf(name);
        const std::string_view prefix = name.substr(0, name.size() - last.size());
        Secrecy secrecy = isJaasUser(word) ? Secrecy::Certain : secrecyOf(name);
        const bool isSecretEntry = word.element.empty()
                                       ? word.startsLine() && (secretMappingColumn_ || isInSecretTable_)
                                       : name == "value" && isInSecretElement();
        if (isSecretEntry) secrecy = std::max(secrecy, secrecyOfEntry(name));
        if (last == "name" || last == "key") afterNameField(word, sign, prefix);
        if (last == "value") secrecy = std::max(secrecy, secrecyOfValueField(word, prefix));
        if (text_.has(sign, ":") && (name == "kty" || isOneOf(name, kWebKeySecrets))) afterWebKeyMember(word);
        maskSetting(word, secrecy);
    }

    // These short names are secrets only in an object that has the member "kty", before or after them.
    void afterWebKeyMember(const Word& member) {
        Record& record = recordOf(member);
        if (textOf(member) == "kty")
            record.isWebKey = true;
        else if (record.webKeyMembers.size() < std::size(kWebKeySecrets))
            record.webKeyMembers.push_back(member);

        if (record.isWebKey)
            for (const Word& secret : std::exchange(record.webKeyMembers, {}))
                maskSetting(secret, Secrecy::Certain);
    }

    // The JAAS files of ZooKeeper and Kafka store each user's password as user_NAME="password".
    bool isJaasUser(const Word& word) const {
        if (!textOf(word).starts_with("user_")) return false;
        if (sawLoginModule_) return text_.has(text_.skip(word.end, " \t"), "=");
        return word.element.empty() && text_.has(word.end, "=\"") && !isUserAttribute(textOf(word));
    }

    // Settings whose name and value are separate fields.

    Record& recordOf(const Word& field) {
        if (!field.element.empty()) {
            const bool isChild = field.element.data() == textOf(field).data() && elements_.size() > 1;
            return elements_[elements_.size() - (isChild ? 2 : 1)];
        }
        if (!field.startsLine()) return objects_.back();

        if (mappings_.empty() || mappings_.back().column != field.line.column)
            mappings_.push_back({field.line.column});
        return mappings_.back();
    }

    void afterNameField(const Word& field, std::size_t sign, std::string_view prefix) {
        std::size_t start = text_.skip(sign + 1, "\\\"'/ \t\r\n");
        while (text_.hasAny(text_.endOfName(start), "/"))
            start = text_.endOfName(start) + 1;
        const Secrecy secrecy = secrecyOf(text_.between(start, text_.endOfName(start)));

        // A record can have both a "key" and a "name". If the same field appears again, it is another record.
        Record& record = recordOf(field);
        if (secrecy < record.secrecy && record.nameField != textOf(field)) return;
        record.nameField = textOf(field);
        record.prefix = prefix;
        record.secrecy = secrecy;

        if (const std::optional<Word> value = record.valueField; value && secrecy != Secrecy::None) {
            record.valueField.reset();
            if (textOf(*value).starts_with(prefix)) maskSetting(*value, secrecy);
        }
    }

    Secrecy secrecyOfValueField(const Word& field, std::string_view prefix) {
        Record& record = recordOf(field);
        const bool hasName = !record.nameField.empty() && prefix.starts_with(record.prefix);
        if (hasName) return record.secrecy;
        record.valueField = field;

        // The field may also be the first one inside the secret, as in <password><value>.
        if (!prefix.empty()) return Secrecy::None;
        return std::max(field.element.empty() ? Secrecy::None : tagSecrecy_, secrecyOf(previous_));
    }

    // Settings with a sign between their name and their value.

    void maskSetting(const Word& word, Secrecy secrecy) {
        if (secrecy == Secrecy::None || isHost(word)) return;

        const std::size_t sign = signAfter(word);
        if (text_.has(sign, ">")) return maskElementText(sign + 1, word.element, secrecy);

        const std::size_t value = text_.skip(sign + 1, " \t"), next = text_.skip(value, kWhiteSpace);
        const bool isAttribute = !word.element.empty() && text_.has(sign, "=") && text_.hasAny(next, "\"'");
        if (isAttribute)
            return mask({next + 1, text_.find(text_.has(next, "'") ? "'" : "\"", next + 1)}, secrecy);

        const bool isYaml = text_.has(sign, ":");
        const bool isPackageName = isYaml && value == word.end + 1 && textOf(word).ends_with(".auth");
        if (isPackageName) return;

        const bool hasComment = word.startsLine() && text_.has(value, "# ");
        if (isYaml && (text_.hasAny(value, "\r\n") || hasComment)) maskNextLines(word, value, secrecy);
        if (value < maskedUntil_ && hasComment) return;

        const std::string_view stops = stopsAfter(word);
        const std::size_t end = maskValue(value, stops, secrecy);
        if (isYaml && stops == "\r\n" && end > value) maskContinuation(word, {value, end});
    }

    // Returns true if the word is a host name that is followed by a port, as in auth-token-1:8080.
    bool isHost(const Word& word) const {
        if (!text_.has(word.end, ":")) return false;
        const std::size_t end = text_.endOfName(word.end + 1);
        if (!parseInteger<std::uint16_t>(text_.between(word.end + 1, end))) return false;
        return text_.hasAny(word.start - 1, "/@") || afterSecretWord(textOf(word)) != "";
    }

    // Returns the characters that end a value without quotation marks or brackets.
    std::string_view stopsAfter(const Word& word) const {
        const char before = text_[word.start - 1];
        const bool isUrlParameter = before == '?' || before == '&';
        if (isUrlParameter) return "&\"<\r\n";

        const bool isJdbcProperty = before == ';' && text_.has(word.end, "=") && !word.startsLine();
        if (isJdbcProperty) return ";\r\n";

        const bool isInMapping =
            text_.has(word.end, "\"") || (word.followsBrace && text_.has(word.end, ": "));
        return isInMapping ? ",}\r\n" : "\r\n";
    }

    // Returns the end of the value if it is masked and has no quotation marks, and otherwise `start`.
    std::size_t maskValue(std::size_t start, std::string_view stops, Secrecy secrecy) {
        const bool isStructure = text_.hasAny(start, "{[");
        if (secrecy == Secrecy::Possible && (isStructure || !isSecretValue(wordsFrom(start), secrecy)))
            return start;
        if (secrecy == Secrecy::IfGenerated &&
            !isSecretValue(text_.between(start, start + kDecidingBytes), secrecy))
            return start;

        if (stops == "\r\n" && text_.opensNothing(start)) {
            mask({start, text_.endOfUnquoted(start, stops)});
            return start;
        }

        // In a properties file, a quotation mark is an ordinary character, so the value may continue.
        if (std::optional<SecretRange> string = text_.quoted(start)) {
            if (stops == "\r\n" && isLetterOrDigit(text_[string->end + 1])) {
                const std::size_t end = text_.endOfUnquoted(string->end, stops);
                string->end = text_[end - 1] == text_[start] ? end - 1 : end;
            }
            mask(*string, secrecy);
            return start;
        }

        const std::size_t end = text_.endOfUnquoted(start, stops);
        if (isFlagValue(trimmed(text_.between(start, end)))) return start;
        mask({start, isStructure ? std::max(end, text_.endOfBrackets(start)) : end});
        return isStructure ? start : end;
    }

    // Returns the start of a value: its first word, and the "://" of a URL.
    std::string_view wordsFrom(std::size_t start) const {
        start = text_.skip(start, "\\\"'");
        std::size_t end = text_.endOfName(start);
        if (text_.has(end, "://") || !text_.hasAny(end, "\\\"',;&}\r\n")) end += 3;
        const std::string_view words = text_.between(start, end);
        return words.substr(0, words.find(" #"));
    }

    void maskElementText(std::size_t start, std::string_view element, Secrecy secrecy) {
        if (secrecy == Secrecy::None || element.empty()) return;
        if (const std::optional<SecretRange> content = text_.elementText(start, element))
            if (secrecy == Secrecy::Certain || !text_.has(content->start, "<!--")) mask(*content, secrecy);
    }

    // Returns true if the line that continues here is an entry of a YAML mapping.
    bool isMappingEntry(std::size_t at) const {
        if (text_.has(at, "- ")) at = text_.skip(at + 1, " ");
        const std::size_t lineEnd = text_.endOfLine(at);
        const std::string_view line = text_.between(at, lineEnd);
        const std::string separator = text_.hasAny(at, "\"'") ? text_[at] + std::string(":") : ": ";
        return line.ends_with(':') || line.find(separator) != std::string_view::npos;
    }

    // A value can start on a later line. If that line starts a nested mapping instead, its own names decide,
    // unless it is a mapping of secrets.
    void maskNextLines(const Word& word, std::size_t at, Secrecy secrecy) {
        const std::size_t lineEnd = text_.endOfLine(at);
        std::size_t value = text_.skip(lineEnd, kWhiteSpace);
        while (!word.line.isComment && text_.has(value, "#"))
            value = text_.skip(text_.endOfLine(value), kWhiteSpace);

        const bool isJson = text_.has(word.end, "\"");
        if (isJson && text_.has(value, "\"")) {
            const SecretRange string = text_.quoted(value).value();
            if (!text_.has(text_.skip(string.end + 1, kWhiteSpace), ":")) mask(string, secrecy);
            return;
        }

        const bool listsSecrets = word.startsLine() && !word.line.isComment && isMappingEntry(value) &&
                                  namesListOfSecrets(textOf(word));
        if (listsSecrets && !secretMappingColumn_) secretMappingColumn_ = word.line.column;

        const bool isScalar = !word.line.isComment && secrecy == Secrecy::Certain && !isMappingEntry(value) &&
                              !isFlagValue(text_.between(value, text_.endOfLine(value)));
        if (!isScalar) return;
        if (const std::size_t end = text_.endOfIndentedLines(lineEnd, word.line.column); end > value)
            mask({value, end});
    }

    // A YAML value continues on the lines that are indented more than its key.
    void maskContinuation(const Word& word, SecretRange firstLine) {
        std::size_t header = firstLine.start;
        while (header < firstLine.end && text_.hasAny(header, "!&"))
            header = text_.skip(text_.endOfUnquoted(header, kWhiteSpace), " ");
        const bool isBlock =
            text_.hasAny(header, "|>") && text_.hasAny(text_.skip(header + 1, "+-123456789"), kWhiteSpace);

        const std::size_t next = text_.skip(firstLine.end, kWhiteSpace);
        const bool isPlain =
            word.startsLine() && !text_.has(next, "#") && !text_.has(next, "- ") && !isMappingEntry(next);
        if (isBlock || isPlain)
            mask({firstLine.start, text_.endOfIndentedLines(firstLine.end, word.line.column)});
    }

    // Settings with only a space after their name, as in Redis, nginx, properties and command lines.

    void maskDirective(const Word& word) {
        const std::string_view name = textOf(word);
        const bool isOption = name.starts_with("--") && !word.line.isComment;
        const bool isHeader = name == "Authorization" && text_.has(word.end, " \"");
        const bool isArgument = isHeader || isOneOf(previous_, kNamingDirectives) ||
                                (previous_ == "set" && text_.has(word.start - 1, "$"));
        if (!word.startsLine() && !isOption && !isArgument) return;

        const Secrecy secrecy = secrecyOf(name);
        const std::size_t value = text_.skip(word.end, " \t");
        const bool isPlaceholder = word.line.isComment && text_.has(value, "<");
        if (secrecy == Secrecy::None || name.ends_with('.') || isPlaceholder) return;

        const bool isProperty = word.line.column == 0 && name.find_first_of("._") != std::string_view::npos;
        if (isOption) {
            if (!text_.hasAny(value, "-<")) maskValue(value, "\" \t\r\n", secrecy);
        } else if (isArgument) {
            if (!text_.has(value, "$")) maskValue(value, ";\r\n", secrecy);
        } else if (isProperty || isOnlyArgument(word, value)) {
            maskValue(value, endsWithSemicolon(value) ? ";\r\n" : "\r\n", secrecy);
        }
    }

    // Returns true if only a comment follows the first semicolon of this line, as in a statement of nginx.
    bool endsWithSemicolon(std::size_t start) const {
        const std::size_t semicolon = text_.find(";", start);
        if (semicolon >= text_.endOfLine(start)) return false;

        const std::size_t rest = text_.skip(semicolon + 1, " \t");
        return text_.hasAny(rest, "\r\n") || (rest > semicolon + 1 && text_.has(rest, "#"));
    }

    // Returns true if the line has one more word or string, and does not look like a sentence.
    bool isOnlyArgument(const Word& word, std::size_t start) const {
        const std::string_view rest = trimmed(text_.between(start, text_.endOfLine(start)));
        const std::string_view argument = trimmed(rest.substr(0, rest.find(" #")));
        if (argument.empty() || argument == "{") return false;
        if (text_.hasAny(start, "\"'"))
            return argument.find_last_of("\"'") + (argument.ends_with(';') ? 2 : 1) == argument.size() ||
                   argument.size() < rest.size();
        if (argument.find_first_of(" \t") != std::string_view::npos) return false;

        const bool hasDigit = std::ranges::any_of(argument, [](char each) { return isDigit(each); });
        return !isProseWord(textOf(word)) || (hasDigit && !word.line.isComment);
    }

    // Secrets without a name.

    // The prefix stays visible, so that firstMaskedLine() recognises the mask after it.
    void maskKnownToken(const Word& word) {
        constexpr std::size_t kMinLength = 14;
        const bool precedesMask = text_[word.end] == '*' && text_[word.end + 2] == '*';
        if (word.end - word.start < kMinLength && !precedesMask) return;

        if (const std::size_t prefix = tokenPrefixLength(textOf(word)); prefix > 0)
            mask({word.start + prefix, word.end + (precedesMask ? kMask.size() : 0)});
    }

    void maskPrivateKey(std::size_t label) {
        constexpr std::string_view kEnding = "PRIVATE KEY-----";
        const std::size_t found = text_.between(label, label + 2 * kEnding.size()).find(kEnding);
        if (found == std::string_view::npos) return;

        const std::size_t start = label + found + kEnding.size();
        mask({start, text_.find("-----END", start)});
    }

    // The last @ before the query ends the credentials, because a password may contain @ and / unescaped.
    // Without a separator, the credentials are a user's name, except for Redis.
    void maskUrlPassword(std::size_t start, char separator, bool mayLackUser = false) {
        std::size_t end = start;
        while (!text_.hasAny(end, "? \"<\n") && !text_.has(end, "://") && !text_.has(end, "jdbc:"))
            ++end;

        const std::string_view url = text_.between(start, end);
        const std::size_t userEnd = url.find(separator), at = url.rfind('@');
        const bool hasQuotedPassword = separator == '/' && url.ends_with('/') && text_.has(end, "\"");
        if (at == std::string_view::npos && hasQuotedPassword) return mask(text_.quoted(end).value());
        if (at == std::string_view::npos) return;

        if (userEnd < at)
            maskPasswordOfEachHost(start, url.substr(0, at), userEnd + 1);
        else if (mayLackUser)
            mask({start, start + at});
    }

    // A URL may list several hosts, and repeat the user for each: user:password@host,user:password@host.
    // `url` is at `start` in the text, and ends with the last password.
    void maskPasswordOfEachHost(std::size_t start, std::string_view url, std::size_t userBytes) {
        const std::string nextUser = "," + std::string(url.substr(0, userBytes));
        std::size_t password = userBytes;
        for (std::size_t at = password; (at = url.find('@', at)) != std::string_view::npos;) {
            const std::size_t hostEnd = text_.skip(text_.endOfName(start + at + 1), ":0123456789") - start;
            if (text_.has(start + hostEnd, nextUser) && hostEnd + nextUser.size() <= url.size()) {
                mask({start + password, start + at});
                password = hostEnd + nextUser.size();
            }
            at = std::max(password, at + 1);
        }
        mask({start + password, start + url.size()});
    }

    // A user of Redis is defined as "user NAME on >password".
    void maskRedisPassword(std::size_t sign) {
        if (text_.has(line_.firstWord, "user ") && text_.has(sign - 1, " >") && !text_.has(sign, ">="))
            mask({sign + 1, text_.endOfUnquoted(sign, kWhiteSpace)});
    }

    void afterAtSign(std::size_t at) {
        const bool hasNetwork =
            std::ranges::any_of(kGoNetworks, [&](std::string_view each) { return text_.has(at, each); });
        const bool hasOnlyHost =
            text_.has(at, "@(") && text_.has(text_.skip(text_.endOfName(at + 2), ":0123456789"), ")/");
        if (hasNetwork || hasOnlyHost) return maskGoPassword(at);

        // ShardingSphere lists its users as user@host:password. The host may be empty, or contain %.
        std::size_t colon = at + 1;
        while (isSettingCharacter(text_[colon]) || text_[colon] == '%')
            ++colon;
        const bool isUser = isInUserList_ || (line_.isListItem && text_.hasAny(colon - 1, "%@"));
        if (!isUser || !text_.has(colon, ":") || text_.hasAny(colon + 1, kWhiteSpace)) return;

        const bool isQuoted = line_.isListItem && text_.hasAny(line_.firstWord - 1, "\"'");
        const std::size_t end = text_.endOfUnquoted(colon, line_.isListItem ? "\r\n" : ",]\"\r\n");
        mask({colon + 1, isQuoted && text_[end - 1] == text_[line_.firstWord - 1] ? end - 1 : end});
    }

    // The MySQL driver of Go uses user:password@tcp(host). The password may contain any character.
    void maskGoPassword(std::size_t atSign) {
        const std::size_t limit = std::max(maskedUntil_, std::exchange(lastGoAddress_, atSign));
        std::optional<std::size_t> colon;
        for (std::size_t at = atSign; at-- > limit && text_[at] != '\n';) {
            if (colon && text_.hasAny(at, "\" \t")) break;

            const bool endsUser = text_[at] == ':' && isSettingCharacter(text_[at - 1]) &&
                                  !text_.has(at, ": ") && !text_.has(at, "://");
            if (endsUser) colon = at;
        }
        if (colon) mask({*colon + 1, atSign});
    }

    const SettingText text_;
    std::vector<SecretRange> secrets_;
    std::size_t maskedUntil_ = 0, quotedUntil_ = 0, lastWordEnd_ = 0, lastGoAddress_ = 0;

    std::string_view previous_; // The previous word.
    Line line_;
    bool lineHasBrace_ = false; // True after an opening brace, until a closing one or the end of the line.
    bool isInUserList_ = false, isInSecretTable_ = false, sawLoginModule_ = false;
    std::optional<std::size_t>
        secretMappingColumn_; // The column of the key whose mapping of secrets is open.

    // These describe the XML start tag that is being read.
    std::string_view element_;
    Secrecy tagSecrecy_ = Secrecy::None;
    bool namesElement_ = false; // True if the next word is the element's name or its name attribute.

    // The records that are open, by the kind of their delimiters. The innermost one is last.
    std::vector<Record> objects_{Record()}, elements_{Record()}, mappings_;
};

} // namespace

std::vector<SecretRange> scanForSecrets(std::string_view text) {
    std::vector<SecretRange> secrets = SecretScanner(text).scan();
    const std::optional<std::string> english = withEnglishSecretWords(text);
    if (!english) return secrets;

    // The replacement of one character may be several, but a range must not divide it.
    const auto continuesCharacter = [text](std::size_t at) {
        return at > 0 && at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0) == 0x80;
    };
    for (SecretRange secret : SecretScanner(*english).scan()) {
        while (continuesCharacter(secret.start))
            ++secret.start;
        while (continuesCharacter(secret.end))
            ++secret.end;
        secrets.push_back(secret);
    }
    return secrets;
}

} // namespace zk::summary
