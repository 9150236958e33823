// The faults that a search injects, and how they are derived from the requests of a command. The functions
// may be called on any thread.
#pragma once

#include "base/result.h"
#include "jute/client_records.h"

#include <array>
#include <map>
#include <set>

namespace zk::faultsearch {

enum class Kind { LoseReply, Expire, LoseRequest };
inline constexpr std::array kKinds{Kind::LoseReply, Kind::Expire, Kind::LoseRequest};

// Returns "lose-reply", "expire" or "lose-request".
std::string_view nameOf(Kind kind);
std::optional<Kind> parseKind(std::string_view name);
// Returns ZooKeeper's name for the operation. Variants that also return a stat have the plain name.
std::string_view operationName(jute::OpCode op);

// One entry in the history of a run.
struct Step {
    // Disconnected and Notified occur only in the trace of a lab.
    enum class Type { Request, Connected, Reconnected, Expired, Omitted, Disconnected, Notified };

    Type type = Type::Request;
    int client = 0; // Sessions are numbered from 1, in the order in which they were opened.
    jute::OpCode op = jute::OpCode::Error;
    std::string path = {};
    bool setsWatch = false;
    std::optional<jute::ErrorCode> result = {}; // It is empty if the run ended first.
    std::string created = {};                   // The path of a new sequential znode.
    std::optional<Kind> fault = {};             // The fault that was injected at this request.
    jute::EventType event = jute::EventType::None;
};
using History = std::vector<Step>;

// One fault at one request, described so that it can be found in another run.
struct Injection {
    static constexpr int kAnyClient = 0;

    Kind kind = Kind::LoseReply;
    int client = kAnyClient;
    std::string operation;
    std::string pattern; // See faultsearch/path_pattern.h.
    int occurrence = 1;  // Counts the matching requests from 1.
    // Sessions that connect at the same time can change their order, so a client is preferably identified by
    // the paths of its earlier requests. Each key is a pattern, and is true if the client must have used it,
    // or false if it must not.
    std::map<std::string, bool> landmarks = {};
    // Paths that match one of these narrower patterns have faults of their own, and are not occurrences.
    std::set<std::string> exceptions = {};

    // Returns true if the path matches the pattern, but none of the exceptions.
    bool covers(std::string_view path) const;
    // Returns the injection without the details in which similar ones differ.
    Injection generalised() const;
    bool operator==(const Injection&) const = default;
};

// Returns KIND:CLIENT:OPERATION:PATTERN:OCCURRENCE, such as "lose-reply:1:create:/lock/n-:2". CLIENT may be
// "any". Each landmark adds ",with:PATTERN" or ",without:PATTERN", and each exception ",not:PATTERN".
std::string idOf(const Injection& injection);
// Fails if the text is not such an ID, or if the fault does not apply to the operation. The error names the
// invalid part.
Result<Injection> parseInjection(std::string_view id);

struct Selection {
    std::set<Kind> kinds{kKinds.begin(), kKinds.end()};
    // These are patterns of subtrees. If `paths` is empty, all paths that are not excluded are selected.
    std::vector<std::string> paths = {}, excludedPaths = {};

    // Returns true if any fault is to be injected at this step.
    bool selects(const Step& step) const;
};

// Finds the request of an injection in a run. Use each object on one thread at a time.
class RequestFinder {
  public:
    explicit RequestFinder(Injection injection) : injection_(std::move(injection)) {}
    // Takes the run's next request, and returns true if it is an occurrence. Only selected requests count.
    bool isOccurrence(const Step& request, bool isSelected);
    // Takes the run's next request, and returns true if it is the occurrence that gets the fault.
    bool isTarget(const Step& request, bool isSelected);

  private:
    const Injection injection_;
    std::set<std::pair<int, std::string>> visits_; // The landmarks that each client has used.
    int occurrences_ = 0;
};

// Returns true if the step is a request for the application's znodes. Client libraries send other requests
// by themselves: they restore watches, close sessions, and read /zookeeper/config after they reconnect.
bool isApplicationRequest(const Step& step);
// Returns true if `run` has the request of the injection, and no application request after it.
bool isLastRequest(const Injection& injection, const Selection& selection, const History& run);

// Returns each selected fault for each request of `run`. Requests with a new operation or pattern come before
// those that repeat one. `otherRun` reveals which names are random. Neither run may have had a fault.
std::vector<Injection> planInjections(const History& run, const History& otherRun,
                                      const Selection& selection);

} // namespace zk::faultsearch
