#include "viv/common/state_report.h"

#include <fmt/format.h>

namespace zk::viv {

void logStateRequest(ServerLog& log) {
    log.say(trace::Severity::Info, "Received SIGQUIT; reporting the state and continuing");
}

void logState(ServerLog& log, const std::string& prefix, const std::optional<admin::NodeStatus>& status) {
    if (!status) return log.say(trace::Severity::Info, prefix + "State: stopped or paused");

    std::string text = fmt::format("State: role={}", name(status->state));
    if (status->leader) text += fmt::format(" leader={}", *status->leader);
    if (const auto reason = status->condition.notServing)
        text += fmt::format(" not_serving_reason={}", name(*reason));

    text += fmt::format(" zxid={} znodes={} sessions={} connections={} watches={} outstanding_requests={} "
                        "disk_write_age_ms={} uptime_ms={}",
                        hex(status->zxid), status->znodes, status->sessions, status->openConnections,
                        status->watches, status->outstanding, status->diskWriteAgeMs, status->uptimeMs);
    log.say(trace::Severity::Info, prefix + text);
}

} // namespace zk::viv
