// The value of server.N: host:quorumPort:electionPort[:role][;[clientHost:]clientPort]. IPv6 hosts stand in
// brackets.
#pragma once

#include "config/config.h"

namespace zk::config {

// The error is a lower-case message that explains what is wrong with the value.
boost::system::result<Server, Sentence> parseServerLine(Sid sid, std::string_view value);

// "host:port", the host in brackets where it has colons.
std::string text(const Endpoint& endpoint);
// The value of server.N as Apache writes it, the role always there.
std::string text(const Server& server);

// A whole decimal number without anything around it.
std::optional<std::int64_t> wholeNumber(std::string_view text);
// The same as Java's Integer.decode and Long.decode read it: 0x1F and #1F are hexadecimal, 037 is octal.
std::optional<std::int64_t> decodedNumber(std::string_view text);

// Returns a server line with only its first address: "a:1:2|b:1:2:observer;2181" gives "a:1:2:observer;2181".
std::string withOneAddress(const std::string& value);

} // namespace zk::config
