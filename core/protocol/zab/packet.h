// The packets that both Zab machines send. A packet's layout is that of jute::QuorumPacket; a transaction's
// bytes are copied once, from the shared log entry into the wire.
#pragma once

#include "zab/ready.h"

namespace zk::zab {

// What follows a SNAP stream's body, so that the learner knows that it read the whole of it: a ustring.
inline constexpr std::string_view kSnapshotTrailer = "BenWasHere";

// A Vivarium learner appends these bytes to the epoch in ACKEPOCH. They state that it can truncate its log
// safely to any zxid, or else refuses. Apache leaders and older Vivarium leaders ignore them.
inline constexpr std::string_view kTruncationOffer = "VIVT";

// The zxid of a packet that speaks of no transaction.
inline constexpr Zxid kNoZxid{-1};

// Appends a packet without authinfo; null data where none is given.
void appendPacket(std::string& out, jute::PacketType type, Zxid zxid,
                  std::optional<std::string_view> data = std::nullopt);

// Has the trace told of a packet whose bytes are in the output, if anybody listens. PINGs say nothing new.
void tellOf(Output& output, const trace::PacketSent& packet, const trace::Tracer& tracer);
void tellOf(const trace::PacketReceived& packet, trace::Tracer& tracer);

} // namespace zk::zab
