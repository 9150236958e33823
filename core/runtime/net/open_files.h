// The process's limit of open files, which counts sockets too. A server that cannot open its next log or
// snapshot has to stop, so some descriptors are reserved and never used for client connections. Windows has
// no such limit. The functions may be called on any thread.
#pragma once

#include <cstdint>
#include <optional>

namespace zk::net {

// Raises the soft limit as far as the system allows. Programs call it at startup; the library does not.
void raiseOpenFileLimit();
// Returns the soft limit, or nothing if there is none.
std::optional<std::int64_t> openFileLimit();
// Returns the number of open descriptors, or 0 if the system does not report it.
std::int64_t openFileCount();

// The number of descriptors that clients cannot take. Under a small limit it is a quarter of the limit.
inline constexpr std::int64_t kReservedFiles = 96;

} // namespace zk::net
