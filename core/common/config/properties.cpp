#include "config/properties.h"

#include "base/characters.h"
#include "base/parse.h"
#include "base/text_file.h"
#include "config/config.h"

#include <cctype>

namespace zk::config {

namespace {

bool isBlank(char c) {
    return c == ' ' || c == '\t' || c == '\f';
}

class PropertiesReader {
  public:
    PropertiesReader(std::string_view text, const std::string& file) : text_(text), file_(file) {}

    Result<std::vector<Property>> read() {
        std::vector<Property> properties;
        while (!text_.empty()) {
            std::string_view line = nextLine();
            const int at = line_;
            skipBlanks(line);
            if (line.empty() || line.front() == '#' || line.front() == '!') continue;
            std::string whole(line);
            while (goesOn(whole) && !namesWindowsPath(whole)) {
                whole.pop_back();
                if (text_.empty()) break;
                std::string_view next = nextLine();
                skipBlanks(next);
                whole += next;
            }
            auto property = split(whole, at);
            if (!property) return property.error();
            property->typed = trimmed(whole);
            properties.push_back(std::move(*property));
        }
        return properties;
    }

  private:
    std::string_view nextLine() {
        const auto end = text_.find('\n');
        const std::string_view line = text_.substr(0, end);
        text_.remove_prefix(end == std::string_view::npos ? text_.size() : end + 1);
        ++line_;
        return line;
    }

    static void skipBlanks(std::string_view& line) {
        while (!line.empty() && isBlank(line.front()))
            line.remove_prefix(1);
    }

    // An odd number of backslashes at the end: the last of them is not itself escaped.
    static bool goesOn(const std::string& line) {
        const auto last = line.find_last_not_of('\\');
        return (line.size() - (last == std::string::npos ? 0 : last + 1)) % 2 == 1;
    }

    // As they are written.
    static std::pair<std::string_view, std::string_view> keyAndValue(std::string_view line) {
        std::size_t keyEnd = 0;
        while (keyEnd < line.size() && line[keyEnd] != '=' && line[keyEnd] != ':' && !isBlank(line[keyEnd]))
            keyEnd += line[keyEnd] == '\\' ? 2 : 1;
        keyEnd = std::min(keyEnd, line.size());
        std::string_view value = line.substr(keyEnd);
        skipBlanks(value);
        if (!value.empty() && (value.front() == '=' || value.front() == ':')) value.remove_prefix(1);
        skipBlanks(value);
        return {line.substr(0, keyEnd), value};
    }

    static bool namesWindowsPath(std::string_view line) {
        const auto [key, value] = keyAndValue(line);
        return value.size() > 3 && std::isalpha(static_cast<unsigned char>(value[0])) &&
               value.substr(1, 2) == ":\\" && value.find("\\\\") == std::string_view::npos &&
               value.find('\0') == std::string_view::npos && !isSecret(key);
    }

    Result<Property> split(std::string_view line, int at) {
        const auto [name, value] = keyAndValue(line);
        auto key = unescape(name, at);
        if (!key) return key.error();
        auto plain = unescape(value, at);
        const auto copy = [](std::string_view text) { return std::string(trimmed(text)); };
        if (namesWindowsPath(line))
            return Property{copy(*key), copy(value), at, {}, plain ? copy(*plain) : ""};
        if (!plain) return plain.error();
        return Property{copy(*key), copy(*plain), at, {}};
    }

    Result<std::string> unescape(std::string_view text, int at) const {
        std::string out;
        for (std::size_t index = 0; index < text.size(); ++index) {
            if (text[index] == '\0') return unreadable(at, Core::tr("the line contains a zero byte; if the file is text, save it as UTF-8"));
            if (text[index] != '\\') {
                out.push_back(text[index]);
                continue;
            }
            if (++index == text.size()) break;
            switch (text[index]) {
            case 't': out.push_back('\t'); break;
            case 'n': out.push_back('\n'); break;
            case 'r': out.push_back('\r'); break;
            case 'f': out.push_back('\f'); break;
            case 'u': {
                const std::string_view digits = text.substr(index + 1, 4);
                const auto unit = parseInteger<std::uint16_t>(digits, 16);
                if (!unit || digits.size() != 4)
                    return unreadable(at, Core::tr("\\u must be followed by four hexadecimal digits; for a "
                                                   "literal backslash, use \\\\"));
                appendUtf8(out, *unit);
                index += 4;
                break;
            }
            default: out.push_back(text[index]);
            }
        }
        return out;
    }

    Error unreadable(int at, const Sentence& why) const {
        return {Errc::Unreadable, Core::tr("%1:%2: %3", file_, at, why)};
    }

    std::string_view text_;
    const std::string& file_;
    int line_ = 0;
};

} // namespace

Result<std::vector<Property>> readProperties(std::string_view text, const std::string& file) {
    return PropertiesReader(decodeText(text), file).read();
}

Property definition(std::string_view text, std::string origin) {
    const std::size_t equals = std::min(text.find('='), text.size());
    const std::string_view value = text.substr(std::min(equals + 1, text.size()));
    Property property{std::string(text.substr(0, equals)), std::string(value), 0, std::move(origin)};
    property.typed = "-D" + std::string(text);
    return property;
}

std::string_view withoutPrefix(std::string_view key) {
    constexpr std::string_view kPrefix = "zookeeper.";
    return key.starts_with(kPrefix) ? key.substr(kPrefix.size()) : key;
}

std::string escapeValue(std::string_view value) {
    std::string out;
    for (const char c : value) {
        switch (c) {
        case '\\': out += "\\\\"; break;
        case '\n': out += "\\n"; break;
        case '\r': out += "\\r"; break;
        default: out.push_back(c);
        }
    }
    return out;
}

} // namespace zk::config
