#include "sasl/jaas.h"

#include "base/bytes.h"
#include "base/text_file.h"
#include "sasl/jaas_syntax.h"
#include "sasl/mechanism.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

namespace zk::sasl {

namespace {

// Returns one of the properties that every JVM defines.
std::optional<std::string> standardProperty(std::string_view name) {
    const auto variable = [](const char* usual, const char* onWindows) -> std::optional<std::string> {
        for (const char* each : {usual, onWindows})
            if (const char* value = std::getenv(each)) return value;
        return std::nullopt;
    };

    if (name == "/" || name == "file.separator")
        return std::string(1, static_cast<char>(std::filesystem::path::preferred_separator));
    if (name == "user.home") return variable("HOME", "USERPROFILE");
    if (name == "user.name") return variable("USER", "USERNAME");
    if (name != "user.dir") return std::nullopt;

    std::error_code failed;
    const std::u8string directory = std::filesystem::current_path(failed).u8string();
    if (failed) return std::nullopt;
    return std::string(directory.begin(), directory.end());
}

// Replaces each "${name}" as Java's PropertyExpander does. `room` limits the bytes that are inserted.
Result<void> expandOption(JaasOption& option, const JaasProperties& properties, std::size_t& room) {
    const std::string key = printable(option.key);
    std::string result;
    std::string_view rest = option.value;
    for (std::size_t start = rest.find("${"); start != std::string_view::npos; start = rest.find("${")) {
        const bool isLiteral = rest.substr(start).starts_with("${{");
        const std::size_t end = rest.find(isLiteral ? "}}" : "}", start);
        if (end == std::string_view::npos) break;
        const std::string_view name = rest.substr(start + 2, end - start - 2);
        result += rest.substr(0, isLiteral ? end + 1 : start);
        rest.remove_prefix(end + 1);
        if (isLiteral) continue;

        auto value = properties ? properties(name) : std::nullopt;
        if (!value) value = standardProperty(name);
        // The name is not quoted, because it may be a part of a password that only looks like a property.
        if (!value)
            return Error{Errc::Malformed, Core::tr("the value of %1 refers to a ${property} that is not "
                                                   "defined. Define it with -D, or write the value itself.",
                                                   key)};
        if (value->size() > room)
            return Error{Errc::Malformed, Core::tr("the properties in the value of %1 are too long.", key)};

        room -= value->size();
        result += *value;
    }
    result += rest;

    if (result.empty() && !option.value.empty())
        return Error{Errc::Malformed, Core::tr("the properties in the value of %1 are empty.", key)};
    option.value = std::move(result);
    return {};
}

JaasSection sectionOf(JaasEntry& entry, const std::string& file, const JaasProperties& properties,
                      std::size_t& room) {
    for (JaasModule& each : entry.modules)
        for (JaasOption& option : each.options)
            if (const auto expanded = expandOption(option, properties, room); !expanded)
                return {entry.name,
                        Error{Errc::Malformed, atJaasLine(file, option.line, expanded.error().detail)},
                        {}};
    std::vector<Sentence> warnings;
    auto login = loginOf(entry, file, warnings);
    return {entry.name, std::move(login), std::move(warnings)};
}

std::string quotedForJaas(std::string_view value) {
    std::string text = "\"";
    for (const char c : value) {
        if (c == '"' || c == '\\') text += '\\';
        if (static_cast<unsigned char>(c) >= 0x20)
            text += c;
        else
            text += {'\\', '0', static_cast<char>('0' + c / 8), static_cast<char>('0' + c % 8)};
    }
    return text + '"';
}

std::string jaasName(std::string_view name) {
    const bool isAscii = std::none_of(name.begin(), name.end(), [](char c) { return (c & 0x80) != 0; });
    return isAscii && isJaasWord(name) ? std::string(name) : quotedForJaas(name);
}

} // namespace

std::string pathOfFileUrl(std::string_view location, bool decodePercent) {
    if (lowered(location.substr(0, 5)) != "file:") return std::string(location);
    location.remove_prefix(5);
    if (location.starts_with("//localhost/")) location.remove_prefix(11);
    if (location.starts_with("///")) location.remove_prefix(2);
    if (location.size() > 2 && location[0] == '/' && location[2] == ':') location.remove_prefix(1); // "/C:/"
    std::string path;
    for (std::size_t at = 0; at < location.size(); ++at) {
        const bool isEscape = decodePercent && location[at] == '%' && at + 2 < location.size();
        const auto byte = isEscape ? fromHex(lowered(location.substr(at + 1, 2))) : std::nullopt;
        path += byte ? byte->front() : location[at];
        if (byte) at += 2;
    }
    return path;
}

Result<std::vector<JaasSection>> parseJaas(std::string_view bytes, const std::string& file,
                                           const JaasProperties& properties) {
    if (bytes.size() > kJaasLimit) return tooLargeError(file, kJaasLimit);
    const std::string text = decodeText(bytes);
    if (text.find('\0') != std::string::npos) return Error{Errc::Malformed, notTextError(file).sentence()};
    auto entries = parseJaasSyntax(text, file);
    if (!entries) return entries.error();
    std::vector<JaasSection> sections;
    std::size_t room = kJaasLimit;
    for (JaasEntry& entry : *entries)
        sections.push_back(sectionOf(entry, file, properties, room));
    return sections;
}

Result<std::string> jaasPath(const std::string& location) {
    // To Java, a leading "=" means that its default files are not read in addition.
    std::string file = pathOfFileUrl(location.substr(location.starts_with('=') ? 1 : 0), true);
    if (file.find("://") == std::string::npos && file.find('\0') == std::string::npos) return file;
    return Error{Errc::Malformed, Core::tr("The JAAS configuration must be a local file. Download it, and "
                                           "specify its path instead of a URL.")};
}

Result<std::vector<JaasSection>> readJaas(const std::string& location, const JaasProperties& properties) {
    const auto file = jaasPath(location);
    if (!file) return file.error();
    const auto bytes = readBytes(*file, kJaasLimit);
    if (!bytes) return bytes.error();
    return parseJaas(*bytes, *file, properties);
}

const JaasSection* findSection(const std::vector<JaasSection>& sections, std::string_view name) {
    const auto found = std::find_if(sections.begin(), sections.end(),
                                    [name](const JaasSection& section) { return section.name == name; });
    return found == sections.end() ? nullptr : &*found;
}

std::string writeJaas(std::string_view section, const SaslLogin& login) {
    std::string text = jaasName(section) + " {\n    ";
    const auto add = [&text](const std::string& key, const std::string& value) {
        text += "\n    " + jaasName(key) + "=" + quotedForJaas(value);
    };

    if (login.mechanism == SaslLogin::Mechanism::Digest) {
        text += "org.apache.zookeeper.server.auth.DigestLoginModule required";
        if (!login.user.empty()) {
            add("username", login.user);
            add("password", login.password);
        }
        for (const auto& [user, password] : login.users)
            add("user_" + user, password);
    } else {
        text += "com.sun.security.auth.module.Krb5LoginModule required\n    doNotPrompt=true\n    ";
        if (login.keyTab.empty()) {
            text += "useTicketCache=true";
            if (!login.ticketCache.empty()) add("ticketCache", login.ticketCache);
        } else {
            text += "useKeyTab=true\n    storeKey=true";
            add("keyTab", login.keyTab);
        }
        if (login.principal == "*") text += "\n    isInitiator=false"; // Java requires it.
        if (!login.principal.empty()) add("principal", login.principal);
    }
    return text + ";\n};\n";
}

} // namespace zk::sasl
