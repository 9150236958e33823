// A program that uses the released interface of the library, in the ways that additions break most easily. It
// must keep compiling without warnings as C++17 and C++20. library_test.py builds and runs it.
#include <vivarium/client.h>
#include <vivarium/ensemble.h>

#include <iostream>
#include <type_traits>

using namespace vivarium;
using namespace std::chrono_literals;

// The program's own names must not become ambiguous.
struct Lock {};
struct Queue {};
struct Counter {};
struct Group {};
struct Session {};
struct Fault {};
namespace internal {
using Own = std::variant<Lock, Queue, Counter, Group, Session, Fault>;
}

// A visitor that handles each kind of operation.
struct PathOf {
    std::string operator()(const Create& operation) const { return operation.path; }
    std::string operator()(const Set& operation) const { return operation.path; }
    std::string operator()(const Remove& operation) const { return operation.path; }
    std::string operator()(const Check& operation) const { return operation.path; }
};

// The recipes came later. They are included here so that the names above are tested without them.
#include <vivarium/recipes.h>

// A member that is added to a released type must not remove any of these properties.
template <class... Types>
constexpr bool kAreValues =
    (... && (std::is_default_constructible_v<Types> && std::is_copy_constructible_v<Types> &&
             std::is_copy_assignable_v<Types> && std::is_nothrow_move_constructible_v<Types> &&
             std::is_nothrow_move_assignable_v<Types>));
template <class... Types>
constexpr bool kAreAggregates = kAreValues<Types...> && (... && std::is_aggregate_v<Types>);
template <class... Types>
constexpr bool kAreTrivial =
    (... && (std::is_trivially_copyable_v<Types> && std::is_standard_layout_v<Types>));
template <class... Types>
constexpr bool kCanBeBases = (... && (!std::is_final_v<Types> && std::is_nothrow_destructible_v<Types>));
template <class Type>
constexpr Type kConstant{};
template <class... Types>
constexpr bool kAreLiteral = (... && (static_cast<void>(Types(kConstant<Types>)), true));

namespace vivarium {

static_assert(
    kAreAggregates<AclEntry, ActiveFaults, ActiveFaults::Session, Check, ClientOptions, Create,
                   EnsembleOptions, Event, QueueEntry, Remove, SaslOptions, ServiceAddress, SessionInfo, Set,
                   Stat, TaskProgress, TlsOptions, TracedRequest, VersionedData, Znode, ZnodeAcl>);
static_assert(kAreValues<Acl, EnsembleSettingsMap, Operation, Watcher>);
static_assert(kAreTrivial<ActiveFaults::Session, CreateMode, ErrorCode, Event::Type, LockMode, LockState,
                          SaslOptions::Mechanism, Stat>);
static_assert(kAreLiteral<ActiveFaults::Session, EnsembleOptions, Stat>);
#if __cplusplus >= 202002L
static_assert(kAreLiteral<ClientOptions>);
#endif
static_assert(kCanBeBases<Client, ConfigValue, Counter, DoubleBarrier, Ensemble, Error, Group, GroupMember,
                          LeaderElection, Lock, ProgressBoard, ProgressReport, Queue, ServiceDiscovery,
                          ServiceRegistration>);
static_assert(std::is_convertible_v<GroupMember*, Presence*>);
static_assert(std::is_convertible_v<ConfigValue*, Watched<std::optional<VersionedData>>*>);
static_assert(std::is_convertible_v<Error*, std::runtime_error*> &&
              std::is_nothrow_copy_constructible_v<Error>);
static_assert(std::is_nothrow_move_constructible_v<RequestTrace> &&
              std::is_nothrow_move_assignable_v<RequestTrace>);

} // namespace vivarium

// Returns true if EnsembleOptions::settings still behaves like a std::map.
bool settingsAreAMap() {
    using Map = std::map<std::string, std::string>;
    EnsembleOptions options = kConstant<EnsembleOptions>;
    if (options.settings.size() != 0) return false;

    const Map given{{"a", "1"}, {"b", "2"}};
    options.settings = {};
    options.settings = {{"a", "1"}};
    options.settings = {{"a", "1"}, {"b", "2"}};
    const std::vector<EnsembleOptions> copies(2, options);

    options.settings = given;
    Map& reference = options.settings;
    options.settings["c"] = options.settings.at("a");
    options.settings.insert({"d", "4"});
    options.settings.insert(given.begin(), given.end());
    options.settings.erase(options.settings.find("a"));
    options.settings.erase("b");

    Map converted(options.settings);
    converted = copies.back().settings;
    return reference == Map{{"c", "1"}, {"d", "4"}} && converted == given &&
           given == copies.front().settings && options.settings != given;
}

int main() {
    for (int round = 0; round < 2; ++round) // The second round reuses the addresses of the first.
        if (!settingsAreAMap()) return 1;

    [[maybe_unused]] const internal::Own own;
    Ensemble zookeeper(EnsembleOptions{1, 0, 500ms, 0, 30s});
    Client client(zookeeper.connectString(), {10s, 30s, false});
    const Client other(zookeeper.connectString(1), {});

    // An overload or a new default argument would break these.
    const auto create = &Client::create;
    const auto multi = &Client::multi;
    const auto pause = &Ensemble::pause, resume = &Ensemble::resume;
    (zookeeper.*pause)(1);
    (zookeeper.*resume)(1);
    std::cout << (client.*create)("/a", {}, {}) << " ";

    const Operation operation = Create{"/b", "data", CreateMode::Ephemeral};
    (client.*multi)({operation, Set{"/a", {}, 0}, Check{"/a", 1}});
    // A new member would break these.
    Create described{"/wrong"};
    auto& [path, value, mode] = described;
    path = "/c";
    client.create(described.path, value, mode);
    const auto [sessionTimeout, callTimeout, expiresByItself] = ClientOptions{1s, 2s, true};
    const auto [servers, observers, tickTime, clientPort, startTimeout] = EnsembleOptions{3, 1, 4s, 5, 6s};
    if (!client.exists("/c") || sessionTimeout != 1s || callTimeout != 2s || !expiresByItself ||
        servers != 3 || observers != 1 || tickTime != 4s || clientPort != 5 || startTimeout != 6s)
        return 1;
    client.create("/d", {}, {});
    client.set("/a", {}, 1);
    const auto [data, stat] = other.get("/a");
    std::cout << std::visit(PathOf(), operation) << data << " " << stat.version << "\n";
}
