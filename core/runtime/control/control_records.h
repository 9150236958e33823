// What an ensemble's control port says: jute records in frames of an int length and that many bytes, over
// loopback. Who connects says Hello with the token of ensemble.json and is answered with the View, or the
// connection closes.
#pragma once

#include "ensemble/ensemble.h"

namespace zk::control {

inline constexpr std::int32_t kControlVersion = 1;
inline constexpr std::size_t kControlFrameLimit = 4 * 1024 * 1024;

struct ControlHello {
    std::int32_t version = kControlVersion;
    std::string token;
    ZK_FIELDS(ControlHello, version, token);
};

// Act runs any command. AddServer, RemoveServer and MoveClientPorts run the commands that older hosts do not
// accept in an Act.
enum class ControlOp : std::int32_t {
    Act = 1,
    ActOnAll = 2,
    AddServer = 3,
    Status = 4,
    Transactions = 5,
    ShutDown = 6,
    RemoveServer = 7,
    MoveClientPorts = 8,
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
    bool flag = false; // of AddServer: an observer; of Transactions: on
    ZK_FIELDS(ControlRequest, id, op, verb, sid, flag);
};

// Both servers of a link as one number; for ids up to 2^31 - 1.
std::int64_t packLink(const ensemble::Link& link);
ensemble::Link unpackLink(std::int64_t packed);

// Older programs ignore a message of an unknown kind. A Report has an encoded RequestReport.
enum class ControlWhat : std::int32_t { Answer = 1, View = 2, Event = 3, Report = 4 };

// The `id` of a View has one bit for each optional feature of the host. Older hosts send 0.
inline constexpr std::int64_t kSupportsFaults = 1, kSupportsJoin = 2, kRefusesShutDown = 4;

struct ControlMessage {
    std::int32_t what = 0;
    std::int64_t id = 0; // The request of an Answer, or the features of the host for a View.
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
// control_events.cpp. Errors: Errc::Malformed, also for a kind of event that is not known here.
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
