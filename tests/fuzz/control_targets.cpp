// The control port: what an ensemble's host and those who attach to it say to each other.
#include "input.h"
#include "targets.h"

#include "control/control_records.h"
#include "control/fault_records.h"

namespace zk::fuzz {

namespace {

template <class Record>
void controlRecord(std::string_view bytes) {
    const auto decoded = jute::decode<Record>(bytes);
    if (!decoded) return;
    const std::string text = jute::encode(*decoded);
    const auto again = jute::decode<Record>(text);
    require(again.has_value() && jute::encode(*again) == text);
}

void view(std::string_view bytes) {
    const auto decoded = control::decodeView(bytes);
    if (!decoded) return;
    const std::string text = control::encodeView(*decoded);
    const auto again = control::decodeView(text);
    require(again.has_value() && control::encodeView(*again) == text);
}

void status(std::string_view bytes) {
    const auto decoded = control::decodeStatus(bytes);
    if (!decoded) return;
    const std::string text = control::encodeStatus(*decoded);
    const auto again = control::decodeStatus(text);
    require(again.has_value() && control::encodeStatus(*again) == text);
}

void event(std::string_view bytes) {
    const auto decoded = control::decodeEvent(bytes);
    if (!decoded) return;
    (void)trace::sentence(*decoded);
    const std::string text = control::encodeEvent(*decoded);
    const auto again = control::decodeEvent(text);
    require(again.has_value() && control::encodeEvent(*again) == text);
}

template <class Decode, class Encode>
void faultRecord(std::string_view bytes, Decode decode, Encode encode) {
    const auto decoded = decode(bytes);
    if (!decoded) return;
    const std::string text = encode(*decoded);
    const auto again = decode(text);
    require(again.has_value() && encode(*again) == text);
}

// A payload, and a body that one may carry.
void payload(std::string_view bytes) {
    controlRecord<control::ControlHello>(bytes);
    controlRecord<control::ControlRequest>(bytes);
    event(bytes);
    view(bytes);
    status(bytes);
    controlRecord<control::FaultRequest>(bytes);
    controlRecord<ensemble::LossReport>(bytes);
    faultRecord(bytes, control::decodeFaults, control::encodeFaults);
    faultRecord(bytes, control::decodePlan, control::encodePlan);
    faultRecord(bytes, control::decodeQuery, control::encodeQuery);
    faultRecord(bytes, control::decodeSessions, control::encodeSessions);
    faultRecord(bytes, control::decodeServerSessions, control::encodeServerSessions);
    faultRecord(bytes, control::decodeRequests, control::encodeRequests);
}

} // namespace

// The bytes as one payload, and as frames of messages.
void control(std::string_view bytes) {
    payload(bytes);
    for (std::size_t at = 0; at < bytes.size();) {
        const std::size_t before = at;
        const auto frame = control::takeFrame(bytes, at);
        if (!frame || !*frame) return;
        require(at > before && at <= bytes.size());
        controlRecord<control::ControlMessage>(**frame);
        if (const auto message = jute::decode<control::ControlMessage>(**frame)) payload(message->body);
    }
}

} // namespace zk::fuzz
