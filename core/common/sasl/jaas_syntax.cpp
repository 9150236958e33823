#include "sasl/jaas_syntax.h"

#include "base/characters.h"
#include "sasl/mechanism.h"

#include <algorithm>
#include <set>

namespace zk::sasl {

namespace {

bool startsJaasWord(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '$' || c == '_' || c == '*' ||
           static_cast<unsigned char>(c) >= 0x80;
}

bool continuesJaasWord(char c) {
    return startsJaasWord(c) || isDigit(c) || c == '.' || c == '-';
}

bool isJaasSpace(char c) {
    return static_cast<unsigned char>(c) <= ' ';
}

// After the first error the rest of the text is dropped, so every loop ends and no later error replaces it.
class JaasParser {
  public:
    JaasParser(std::string_view text, const std::string& file) : rest_(text), file_(file) {}

    Result<std::vector<JaasEntry>> parse() {
        std::vector<JaasEntry> entries;
        std::set<std::string> names;
        while (skipSpace(), !rest_.empty()) {
            entries.push_back(readEntry());
            if (const JaasEntry& entry = entries.back(); !names.insert(entry.name).second)
                fail(Core::tr("the section %1 appears twice. Remove or rename one of them.",
                              printable(entry.name)),
                     entry.line);
        }
        if (error_) return Error{Errc::Malformed, error_};
        return entries;
    }

  private:
    JaasEntry readEntry() {
        JaasEntry entry;
        entry.line = line_;
        entry.name = readName();
        if (entry.name.empty() || !consume('{'))
            fail(Core::tr("expected the name of a section and \"{\", as in: Client {"), entry.line);
        while (!error_ && !consume('}')) {
            if (rest_.empty())
                fail(Core::tr("the section that starts here has no closing \"}\"."), entry.line);
            if (!consume(';')) entry.modules.push_back(readModule());
        }
        consume(';');
        return entry;
    }

    JaasModule readModule() {
        JaasModule login;
        login.line = line_;
        login.className = readName();
        login.flag = lowered(readName());
        if (login.className.empty() || (login.flag != "required" && login.flag != "requisite" &&
                                        login.flag != "sufficient" && login.flag != "optional"))
            fail(Core::tr("expected the class of a login module, followed by required, requisite, sufficient "
                          "or optional. Only a module's last option is followed by \";\"."),
                 login.line);
        while (!consume(';') && !rest_.empty() && rest_[0] != '}')
            login.options.push_back(readOption());
        return login;
    }

    JaasOption readOption() {
        JaasOption option;
        option.line = line_;
        option.key = readName();
        if (option.key.empty() || !consume('='))
            fail(Core::tr("expected an option such as name=\"value\", or the \";\" that ends a module. Put "
                          "double quotation marks around names and values with special characters."),
                 option.line);

        skipSpace();
        if (rest_.starts_with('"')) {
            option.value = readQuoted(option.hasOddEscape);
            return option;
        }

        option.value = readBareValue();
        option.needsQuotes = !isJaasWord(option.value);
        if (const auto mistake = lookAlike(option.value)) fail(*mistake, option.line);

        // Without this check, a missing value would swallow the next option.
        if (option.value.empty() || option.value.find_first_of("\"'=") != std::string::npos ||
            (skipSpace(), rest_.starts_with('=')))
            fail(Core::tr("expected a value in double quotation marks after \"=\"."), option.line);
        return option;
    }

    // Returns an empty string if no name follows.
    std::string readName() {
        skipSpace();
        if (bool ignored = false; rest_.starts_with('"')) return readQuoted(ignored);
        const auto end = std::find_if_not(rest_.begin(), rest_.end(), continuesJaasWord);
        std::string word(advance(static_cast<std::size_t>(end - rest_.begin())));
        // Only the first such character is described, and it comes before any value in the word.
        if (const auto mistake = lookAlike(word)) fail(*mistake, line_);
        return word;
    }

    std::string readBareValue() {
        std::size_t size = 0;
        for (bool inProperty = false, isWord = true; size < rest_.size(); ++size) {
            const std::string_view next = rest_.substr(size);
            if (isJaasSpace(next[0]) || next[0] == ';' || (next[0] == '}' && !inProperty)) break;
            if (isWord && size > 0 && (next.starts_with("//") || next.starts_with("/*"))) break;
            inProperty = next.starts_with("${") || (inProperty && next[0] != '}');
            isWord = isWord && continuesJaasWord(next[0]);
        }
        return std::string(advance(size));
    }

    std::string readQuoted(bool& hasOddEscape) {
        const int line = line_;
        std::string value;
        advance(1);
        while (!rest_.empty() && rest_[0] != '\n') {
            const char c = advance(1)[0];
            if (c == '"') return value;
            if (c != '\\')
                value += c;
            else if (!rest_.empty())
                hasOddEscape = !readEscape(value) || hasOddEscape;
        }

        fail(Core::tr("the closing quotation mark is missing. Inside a value, write \\\" for a quotation "
                      "mark and \\\\ for a backslash."),
             line);
        return {};
    }

    // Reads what follows a backslash, as Java's StreamTokenizer does. Returns false if it looks unintended.
    bool readEscape(std::string& value) {
        const auto isOctal = [](char c) { return c >= '0' && c <= '7'; };
        const char first = advance(1)[0];
        if (isOctal(first)) {
            auto code = static_cast<char32_t>(first - '0');
            for (int more = first <= '3' ? 2 : 1; more > 0 && !rest_.empty() && isOctal(rest_[0]); --more)
                code = code * 8 + static_cast<char32_t>(advance(1)[0] - '0');
            appendUtf8(value, code);
            return true;
        }
        constexpr std::string_view letters = "abfnrtv", controls = "\a\b\f\n\r\t\v";
        const std::size_t control = letters.find(first);
        value += control == std::string_view::npos ? first : controls[control];
        return first == '\\' || first == '"' || first == '\'';
    }

    // Skips comments too.
    void skipSpace() {
        while (!rest_.empty()) {
            if (isJaasSpace(rest_[0])) {
                advance(1);
            } else if (rest_.starts_with("/*")) {
                const std::size_t end = rest_.find("*/", 2);
                if (end == std::string_view::npos)
                    return fail(Core::tr("the comment that starts here has no closing \"*/\"."), line_);
                advance(end + 2);
            } else if (rest_.starts_with("//") || rest_[0] == '#') {
                advance(std::min(rest_.find('\n'), rest_.size()));
            } else {
                return;
            }
        }
    }

    bool consume(char expected) {
        skipSpace();
        return rest_.starts_with(expected) && !advance(1).empty();
    }

    std::string_view advance(std::size_t size) {
        const std::string_view passed = rest_.substr(0, size);
        line_ += static_cast<int>(std::count(passed.begin(), passed.end(), '\n'));
        rest_.remove_prefix(passed.size());
        return passed;
    }

    void fail(const Sentence& message, int line) {
        if (!error_) error_ = atJaasLine(file_, line, message);
        rest_ = {};
    }

    std::string_view rest_;
    const std::string& file_;
    int line_ = 1;
    Sentence error_;
};

} // namespace

Result<std::vector<JaasEntry>> parseJaasSyntax(std::string_view text, const std::string& file) {
    return JaasParser(text, file).parse();
}

bool isJaasWord(std::string_view text) {
    return !text.empty() && startsJaasWord(text[0]) &&
           std::all_of(text.begin(), text.end(), continuesJaasWord);
}

Sentence atJaasLine(const std::string& file, int line, const Sentence& message) {
    return Core::tr("%1:%2: %3", file, line, message);
}

} // namespace zk::sasl
