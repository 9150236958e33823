// A scenario selects the clients and the faults of a run. Each seed uses only a few features, which keeps it
// cheap, and keeps one fault from hiding the effects of another.
#pragma once

#include "sim/world.h"

namespace zk::sim {

enum class ApplicationKind {
    Idle,           // Sends only pings.
    Writer,         // Reads and writes a small value.
    Counter,        // Calls sync, reads a shared znode, and writes it if its version is unchanged.
    Multi,          // Creates or deletes two znodes in one multi.
    Watcher,        // Sets data, existence and child watches, and often reconnects.
    Cache,          // Has a recursive watch, and writes a small value.
    Member,         // Creates an ephemeral znode, lists those of the others, and eventually stops sending.
    Mover,          // Resumes its session on another connection, and then writes on the old one.
    Lease,          // Uses containers and TTL znodes.
    Lock,           // Acquires and releases a shared lock.
    BulkWriter,     // Writes large values.
    SlowReader,     // Requests many large values, and reads them slowly.
    BlockingSender, // Sends large reads and then large writes, and does not read until all are sent.
    Vanisher,       // Sends a long pipeline of writes, and then stops sending.
};

struct ApplicationGroup {
    ApplicationKind kind = ApplicationKind::Idle;
    int count = 1;
    std::chrono::milliseconds timeout{4000}; // The session timeout.
    Sid server = 0;                          // The only server to connect to, or 0 for all of them.
};

struct Scenario {
    enum class Faults {
        Mixed,       // Many short faults of all kinds, on the ensemble that sim/run.h describes.
        DiskEpisode, // One long disk fault, and at most one other fault.
        Scripted,    // The faults of `script`.
    };

    // If it is empty, the run uses the clients of sim/workload.h, and has no slow disks.
    std::vector<ApplicationGroup> applications = {};
    Faults faults = Faults::Mixed;
    // Injects faults, and runs the world for as long as they last. The run repairs them afterwards.
    std::function<void(World&)> script = {};
    int servers = 3, observers = 0; // They are ignored for mixed faults. 0 servers means standalone.
    config::BufferLimits buffers = {};
};

// Returns limits that a few of the applications' large values fill.
config::BufferLimits scaledLimits();

// Returns the scenario of a seed. It has applications if the seed modulo 17 is odd.
Scenario scenarioOf(std::uint64_t seed);

} // namespace zk::sim
