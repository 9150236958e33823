// Parses the ensemble membership that servers send to each other.
#include "config/parser.h"

namespace zk::config {

std::string withOneAddress(const std::string& value) {
    const auto bar = value.find('|');
    if (bar == std::string::npos) return value;
    const auto client = std::min(value.find(';'), value.size());
    const auto colon = std::min(value.rfind(':', client), client); // The colon may be missing.
    const std::string role = value.substr(colon, client - colon);
    const bool isRole = role == ":participant" || role == ":observer";
    return value.substr(0, bar) + (isRole ? role : "") + value.substr(client);
}

Result<Members> parseMembers(std::string_view text) {
    const std::string file = "ensemble membership";
    auto properties = readProperties(text, file);
    if (!properties) return properties.error();
    std::erase_if(*properties, [](const Property& property) {
        return property.key != "version" && !isOfMembers(property.key); // A peer cannot set any other key.
    });
    for (Property& property : *properties)
        if (property.key.starts_with("server.")) property.value = withOneAddress(property.value);
    const std::function<std::optional<std::string>(const std::string&)> noFiles;
    const std::function<bool(const std::string&)> noDirectories;
    Parser parser(file, {noFiles, noDirectories});
    if (auto taken = parser.take(*properties); !taken) return taken.error();
    return parser.members();
}

} // namespace zk::config
