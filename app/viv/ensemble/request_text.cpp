#include "viv/ensemble/request_text.h"

#include "viv/ensemble/run_text.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "base/escaping.h"
#include "base/parse.h"
#include "shell/local_time.h"

#include <fmt/chrono.h>

#include <algorithm>

namespace zk::viv {

namespace {

using ensemble::RequestRecord;

faultsearch::Step historyStep(const RequestRecord& record) {
    using Step = faultsearch::Step;
    Step step{Step::Type::Request, record.client, record.op, record.path, record.setsWatch, record.result};
    switch (record.type) {
    case RequestRecord::Type::Request:
    case RequestRecord::Type::Part: step.created = record.detail; break;
    case RequestRecord::Type::Connected: step.type = Step::Type::Connected; break;
    case RequestRecord::Type::Reconnected: step.type = Step::Type::Reconnected; break;
    case RequestRecord::Type::Disconnected: step.type = Step::Type::Disconnected; break;
    case RequestRecord::Type::Expired: step.type = Step::Type::Expired; break;
    case RequestRecord::Type::Gap: step.type = Step::Type::Omitted; break;
    case RequestRecord::Type::Notified:
        step.type = Step::Type::Notified;
        step.event = static_cast<jute::EventType>(record.mode);
    }

    if (record.hasParts()) step.path.clear();
    if (record.replyLost) step.fault = faultsearch::Kind::LoseReply;
    return step;
}

std::string_view recordTypeName(RequestRecord::Type type) {
    switch (type) {
    case RequestRecord::Type::Request: return "request";
    case RequestRecord::Type::Connected: return "connected";
    case RequestRecord::Type::Reconnected: return "reconnected";
    case RequestRecord::Type::Disconnected: return "disconnected";
    case RequestRecord::Type::Expired: return "expired";
    case RequestRecord::Type::Notified: return "notified";
    case RequestRecord::Type::Part: return "part";
    case RequestRecord::Type::Gap: break;
    }
    return "gap";
}

// A client can send any bytes as a path, but JSON must be valid UTF-8.
std::string validUtf8Path(std::string path) {
    if (!isUtf8(path)) std::ranges::replace_if(path, [](char byte) { return (byte & 0x80) != 0; }, '?');
    return path;
}

} // namespace

std::string requestLine(const RequestRecord& record) {
    const auto seconds = static_cast<std::time_t>(record.receivedMs / 1000);
    const std::string time =
        fmt::format("{:%H:%M:%S}.{:03}", shell::localTime(seconds), record.receivedMs % 1000);
    if (record.type == RequestRecord::Type::Gap)
        return fmt::format("{}  Requests to server {} may be missing here.\n", time, record.server);

    const faultsearch::Step step = historyStep(record);
    std::string action = stepAction(step), result = stepResult(step);
    if (record.type == RequestRecord::Type::Part) {
        action.insert(0, "  ");
        if (record.result == jute::ErrorCode::Ok && record.detail.empty()) result.clear();
        if (record.wasRolledBack()) result = "rolled back";
    }
    if (record.type == RequestRecord::Type::Connected || record.type == RequestRecord::Type::Reconnected)
        result = fmt::format("server {}, session {}, timeout {} ms", record.server, hex(record.session),
                             record.number);

    const std::string columns =
        fmt::format("{}  {} {}  {:<{}}  {}", time, record.client < 0 ? "console" : "client",
                    std::abs(record.client), action, kWidestActionColumn, result);
    return std::string(trimmed(columns)) + "\n";
}

boost::json::object requestJson(const RequestRecord& record, std::int64_t skipped) {
    std::string_view operation, result;
    if (record.type == RequestRecord::Type::Notified)
        operation = jute::name(static_cast<jute::EventType>(record.mode));
    if (record.isOperation()) {
        operation = jute::name(record.op);
        result = record.resultName();
    }

    return {{"type", recordTypeName(record.type)},
            {"client", record.client},
            {"session", hex(record.session)},
            {"server", record.server},
            {"receivedMs", record.receivedMs},
            {"operation", operation},
            {"path", validUtf8Path(record.path)},
            {"watch", record.setsWatch},
            {"result", result},
            {"created", record.isOperation() ? validUtf8Path(record.detail) : std::string()},
            {"durationMs", std::chrono::duration<double, std::milli>(record.took).count()},
            {"zxid", hex(record.zxid)},
            {"replyLost", record.replyLost},
            {"skipped", skipped}};
}

} // namespace zk::viv
