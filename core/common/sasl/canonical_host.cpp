#include "sasl/kerberos.h"

#ifdef _WIN32
#include "sasl/netdb_windows.h"
#else
#include "sasl/netdb_posix.h"
#endif

namespace zk::sasl {

namespace {

// Returns null if the name does not resolve.
std::shared_ptr<addrinfo> addressesOf(const std::string& host) {
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0) return nullptr;
    return {found, [](addrinfo* list) { freeaddrinfo(list); }};
}

std::string nameOfAddress(const addrinfo& address, int flags) {
    char name[1025] = "";
    const auto size = static_cast<socklen_t>(address.ai_addrlen);
    return getnameinfo(address.ai_addr, size, name, sizeof name, nullptr, 0, flags) == 0 ? name : "";
}

} // namespace

std::string canonicalHost(const std::string& host) {
    const auto addresses = addressesOf(host);
    if (!addresses) return host;
    const addrinfo* chosen = addresses.get(); // Java prefers IPv4.
    for (const addrinfo* each = chosen; each != nullptr && chosen->ai_family != AF_INET; each = each->ai_next)
        if (each->ai_family == AF_INET) chosen = each;
    std::string name = nameOfAddress(*chosen, NI_NAMEREQD);
    const auto confirmed = name.empty() ? nullptr : addressesOf(name);
    for (const addrinfo* each = confirmed.get(); each != nullptr; each = each->ai_next)
        if (nameOfAddress(*each, NI_NUMERICHOST) == nameOfAddress(*chosen, NI_NUMERICHOST)) return name;
    return host;
}

} // namespace zk::sasl
