#include "viv/ensemble/ensemble_trace.h"

#include "viv/ensemble/fault_targets.h"
#include "viv/ensemble/run_text.h"

#include "base/characters.h"
#include "base/escaping.h"
#include "base/parse.h"
#include "host/quit.h"
#include "local/await_requests.h"
#include "local/lab.h"
#include "shell/local_time.h"

#include <boost/json/serialize.hpp>
#include <fmt/chrono.h>

#include <algorithm>
#include <limits>

namespace zk::viv {

namespace {

using ensemble::RequestRecord;

struct TraceArguments {
    std::string session;
    std::int64_t count = std::numeric_limits<std::int64_t>::max();
    std::size_t last = 0;
    bool all = false, json = false;
};

faultsearch::Step historyStep(const RequestRecord& record) {
    using Step = faultsearch::Step;
    Step step{Step::Type::Request, record.client, record.op, record.path, record.setsWatch, record.result};
    switch (record.type) {
    case RequestRecord::Type::Request: step.created = record.detail; break;
    case RequestRecord::Type::Connected: step.type = Step::Type::Connected; break;
    case RequestRecord::Type::Reconnected: step.type = Step::Type::Reconnected; break;
    case RequestRecord::Type::Disconnected: step.type = Step::Type::Disconnected; break;
    case RequestRecord::Type::Expired: step.type = Step::Type::Expired; break;
    case RequestRecord::Type::Gap: step.type = Step::Type::Omitted; break;
    case RequestRecord::Type::Notified:
        step.type = Step::Type::Notified;
        step.event = static_cast<jute::EventType>(record.mode);
    }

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
    case RequestRecord::Type::Gap: break;
    }
    return "gap";
}

// A client can send any bytes as a path, but JSON must be valid UTF-8.
std::string validUtf8Path(std::string path) {
    if (!isUtf8(path)) std::ranges::replace_if(path, [](char byte) { return (byte & 0x80) != 0; }, '?');
    return path;
}

// Prints the selected records of successive pages.
class TracePrinter {
  public:
    // If `session` is set, only its requests are selected.
    TracePrinter(const TraceArguments& arguments, std::optional<SessionId> session)
        : arguments_(arguments), session_(session), left_(arguments.count) {}

    bool isDone() const { return left_ == 0 || !std::cout; }

    void print(ensemble::RequestPage page) {
        std::ostream& notes = arguments_.json ? std::cerr : std::cout;
        skipped_ += page.dropped;
        if (page.dropped > 0)
            notes << Core::tr("%1 {request was|requests were} dropped from the history here.\n",
                              page.dropped);

        std::vector<RequestRecord>& records = page.records;
        std::erase_if(records, [this](const RequestRecord& record) { return !isSelected(record); });
        if (arguments_.last > 0 && records.size() > arguments_.last)
            records.erase(records.begin(), records.end() - static_cast<std::ptrdiff_t>(arguments_.last));

        for (const RequestRecord& record : records) {
            if (isDone()) break;
            if (session_ && !record.isRequest()) {
                std::cerr << requestLine(record);
                continue;
            }

            const std::int64_t skipped = std::exchange(skipped_, 0);
            std::cout << (arguments_.json
                              ? escapedJson(boost::json::serialize(requestJson(record, skipped))) + "\n"
                              : requestLine(record));
            --left_;
        }
        std::cout << std::flush;
    }

  private:
    bool isSelected(const RequestRecord& record) const {
        if (record.type == RequestRecord::Type::Gap) return true;
        if (session_) return record.session == *session_ && record.isRequest();
        return record.client > 0 || arguments_.all;
    }

    const TraceArguments& arguments_;
    const std::optional<SessionId> session_;
    std::int64_t left_, skipped_ = 0;
};

// Fails unless the word names an existing session.
Result<SessionId> tracedSession(ensemble::Ensemble& lab, const std::string& word) {
    const auto named = resolveSessions(lab, word);
    if (!named) return named.error();
    const auto sessions = fetchSessions(lab);
    if (!sessions) return sessions.error();

    const SessionId session = named->front();
    if (std::ranges::count(*sessions, session, &ensemble::LabSession::id) > 0) return session;
    return Error{client::toErrorCode(jute::ErrorCode::UnknownSession),
                 Core::tr("Session %1 does not exist in this lab. It may have expired or been closed; list "
                          "the sessions again.",
                          hex(session))};
}

// A server that still has a connection of an ended session may have further requests of it.
bool isTraceComplete(const std::vector<ensemble::LabClient>& clients, SessionId session) {
    const auto client = std::ranges::find(clients, session, &ensemble::LabClient::session);
    return client != clients.end() && client->hasEnded() && !client->server;
}

int traceRequests(const TraceArguments& arguments, ensemble::Ensemble& lab) {
    constexpr std::chrono::milliseconds kPollInterval{100};
    host::Quit quit;
    const host::EndSignals signals([&quit](int) { quit.request(); });

    std::optional<SessionId> session;
    if (!arguments.session.empty()) {
        const auto found = tracedSession(lab, arguments.session);
        if (!found) return fail(found.error().message());
        session = *found;
    }

    auto read = local::awaitRequests(*lab.faultInjector());
    if (!read) return fail(read.error().message());
    TracePrinter printer(arguments, session);
    if (!session) printer.print(read->page);
    if (arguments.last > 0 || printer.isDone()) return 0;

    std::cerr << (session ? "Tracing session " + hex(*session) : "Tracing all clients")
              << ". Press Ctrl+C to stop.\n";
    while (!printer.isDone() && !quit.wait(kPollInterval)) {
        read = local::awaitRequests(*lab.faultInjector(), read->page.next);
        if (!read) return fail(read.error().message());
        printer.print(read->page);

        if (session && isTraceComplete(read->clients, *session)) {
            std::cerr << "Session " << hex(*session) << " has ended.\n";
            break;
        }
    }
    return 0;
}

} // namespace

std::string requestLine(const RequestRecord& record) {
    const auto seconds = static_cast<std::time_t>(record.receivedMs / 1000);
    const std::string time =
        fmt::format("{:%H:%M:%S}.{:03}", shell::localTime(seconds), record.receivedMs % 1000);
    if (record.type == RequestRecord::Type::Gap)
        return fmt::format("{}  Requests to server {} may be missing here.\n", time, record.server);

    const faultsearch::Step step = historyStep(record);
    std::string result = stepResult(step);
    if (record.type == RequestRecord::Type::Connected || record.type == RequestRecord::Type::Reconnected)
        result = fmt::format("server {}, session {}, timeout {} ms", record.server, hex(record.session),
                             record.number);

    const std::string columns =
        fmt::format("{}  {} {}  {:<{}}  {}", time, record.client < 0 ? "console" : "client",
                    std::abs(record.client), stepAction(step), kWidestActionColumn, result);
    return std::string(trimmed(columns)) + "\n";
}

boost::json::object requestJson(const RequestRecord& record, std::int64_t skipped) {
    std::string_view operation, result;
    if (record.type == RequestRecord::Type::Notified)
        operation = jute::name(static_cast<jute::EventType>(record.mode));
    if (record.isRequest()) {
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
            {"created", record.isRequest() ? validUtf8Path(record.detail) : std::string()},
            {"durationMs", std::chrono::duration<double, std::milli>(record.took).count()},
            {"zxid", hex(record.zxid)},
            {"replyLost", record.replyLost},
            {"skipped", skipped}};
}

void addTraceCommand(const AddLabCommand& add, const std::string& directory) {
    const auto arguments = std::make_shared<TraceArguments>();
    CLI::App* const command =
        add("trace", "Print the recent requests of all clients, and then new ones until Ctrl+C",
            [arguments, &directory] {
                const auto lab = local::attachLab(directory);
                return lab ? traceRequests(*arguments, **lab) : fail(lab.error().message());
            });

    const CLI::Range positive(1, std::numeric_limits<int>::max());
    CLI::Option* const session =
        command
            ->add_option(
                "SESSION", arguments->session,
                "Print only the new requests of this session: its ID, or one of its ephemeral znodes")
            ->check([](const std::string& word) {
                return word == "all" ? "To trace all clients, omit the session." : sessionWordProblem(word);
            });
    command->add_option("--last", arguments->last, "Print only this many recent entries, and exit")
        ->check(positive)
        ->excludes(session);
    command->add_option("--count", arguments->count, "Exit after this many entries")->check(positive);
    command->add_flag("--all", arguments->all, "Include the console's own sessions");
    command->add_flag("--json", arguments->json, "Print each entry as one line of JSON");
}

} // namespace zk::viv
