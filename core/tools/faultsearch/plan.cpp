#include "faultsearch/plan.h"

#include "base/error_message.h"
#include "base/parse.h"
#include "faultsearch/path_pattern.h"

#include <algorithm>
#include <functional>

namespace zk::faultsearch {

namespace {

using jute::OpCode;

// The other requests belong to the client library, which sends them while it connects or closes.
constexpr std::array kWrites{OpCode::Create,  OpCode::CreateContainer, OpCode::CreateTtl, OpCode::Delete,
                             OpCode::SetData, OpCode::SetAcl,          OpCode::Multi};
constexpr std::array kReads{
    OpCode::Exists,   OpCode::GetData,      OpCode::GetAcl,        OpCode::GetChildren,
    OpCode::Sync,     OpCode::MultiRead,    OpCode::GetEphemerals, OpCode::GetAllChildrenNumber,
    OpCode::AddWatch, OpCode::CheckWatches, OpCode::RemoveWatches};

// Losing the response to a read has the same effect as losing the request, so it needs no run of its own.
bool appliesTo(Kind kind, std::string_view operation) {
    return std::ranges::count(kWrites, operation, operationName) > 0 ||
           (kind != Kind::LoseReply && std::ranges::count(kReads, operation, operationName) > 0);
}

UsedPaths pathsIn(const History& run) {
    UsedPaths paths;
    for (const Step& step : run)
        paths[step.path].insert(step.client);
    return paths;
}

constexpr std::string_view kWith = ",with:", kWithout = ",without:", kNot = ",not:";
// A landmark is sought among so many requests of a client, if at most so many clients must be distinguished.
constexpr std::size_t kLandmarkCandidates = 20, kLandmarkClients = 8;

// Maps each client to the positions of some of its requests in a run, in ascending order.
using Positions = std::map<int, std::vector<std::size_t>>;

// Finds the requests of a run by their paths.
class PathIndex {
  public:
    explicit PathIndex(const History& run) : run_(run) {
        for (std::size_t index = 0; index < run.size(); ++index)
            byPath_.emplace(run[index].path, index);
    }

    // If `accepts` is set, the result has only the requests for which it returns true.
    Positions find(std::string_view pattern, const std::function<bool(const Step&)>& accepts = {}) const {
        const std::string_view start = pattern.substr(0, pattern.find_first_of("*#"));
        Positions positions;
        for (auto each = byPath_.lower_bound(start); each != byPath_.end() && each->first.starts_with(start);
             ++each) {
            const Step& step = run_[each->second];
            if (matchesPattern(pattern, step.path) && (!accepts || accepts(step)))
                positions[step.client].push_back(each->second);
        }

        for (auto& [client, own] : positions)
            std::ranges::sort(own);
        return positions;
    }

  private:
    const History& run_;
    std::multimap<std::string_view, std::size_t> byPath_;
};

// Describes the requests of a run so that RequestFinder can find them in another.
class RequestDescriber {
  public:
    RequestDescriber(const History& run, const History& otherRun, const Selection& selection)
        : run_(run), selection_(selection), patterns_(patternsOf(pathsIn(run), pathsIn(otherRun))),
          index_(run) {
        findLandmarks(PathIndex(otherRun));
    }

    Injection describe(std::size_t position) {
        const Step& step = run_[position];
        Injection injection{.operation = std::string(operationName(step.op)),
                            .pattern = patterns_.at(step.path)};
        auto& [exceptions, senders] = similar_[idOf(injection)];
        if (senders.empty()) exceptions = narrowerPatterns(injection);
        injection.exceptions = exceptions;
        if (senders.empty()) senders = occurrencesOf(injection);

        const std::vector<std::size_t>& own = senders[step.client];
        injection.occurrence = static_cast<int>(std::ranges::lower_bound(own, position) - own.begin()) + 1;
        if (senders.size() > 1) identifyClient(injection, step.client, senders);
        return injection;
    }

  private:
    // What all requests with one operation and pattern have in common.
    struct Similar {
        std::set<std::string> exceptions;
        Positions senders;
    };

    Positions occurrencesOf(const Injection& injection) const {
        return index_.find(injection.pattern, [&](const Step& other) {
            return operationName(other.op) == injection.operation && selection_.selects(other) &&
                   injection.covers(other.path);
        });
    }

    // The pattern of a random name can also match its siblings, whose order and number may vary.
    std::set<std::string> narrowerPatterns(const Injection& injection) const {
        constexpr std::size_t kListedExactly = 20; // Beyond this, numbered siblings share one exception.

        std::set<std::string> ownPaths, others;
        for (const auto& [client, positions] : occurrencesOf(injection))
            for (const std::size_t position : positions) {
                const std::string &path = run_[position].path, &pattern = patterns_.at(path);
                if (pattern == injection.pattern)
                    ownPaths.insert(path);
                else
                    others.insert(pattern);
            }

        const auto sparesOwnPaths = [&](const std::string& pattern) {
            return std::ranges::none_of(ownPaths, std::bind_front(matchesPattern, pattern));
        };
        std::set<std::string> narrower;
        for (const std::string& pattern : others) {
            const std::string general = withoutNumbers(pattern);
            if (others.size() > kListedExactly && (narrower.contains(general) || sparesOwnPaths(general)))
                narrower.insert(general);
            else if (sparesOwnPaths(pattern))
                narrower.insert(pattern);
        }
        return narrower;
    }

    // A client's landmark is its first path that only one client used in each run. The root is unsuitable,
    // because it is read by whichever client happens to create the parents.
    void findLandmarks(const PathIndex& otherRun) {
        std::map<int, std::size_t> tried;
        std::set<std::string> known{"", "/"};
        for (std::size_t position = 0; position < run_.size(); ++position) {
            const int client = run_[position].client;
            const std::string& pattern = patterns_.at(run_[position].path);
            if (landmarks_.contains(client) || !known.insert(pattern).second ||
                ++tried[client] > kLandmarkCandidates)
                continue;
            if (index_.find(pattern).size() == 1 && otherRun.find(pattern).size() == 1)
                landmarks_[client] = position;
        }
    }

    void identifyClient(Injection& injection, int client, const Positions& senders) const {
        if (senders.size() <= kLandmarkClients)
            for (const auto& [sender, positions] : senders) {
                const auto landmark = landmarks_.find(sender);
                if (landmark == landmarks_.end() || positions.empty() || landmark->second > positions.front())
                    continue;

                const std::string& pattern = patterns_.at(run_[landmark->second].path);
                if (sender == client) {
                    injection.landmarks = {{pattern, true}};
                    return;
                }
                injection.landmarks[pattern] = false;
            }
        if (injection.landmarks.size() + 1 < senders.size()) injection.client = client;
    }

    const History& run_;
    const Selection& selection_;
    const std::map<std::string, std::string> patterns_;
    const PathIndex index_;
    std::map<int, std::size_t> landmarks_;   // The position at which each client first used its landmark.
    std::map<std::string, Similar> similar_; // The key identifies an operation and a pattern.
};

// Removes the landmarks and exceptions from the end of an ID, and returns an injection that has only those.
Injection takeConditions(std::string_view& id) {
    Injection conditions;
    for (std::size_t at = id.size(); at-- > 0;)
        for (const std::string_view word : {kWith, kWithout, kNot}) {
            if (!id.substr(at).starts_with(word) || !id.substr(at + word.size()).starts_with('/')) continue;
            if (word == kNot)
                conditions.exceptions.emplace(id.substr(at + word.size()));
            else
                conditions.landmarks.emplace(id.substr(at + word.size()), word == kWith);
            id = id.substr(0, at);
        }
    return conditions;
}

} // namespace

std::string_view nameOf(Kind kind) {
    switch (kind) {
    case Kind::LoseReply: return "lose-reply";
    case Kind::Expire: return "expire";
    case Kind::LoseRequest: return "lose-request";
    }
    return {};
}

std::optional<Kind> parseKind(std::string_view name) {
    const auto found = std::ranges::find(kKinds, name, nameOf);
    return found == kKinds.end() ? std::nullopt : std::optional(*found);
}

std::string_view operationName(OpCode op) {
    if (op == OpCode::Create2) return jute::name(OpCode::Create);
    return jute::name(op == OpCode::GetChildren2 ? OpCode::GetChildren : op);
}

bool Injection::covers(std::string_view path) const {
    const auto matches = [path](const std::string& each) { return matchesPattern(each, path); };
    return matches(pattern) && std::ranges::none_of(exceptions, matches);
}

Injection Injection::generalised() const {
    return {kind, kAnyClient, operation, withoutNumbers(pattern)};
}

bool RequestFinder::isOccurrence(const Step& request, bool isSelected) {
    bool isClient = injection_.client == Injection::kAnyClient || injection_.client == request.client;
    for (const auto& [pattern, isRequired] : injection_.landmarks) {
        if (matchesPattern(pattern, request.path)) visits_.emplace(request.client, pattern);
        isClient = isClient && visits_.contains({request.client, pattern}) == isRequired;
    }

    return isSelected && isClient && injection_.operation == operationName(request.op) &&
           injection_.covers(request.path);
}

bool RequestFinder::isTarget(const Step& request, bool isSelected) {
    return isOccurrence(request, isSelected) && ++occurrences_ == injection_.occurrence;
}

std::string idOf(const Injection& injection) {
    const std::string client =
        injection.client == Injection::kAnyClient ? "any" : std::to_string(injection.client);
    std::string id = std::string(nameOf(injection.kind)) + ":" + client + ":" + injection.operation + ":" +
                     injection.pattern + ":" + std::to_string(injection.occurrence);
    for (const auto& [pattern, isRequired] : injection.landmarks)
        id.append(isRequired ? kWith : kWithout).append(pattern);
    for (const std::string& pattern : injection.exceptions)
        id.append(kNot).append(pattern);
    return id;
}

Result<Injection> parseInjection(std::string_view id) {
    const auto invalid = [](const std::string& cause) { return makeError(Sentence::data(cause)); };

    const Injection conditions = takeConditions(id);
    const auto kind = parseKind(takeUntil(id, ':'));
    if (!kind) return invalid("It must start with lose-request, lose-reply or expire.");

    const std::string_view clientText = takeUntil(id, ':');
    const int client = parseInteger<int>(clientText).value_or(Injection::kAnyClient);
    if (client < 1 && clientText != "any") return invalid("The client must be a positive number or \"any\".");

    const std::string operation(takeUntil(id, ':'));
    if (!appliesTo(Kind::Expire, operation))
        return invalid("The operation \"" + operation +
                       "\" is unknown. Names are case-sensitive, as in setData.");
    if (!appliesTo(*kind, operation))
        return invalid("lose-reply requires a write. For a read, use lose-request.");
    if (!id.starts_with('/')) return invalid("The path must start with a slash.");

    const std::size_t lastColon = id.rfind(':'); // The pattern may contain colons too.
    const int occurrence = parseInteger<int>(id.substr(lastColon + 1)).value_or(0);
    if (occurrence < 1)
        return invalid("The path must be followed by the occurrence, such as :1 for the first.");
    return Injection{*kind,
                     client,
                     operation,
                     std::string(id.substr(0, lastColon)),
                     occurrence,
                     conditions.landmarks,
                     conditions.exceptions};
}

bool Selection::selects(const Step& step) const {
    const auto contains = [&](const std::string& subtree) { return matchesSubtree(subtree, step.path); };
    const auto applies = [&](Kind kind) { return appliesTo(kind, operationName(step.op)); };
    return step.path.starts_with('/') && (paths.empty() || std::ranges::any_of(paths, contains)) &&
           std::ranges::none_of(excludedPaths, contains) && std::ranges::any_of(kinds, applies);
}

bool isApplicationRequest(const Step& step) {
    static const Selection kApplication{.excludedPaths = {"/zookeeper"}};
    return kApplication.selects(step);
}

bool isLastRequest(const Injection& injection, const Selection& selection, const History& run) {
    RequestFinder finder(injection);
    for (auto step = run.begin(); step != run.end(); ++step)
        if (finder.isTarget(*step, selection.selects(*step)))
            return std::none_of(step + 1, run.end(), isApplicationRequest);
    return false;
}

std::vector<Injection> planInjections(const History& run, const History& otherRun,
                                      const Selection& selection) {
    RequestDescriber describer(run, otherRun, selection);
    std::map<std::string, std::size_t> similar;
    std::multimap<std::size_t, Injection> byRepetition;
    for (std::size_t position = 0; position < run.size(); ++position) {
        if (!selection.selects(run[position])) continue;
        Injection injection = describer.describe(position);
        const std::size_t repetition = similar[idOf(injection.generalised())]++;
        for (const Kind kind : selection.kinds) {
            injection.kind = kind;
            if (appliesTo(kind, injection.operation)) byRepetition.emplace(repetition, injection);
        }
    }

    std::vector<Injection> plan;
    for (auto& [repetition, injection] : byRepetition)
        plan.push_back(std::move(injection));
    return plan;
}

} // namespace zk::faultsearch
