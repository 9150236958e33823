#include "base/address.h"
#include "base/join.h"
#include "base/parse.h"
#include "client/client.h"

#include "base/characters.h"
#include "client/target.h"

namespace zk::client {

namespace {

Error fault(std::string_view text, const Sentence& what) {
    return {Errc::Malformed, Core::tr("\"%1\" is not a valid connect string: %2. Examples: "
                                      "127.0.0.1:2181,127.0.0.1:2182 or zk.example.org:2181/chroot",
                                      text, what)};
}

// One "host", "host:port", "[v6]" or "[v6]:port"; nothing, and the reason in `why`, where it is none of them.
std::optional<Address> parseAddress(std::string_view text, Sentence& why) {
    Address address;
    std::string_view port;
    bool hasPort = false;
    if (text.starts_with('[')) {
        const std::size_t end = text.find(']');
        if (end == std::string_view::npos || (end + 1 < text.size() && text[end + 1] != ':')) {
            why = Core::tr("an address in brackets must end with ] or ]:port");
            return std::nullopt;
        }
        address.host = text.substr(1, end - 1);
        hasPort = end + 1 < text.size();
        if (hasPort) port = text.substr(end + 2);
    } else {
        const std::size_t colon = text.rfind(':');
        if (colon != text.find(':')) {
            why = Core::tr("an IPv6 address must be in brackets, as in [::1]:2181");
            return std::nullopt;
        }
        address.host = text.substr(0, colon);
        hasPort = colon != std::string_view::npos;
        if (hasPort) port = text.substr(colon + 1);
    }
    if (address.host.empty()) {
        why = Core::tr("a host is missing");
        return std::nullopt;
    }
    if (address.host.find_first_of("[] \t") != std::string::npos) {
        why = Core::tr("\"%1\" is not a valid host name", address.host);
        return std::nullopt;
    }
    if (hasPort) {
        address.port = parseInteger<std::uint16_t>(port).value_or(0);
        if (address.port == 0) {
            why = Core::tr("\"%1\" is not a valid port (1 to 65535)", port);
            return std::nullopt;
        }
    }
    return address;
}

// What is wrong with a chroot that begins with a slash and is not the root; empty where nothing is.
Sentence chrootFault(std::string_view chroot) {
    for (const std::string_view part : splitAt(chroot.substr(1), '/')) {
        if (part.empty())
            return Core::tr("the chroot must not contain two slashes in a row or end with a slash");
        if (part == "." || part == "..")
            return Core::tr("the chroot must not contain \".\" or \"..\" as a path component");
    }
    return {};
}

// Describes a common way of writing a connect string wrongly, or returns an empty message.
Sentence commonMistake(std::string_view text) {
    const std::size_t slash = std::min(text.find('/'), text.size());
    const std::string_view hosts = text.substr(0, slash);
    if (const auto character = lookAlike(hosts)) return *character;
    if (const auto character = invisibleCharacter(text)) return *character;
    if (hosts.ends_with(':') && text.substr(slash).starts_with("//"))
        return Core::tr("URLs are not supported; remove %1// and configure TLS separately if you need it",
                        hosts);
    if (hosts.find_first_of("\"'") != std::string_view::npos) return Core::tr("remove the quotation marks");
    for (const std::string_view part : listItems(hosts, ','))
        if (part.find_first_of("; \t\r\n|") != std::string_view::npos)
            return Core::tr("separate servers with commas, and use no spaces within an address");
    return {};
}

} // namespace

Result<ConnectString> parseConnectString(std::string_view text) {
    ConnectString parsed;
    std::string_view hosts = trimmed(text);
    if (const Sentence mistake = commonMistake(hosts)) return fault(text, mistake);
    if (const std::size_t slash = hosts.find('/'); slash != std::string_view::npos) {
        const std::string_view chroot = hosts.substr(slash);
        if (chroot != "/") {
            if (const Sentence why = chrootFault(chroot); !why.empty()) return fault(text, why);
            parsed.chroot = chroot;
        }
        hosts = hosts.substr(0, slash);
    }
    for (const std::string_view part : listItems(hosts, ',')) { // Scripts often leave extra commas.
        Sentence why;
        const auto address = parseAddress(part, why);
        if (!address) return fault(text, why);
        parsed.servers.push_back(*address);
    }
    if (parsed.servers.empty()) return fault(text, Core::tr("a host is missing"));
    return parsed;
}

std::string chrootOnce(const ConnectString& connect) {
    const std::size_t comma = connect.chroot.find(',');
    if (comma == std::string::npos) return {};
    const std::string chroot = connect.chroot.substr(0, comma);
    std::string hosts = toString(connect.servers);
    for (std::size_t at = comma; at != std::string::npos;) { // ",b:2/x" each
        const std::size_t next = connect.chroot.find(',', at + 1);
        const std::string part = connect.chroot.substr(at + 1, next - at - 1);
        const std::size_t slash = part.find('/');
        Sentence why;
        const auto address = parseAddress(part.substr(0, slash), why);
        if (!address || (slash != std::string::npos && part.substr(slash) != chroot)) return {};
        hosts += "," + toString(*address);
        at = next;
    }
    return hosts + chroot;
}

std::string toString(const Address& address) {
    if (address.port == 0 && targetOf(std::vector<Address>(1, address))) return address.host;
    return hostAndPort(address.host, address.port);
}

std::string toString(const std::vector<Address>& addresses) {
    return joinWith(addresses, ",", [](const Address& address) { return toString(address); });
}

} // namespace zk::client
