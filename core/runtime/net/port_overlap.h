// Detects a listener on the same port with an overlapping address. Linux refuses to bind 127.0.0.1:2181 while
// another program listens on *:2181. macOS and Windows allow it, and the new listener then takes that
// program's local clients. They refuse only the identical address, so each overlapping address has to be
// tried.
#pragma once

#include <algorithm>
#include <functional>
#include <initializer_list>
#include <string_view>

namespace zk::net {

// Returns true if `isTaken` reports an address that overlaps `address`. Addresses are numeric;
// "::" stands for all IPv4 and IPv6 addresses. The function may be called on any thread.
inline bool overlapsListener(std::string_view address, const std::function<bool(std::string_view)>& isTaken) {
    const auto any = [&](std::initializer_list<std::string_view> others) {
        return std::ranges::any_of(others, isTaken);
    };
    if (address == "::") return any({"0.0.0.0", "127.0.0.1", "::1"});
    if (address == "0.0.0.0") return any({"::", "127.0.0.1"});
    return address.find(':') == std::string_view::npos ? any({"0.0.0.0", "::"}) : any({"::"});
}

} // namespace zk::net
