#include "config/server_line.h"

#include "base/address.h"
#include "base/parse.h"
#include "config/values.h"

namespace zk::config {

namespace {

Sentence withForm(const Sentence& fault) {
    return Core::tr("%1; the format is host:quorumPort:electionPort[:observer][;clientPort]", fault);
}

std::optional<std::uint16_t> portNumber(std::string_view text) {
    const auto number = wholeNumber(text);
    if (!number || *number < 1 || *number > 65535) return {};
    return static_cast<std::uint16_t>(*number);
}

// The parts between colons; colons in brackets do not part, and the brackets are taken off. Null where they
// do not match.
std::optional<std::vector<std::string>> splitAtColons(std::string_view text) {
    std::vector<std::string> parts(1);
    bool bracketed = false;
    for (const char c : text) {
        if (c == '[' || c == ']') {
            if (bracketed == (c == '[') || (c == '[' && !parts.back().empty())) return {};
            bracketed = !bracketed;
        } else if (c == ':' && !bracketed) {
            parts.emplace_back();
        } else {
            parts.back().push_back(c);
        }
    }
    if (bracketed) return {};
    return parts;
}

} // namespace

std::optional<std::int64_t> wholeNumber(std::string_view text) {
    if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
    return parseInteger(text, 10);
}

std::optional<std::int64_t> decodedNumber(std::string_view text) {
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) text.remove_prefix(1);
    int base = 10;
    for (const std::string_view prefix : {"0x", "0X", "#", "0"}) {
        if (!text.starts_with(prefix) || text.size() == prefix.size()) continue;
        base = prefix == "0" ? 8 : 16;
        text.remove_prefix(prefix.size());
        break;
    }
    const auto value = text.starts_with('-') ? std::nullopt : parseInteger(text, base);
    return value && negative ? -*value : value;
}

boost::system::result<Server, Sentence> parseServerLine(Sid sid, std::string_view value) {
    if (value.find('|') != std::string_view::npos)
        return Core::tr("multiple addresses per server are not supported; specify only one");
    while (value.ends_with(';') || value.ends_with(':')) // Java's String.split() drops empty last parts.
        value.remove_suffix(1);
    const auto semicolon = value.find(';');
    const auto parts = splitAtColons(trimmed(value.substr(0, semicolon)));
    if (!parts) return withForm(Core::tr("the square brackets do not match"));
    if (parts->size() < 3 || parts->size() > 4)
        return withForm(Core::tr("the value must contain a host, a quorum port and an election port"));
    Server server;
    server.sid = sid;
    const std::string& host = (*parts)[0];
    if (host.empty()) return withForm(Core::tr("the host is missing"));
    const auto quorum = portNumber((*parts)[1]), election = portNumber((*parts)[2]);
    if (!quorum) return Core::tr("the quorum port \"%1\" is not a number from 1 to 65535", (*parts)[1]);
    if (!election) return Core::tr("the election port \"%1\" is not a number from 1 to 65535", (*parts)[2]);
    server.quorum = {host, *quorum};
    server.election = {host, *election};
    if (parts->size() == 4) {
        const std::string role = lowered((*parts)[3]);
        if (role != "participant" && role != "observer")
            return Core::tr("unknown role \"%1\"; use participant or observer", (*parts)[3]);
        server.role = role == "observer" ? Role::Observer : Role::Participant;
    }
    if (semicolon == std::string_view::npos) return server;
    const auto client = splitAtColons(trimmed(value.substr(semicolon + 1)));
    const auto port = client && client->size() <= 2 ? portNumber(client->back()) : std::nullopt;
    if (!port)
        return withForm(Core::tr("the client port after the semicolon must be a number from 1 to 65535"));
    server.client = {client->size() == 2 ? client->front() : std::string(), *port};
    return server;
}

std::string text(const Endpoint& endpoint) {
    return hostAndPort(endpoint.host, endpoint.port);
}

std::string text(const Server& server) {
    std::string line = text(server.quorum) + ":" + std::to_string(server.election.port) +
                       (server.role == Role::Observer ? ":observer" : ":participant");
    if (server.client)
        line += ";" + text(Endpoint{server.client->host.empty() ? "0.0.0.0" : server.client->host,
                                    server.client->port});
    return line;
}

} // namespace zk::config
