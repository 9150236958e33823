// Changes the frames between clients and servers, so that a correct server appears to have a bug.
#pragma once

#include "base/bytes.h"
#include "sim/world.h"

namespace zk::sim {

using Frames = std::vector<std::string>;

// Calls `change` for each group of frames that is sent in this direction.
inline void tamperWithFrames(World& world, World::Way way, std::function<void(Frames&)> change) {
    world.tamperWithClients([way, change = std::move(change)](World::Way its, ClientId, std::string& bytes) {
        if (its != way) return;

        Frames frames;
        while (const auto frame = takeFrame(bytes))
            frames.push_back(*frame);
        change(frames);

        std::string changed;
        for (const std::string& frame : frames)
            changed += withLength(frame);
        bytes.insert(0, changed);
    });
}

// Returns the 32-bit number at this offset, or 0 if the frame is too short.
inline std::int32_t numberAt(const std::string& frame, std::size_t offset) {
    return frame.size() < offset + 4 ? 0 : loadBigEndian<std::int32_t>(frame.data() + offset);
}

// Returns the xid of a request or a response, or 0 for a handshake.
inline std::int32_t xidOf(const std::string& frame) {
    return numberAt(frame, 0);
}

// Returns true if the frame is a request for this operation.
inline bool asks(const std::string& frame, jute::OpCode op) {
    return xidOf(frame) > 0 && numberAt(frame, 4) == static_cast<std::int32_t>(op);
}

} // namespace zk::sim
