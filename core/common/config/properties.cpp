#include "config/properties.h"

#include "base/characters.h"
#include "base/parse.h"
#include "base/property_scanner.h"
#include "base/text_file.h"
#include "config/config.h"

#include <cctype>

namespace zk::config {

namespace {

bool namesWindowsPath(const PropertyEntry& setting) {
    const std::string_view value = setting.value();
    return value.size() > 3 && std::isalpha(static_cast<unsigned char>(value[0])) &&
           value.substr(1, 2) == ":\\" && value.find("\\\\") == std::string_view::npos &&
           value.find('\0') == std::string_view::npos && !isSecret(setting.key());
}

Result<std::string> unescapeProperty(std::string_view text) {
    std::string out;
    for (std::size_t index = 0; index < text.size(); ++index) {
        if (text[index] == '\0')
            return Error{Errc::Unreadable,
                         Core::tr("the line contains a zero byte; if the file is text, save it as UTF-8")};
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
                return Error{Errc::Unreadable, Core::tr("\\u must be followed by four hexadecimal digits; for a "
                                                        "literal backslash, use \\\\")};
            appendUtf8(out, *unit);
            index += 4;
            break;
        }
        default: out.push_back(text[index]);
        }
    }
    return out;
}

Result<Property> propertyOf(const PropertyEntry& setting, int line) {
    const auto key = unescapeProperty(setting.key());
    if (!key) return key.error();

    const auto plain = unescapeProperty(setting.value());
    const auto copy = [](std::string_view text) { return std::string(trimmed(text)); };
    if (namesWindowsPath(setting))
        return Property{copy(*key), copy(setting.value()), line, {}, plain ? copy(*plain) : ""};
    if (!plain) return plain.error();
    return Property{copy(*key), copy(*plain), line, {}};
}

} // namespace

Result<std::vector<Property>> readProperties(std::string_view text, const std::string& file) {
    const std::string decoded = decodeText(text);
    PropertyScanner scanner(decoded, namesWindowsPath);

    std::vector<Property> properties;
    while (const std::optional<PropertyEntry> entry = scanner.next()) {
        if (entry->isComment()) continue;

        const int line = static_cast<int>(entry->line) + 1;
        auto property = propertyOf(*entry, line);
        if (!property)
            return Error{Errc::Unreadable, Core::tr("%1:%2: %3", file, line, property.error().sentence())};
        property->typed = trimmed(entry->joined);
        properties.push_back(std::move(*property));
    }
    return properties;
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
