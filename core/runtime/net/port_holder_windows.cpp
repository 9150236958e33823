#include "net/port_holder.h"

#include <array>
#include <span>
#include <string>
#include <vector>

#include <winsock2.h>
#include <ws2tcpip.h>

#include <iphlpapi.h>

namespace zk::net {

namespace {

// Returns the ID of the process that listens on the port in this address family, or 0.
template <class Table>
DWORD listenerOn(std::uint16_t port, ULONG family) {
    std::vector<char> bytes;
    DWORD size = sizeof(Table), status = ERROR_INSUFFICIENT_BUFFER;
    while (status == ERROR_INSUFFICIENT_BUFFER) {
        bytes.resize(size);
        status = GetExtendedTcpTable(bytes.data(), &size, FALSE, family, TCP_TABLE_OWNER_PID_LISTENER, 0);
    }
    if (status != NO_ERROR) return 0;
    const auto* const table = reinterpret_cast<const Table*>(bytes.data());
    for (const auto& row : std::span(table->table, table->dwNumEntries))
        if (ntohs(static_cast<u_short>(row.dwLocalPort)) == port) return row.dwOwningPid;
    return 0;
}

// Returns a name such as "java.exe", or an empty string if access is denied. The name is in UTF-8, because
// the manifest selects that code page.
std::string programOf(DWORD pid) {
    const HANDLE process = OpenProcess(PROCESS_QUERY_LIMITED_INFORMATION, FALSE, pid);
    if (process == nullptr) return {};
    std::array<char, 4096> room{};
    DWORD size = room.size();
    if (!QueryFullProcessImageNameA(process, 0, room.data(), &size)) size = 0;
    CloseHandle(process);
    const std::string path(room.data(), size);
    return path.substr(path.rfind('\\') + 1);
}

} // namespace

Sentence portHolder(std::uint16_t port) {
    DWORD pid = listenerOn<MIB_TCPTABLE_OWNER_PID>(port, AF_INET);
    if (pid == 0) pid = listenerOn<MIB_TCP6TABLE_OWNER_PID>(port, AF_INET6);
    if (pid == 0) return {};
    const std::string program = programOf(pid), number = std::to_string(pid);
    return program.empty() ? Core::tr("process %1", number) : Core::tr("%1 (process %2)", program, number);
}

} // namespace zk::net
