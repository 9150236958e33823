// What an ensemble's control port says: jute records in frames of an int length and that many bytes, over
// loopback. Who connects says Hello with the token of ensemble.json and is answered with the View, or the
// connection closes.
//
// Both processes must have the same kControlVersion, which the host writes to ensemble.json. So that any
// version can stop a lab, these parts never change: the frames, ControlHello, ControlRequest, ControlMessage,
// the numbers in ControlWhat, and the requests ShutDown and ActOnAll with Verb::Crash.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::control {

// Increment this whenever an encoding or the meaning of a number changes.
inline constexpr std::int32_t kControlVersion = 3;
inline constexpr std::size_t kControlFrameLimit = 4 * 1024 * 1024;

struct ControlHello {
    std::int32_t version = kControlVersion;
    std::string token;
    ZK_FIELDS(ControlHello, version, token);
};

enum class ControlOp : std::int32_t {
    Act = 1,
    ActOnAll = 2,
    Status = 4,
    Transactions = 5,
    ShutDown = 6,
    ActOnLink = 9,
    Fault = 10,           // See control/fault_records.h.
    Configure = 11,       // The request is followed by encodeChange().
    RecentElections = 12, // See control/election_journal.h.
    Join = 13,            // See AttachedEnsemble::join().
    RecentLog = 14        // See control/recent_log.h.
};

struct ControlRequest {
    std::int64_t id = 0; // chosen by who asks; comes back in the answer
    std::int32_t op = 0, verb = 0;
    Sid sid = 0;       // The operand of a command, or packLink() for ActOnLink.
    bool flag = false; // For Transactions, true starts the events and false stops them.
    ZK_FIELDS(ControlRequest, id, op, verb, sid, flag);
};

// Both servers of a link as one number; for ids up to 2^31 - 1.
std::int64_t packLink(const ensemble::Link& link);
ensemble::Link unpackLink(std::int64_t packed);

// A Report has an encoded LossReport.
enum class ControlWhat : std::int32_t { Answer = 1, View = 2, Event = 3, Report = 4 };

struct ControlMessage {
    std::int32_t what = 0;
    std::int64_t id = 0; // The request of an Answer. In a View, it is 1 if the host refuses ShutDown.
    std::string text;    // of an Answer: what is wrong, or empty
    std::string body;    // a View, an Event, or what an Answer carries: a status, or `text` as a Sentence
    ZK_FIELDS(ControlMessage, what, id, text, body);
};

std::string encodeView(const ensemble::EnsembleView& view);
Result<ensemble::EnsembleView> decodeView(std::string_view bytes);
std::string encodeChange(const ensemble::LabChange& change);
Result<ensemble::LabChange> decodeChange(std::string_view bytes);
std::string encodeStatus(const admin::NodeStatus& status);
Result<admin::NodeStatus> decodeStatus(std::string_view bytes);
std::string encodeEvent(const trace::Event& event);
Result<trace::Event> decodeEvent(std::string_view bytes);

// Appends the record to `out` as a frame.
template <class Record>
void appendFrame(std::string& out, const Record& record) {
    jute::Writer(out).bytes(jute::encode(record));
}
// The payload of the first frame of `stream` from `at` on, which moves behind it; null where it is not whole.
// Errors: Errc::Malformed for a length that no frame has.
Result<std::optional<std::string_view>> takeFrame(std::string_view stream, std::size_t& at);

} // namespace zk::control
