#include "viv/ensemble/ensemble_trace.h"

#include "viv/ensemble/fault_targets.h"
#include "viv/ensemble/request_text.h"

#include "base/escaping.h"
#include "host/quit.h"
#include "local/await_requests.h"
#include "local/lab.h"

#include <boost/json/serialize.hpp>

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
        if (session_) return record.session == *session_ && record.isOperation();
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
