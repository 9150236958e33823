#include "control/recent_log.h"

#include "control/control_records.h"

namespace zk::control {

void RecentLog::record(const trace::Event& event) {
    if (!trace::isOfLog(event)) return;
    jute::Writer(frames_.emplace_back()).bytes(encodeEvent(event));
    bytes_ += frames_.back().size();

    for (; bytes_ > kRecentLogBytes; frames_.pop_front())
        bytes_ -= frames_.front().size();
}

std::string RecentLog::encode() const {
    std::string bytes;
    for (const std::string& frame : frames_)
        bytes += frame;
    return bytes;
}

std::vector<trace::Event> decodeRecentLog(std::string_view bytes) {
    std::vector<trace::Event> events;
    for (std::size_t at = 0;;) {
        const auto frame = takeFrame(bytes, at);
        if (!frame || !frame->has_value()) return events;
        if (auto event = decodeEvent(frame->value())) events.push_back(std::move(*event));
    }
}

} // namespace zk::control
