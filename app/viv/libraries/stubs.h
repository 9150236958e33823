// The interface between the generated stubs and the code that loads their libraries.
#pragma once

#include <atomic>
#include <span>

namespace zk::viv {

// Describes a library function. Its stub jumps to `address`, which must be the first member.
struct Stub {
    std::atomic<void (*)()> address;
    const char* library;
    const char* function;
};

// Returns all stubs of the program.
std::span<Stub* const> allStubs();

// Loads the stub's library and stores the function's address, or throws std::runtime_error. It preserves
// errno and may be called on any thread.
extern "C" void vivResolveStub(Stub* stub);

} // namespace zk::viv
