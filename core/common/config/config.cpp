#include "config/config.h"

#include "base/error_category.h"
#include "base/text_file.h"
#include "config/parser.h"

namespace zk::config {

const boost::system::error_category& configCategory() {
    static const ErrorCategory category("zk.config", [](int code) {
        switch (static_cast<Errc>(code)) {
        case Errc::BadValue: return Core::tr("a configuration key has an invalid value");
        case Errc::Missing: return Core::tr("a required configuration key is missing");
        case Errc::Contradiction: return Core::tr("two configuration settings conflict");
        case Errc::Unreadable: return Core::tr("a configuration line cannot be parsed");
        }
        return Core::tr("unknown configuration error");
    });
    return category;
}

Role ServerConfig::role() const {
    const auto found = self ? servers.find(*self) : servers.end();
    return found == servers.end() ? Role::Participant : found->second.role;
}

Quorum Members::quorum() const {
    std::set<Sid> voters;
    for (const auto& [sid, server] : servers)
        if (server.role == Role::Participant) voters.insert(sid);
    if (groups.empty()) return Quorum(std::move(voters));
    return Quorum(std::move(voters), weights, groups);
}

Result<Parsed> parse(std::string_view text, const std::string& file,
                     const std::function<std::optional<std::string>(const std::string& path)>& read,
                     const Outside& outside, const std::function<bool(const std::string& path)>& exists) {
    const auto properties = readProperties(text, file);
    if (!properties) return properties.error();
    Parser parser(file, {read, exists});
    for (const Sentence& why : outside.misplaced)
        parser.cannotHonour(ProtectedPart::Server, why);
    if (auto done = parser.take(*properties); !done) return done.error();
    parser.define(outside.definitions);
    parser.reportUnread(outside.unread);
    if (auto done = parser.takeDynamicFile(); !done) return done.error();
    auto parsed = parser.finish(outside);
    if (parsed) parsed->config.text = decodeText(text);
    return parsed;
}

} // namespace zk::config
