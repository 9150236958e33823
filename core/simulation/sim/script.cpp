#include "sim/script.h"

#include <algorithm>
#include <sstream>

namespace zk::sim {

namespace {

constexpr std::chrono::milliseconds kClientSession{4000};
constexpr std::chrono::seconds kClientTimeout{20}; // How long the client waits for a response.

// Uses constant delays, so that events occur in textbook order. Seeded runs cover random timing.
WorldOptions constantDelayOptions(int servers, int observers) {
    WorldOptions options;
    options.servers = servers;
    options.observers = observers;
    options.network.delayMin = options.network.delayMax = std::chrono::milliseconds(1);
    options.network.electionLoss = 0;
    options.electionWay = config::ElectionWay::Patient;
    options.syncMin = options.syncMax = std::chrono::milliseconds(2);
    return options;
}

using ServerCommand = decltype(&World::start);

// Returns null if the verb is not a command for a server.
ServerCommand serverCommandNamed(const std::string& verb) {
    if (verb == "start") return &World::start;
    if (verb == "crash") return &World::crash;
    if (verb == "pause") return &World::pause;
    if (verb == "resume") return &World::resume;
    return nullptr;
}

} // namespace

Script::Script(std::function<void(const trace::Event&)> onEvent) : onEvent_(std::move(onEvent)) {}

Result<std::string> Script::play(const std::string& command) {
    const auto wrong = [&](const Sentence& what) {
        return Error{Errc::Malformed, Core::tr("Invalid command \"%1\": %2", command, what)};
    };

    std::istringstream in(command);
    std::string verb, path;
    in >> verb;
    if (verb == "create") in >> path;
    std::vector<std::int64_t> numbers;
    const bool isOfAll = command == "start all";
    for (std::int64_t number = 0; !isOfAll && in >> number;)
        numbers.push_back(number);
    if (!isOfAll && !in.eof()) return wrong(Core::tr("the arguments must be numbers"));
    const std::int64_t first = numbers.empty() ? 0 : numbers.front();

    if (verb == "servers") {
        const std::int64_t observers = numbers.size() > 1 ? numbers[1] : 0;
        if (first < 1 || observers < 0 || observers > kMostServers - first)
            return wrong(Core::tr("the number of servers must be from 1 to %1", kMostServers));
        session_.reset();
        world_ = std::make_unique<World>(
            constantDelayOptions(static_cast<int>(first), static_cast<int>(observers)));
        world_->onEvent(onEvent_);
        return std::string();
    }

    if (!world_) return wrong(Core::tr("the script must start with a line such as \"servers 3\""));
    if (verb == "run") {
        world_->runFor(std::chrono::milliseconds(first));
        return std::string();
    }
    if (verb == "heal") {
        world_->network().heal();
        return std::string();
    }
    if (verb == "create") return create(path);

    const ServerCommand act = serverCommandNamed(verb);
    const bool isLink = verb == "cut" || verb == "mend";
    if (act == nullptr && !isLink && verb != "partition") return wrong(Core::tr("unknown command"));

    const std::vector<Sid> all = world_->servers();
    const std::vector<Sid> named = isOfAll ? all : numbers;
    if (named.empty()) return wrong(Core::tr("a server ID is required"));
    for (const Sid sid : named)
        if (std::find(all.begin(), all.end(), sid) == all.end())
            return wrong(Core::tr("server %1 does not exist", sid));

    if (verb == "partition") {
        world_->network().partition({named.begin(), named.end()});
        return std::string();
    }

    if (isLink && (named.size() != 2 || named[0] == named[1]))
        return wrong(Core::tr("two different server IDs are required: the sender, then the receiver"));
    if (verb == "cut") {
        world_->network().cut(named[0], named[1]);
        return std::string();
    }
    if (verb == "mend") {
        world_->network().mend(named[0], named[1]);
        return std::string();
    }

    for (const Sid sid : named)
        (*world_.*act)(sid);
    return std::string();
}

std::string Script::create(const std::string& path) {
    if (!session_)
        session_ = std::make_unique<SimSession>(*world_, sessionOptions(*world_, kClientSession, 1));
    auto told = std::make_shared<std::optional<Result<client::Created>>>();
    session_->use([&](client::Client& client) {
        client.create(path, "", jute::openAcl(), jute::CreateMode::Persistent,
                      [told](Result<client::Created> result) { *told = std::move(result); });
    });
    if (!world_->runUntil([&] { return told->has_value(); }, kClientTimeout)) return "no response";
    const Result<client::Created>& answer = told->value();
    return answer ? "created " + answer->path : answer.error().message();
}

} // namespace zk::sim
