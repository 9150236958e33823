// Host names and IP addresses as text. No function resolves a name, and all may be called on any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace zk {

// The 4 bytes of an IPv4 address or the 16 bytes of an IPv6 address, in network order.
using IpAddress = std::vector<unsigned char>;

// Parses four decimal numbers with dots, or an IPv6 address without brackets, whose zone is ignored. Returns
// nothing for any other text.
std::optional<IpAddress> parseIpAddress(std::string_view text);

// Returns true for "localhost" in any case, 127.0.0.0/8 and ::1. An IPv6 address may be in brackets, and may
// be IPv4-mapped, as in [::ffff:127.0.0.1].
bool isLoopback(std::string_view host);
// Returns true if a listener on this host uses all addresses of the machine: the host is empty, 0.0.0.0 or
// ::. It accepts the same spellings as isLoopback().
bool isWildcard(std::string_view host);

// Returns the host in lower case, for comparisons. "localhost" and ::1 become "127.0.0.1".
std::string normalisedHost(std::string_view host);
// Removes the brackets around an IPv6 address, if there are any.
std::string_view withoutBrackets(std::string_view host);
// Returns "host:port", with an IPv6 address in brackets.
std::string hostAndPort(std::string_view host, std::uint16_t port);

} // namespace zk
