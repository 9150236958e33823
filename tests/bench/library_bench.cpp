// The jobs of the C++ library, for tests/bench/jobs.py:
//
//   library_bench JOB SIZE HOSTS
//
// Each job checks its result. The program prints "done", or exits with status 1.
#include <vivarium/ensemble.h>
#include <vivarium/recipes.h>

#include <atomic>
#include <deque>
#include <iostream>
#include <thread>

namespace {

using namespace std::chrono_literals;
using vivarium::Client;

constexpr auto kTimeout = 60s;

std::string childPath(int number) {
    return "/library/child" + std::to_string(number);
}

void createChildren(Client& client, int size) {
    client.create("/library");
    for (int number = 0; number < size; ++number)
        client.create(childPath(number), std::to_string(number));
}

// Creates, watches, reads and deletes many znodes.
bool useClient(int size, const std::string& hosts) {
    std::atomic<int> events = 0;
    Client client(hosts);
    createChildren(client, size);

    for (const std::string& name : client.children("/library"))
        client.watch("/library/" + name, [&](const vivarium::Event&) { ++events; });
    for (int number = 0; number < size; ++number) {
        if (client.get(childPath(number)).data != std::to_string(number)) return false;
        client.multi({vivarium::Check{childPath(number), 0}, vivarium::Remove{childPath(number)}});
    }

    const auto deadline = std::chrono::steady_clock::now() + kTimeout;
    while (events < size && std::chrono::steady_clock::now() < deadline)
        std::this_thread::sleep_for(1ms);
    return events == size;
}

// Fills a queue, and then empties it.
bool useQueue(int size, const std::string& hosts) {
    Client client(hosts);
    vivarium::Queue queue(client, "/library");
    for (int number = 0; number < size; ++number)
        queue.put(std::to_string(number));

    for (int number = 0; number < size; ++number)
        if (queue.take().data != std::to_string(number)) return false;
    return true;
}

// Watches a group while its members join one at a time.
bool useGroup(int size, const std::string& hosts) {
    Client client(hosts);
    const vivarium::Group group(client, "/library");
    std::deque<vivarium::GroupMember> members;
    for (int number = 0; number < size; ++number)
        members.emplace_back(client, "/library", "member" + std::to_string(number), "data");

    return group.waitUntil([size](const auto& seen) { return std::ssize(seen) == size; }, kTimeout);
}

// Acquires a shared lock that more and more others hold, and then an exclusive one.
bool useLock(int size, const std::string& hosts) {
    Client client(hosts);
    std::deque<vivarium::Lock> readers;
    for (int number = 0; number < size; ++number)
        readers.emplace_back(client, "/library", vivarium::LockMode::Shared).acquire();

    readers.clear();
    return vivarium::Lock(client, "/library").tryAcquire(kTimeout);
}

// Replaces and restarts the leader of an ensemble in this process that has many znodes.
bool useEnsemble(int size, const std::string&) {
    vivarium::Ensemble ensemble(3);
    Client writer(ensemble.connectString());
    createChildren(writer, size);

    const int leader = ensemble.leader();
    ensemble.kill(leader);
    ensemble.start(leader);
    ensemble.waitUntilServing();
    return std::ssize(Client(ensemble.connectString(leader)).children("/library")) == size;
}

// Opens sessions that each have an ephemeral znode and a watch, and keeps them until the process is killed.
// Other jobs need them as their input.
[[noreturn]] bool holdSessions(int size, const std::string& hosts) {
    std::deque<Client> clients;
    for (int number = 0; number < size; ++number) {
        Client& client = clients.emplace_back(hosts, vivarium::ClientOptions{.sessionTimeout = 40s});
        const std::string path =
            client.create("/data/worker-", "", vivarium::CreateMode::EphemeralSequential);
        client.watch(path, [](const vivarium::Event&) {});
    }

    std::cout << "done\n" << std::flush;
    while (true)
        std::this_thread::sleep_for(1h);
}

} // namespace

int main(int argc, char** argv) try {
    const std::map<std::string, bool (*)(int, const std::string&)> jobs{
        {"client", useClient}, {"queue", useQueue},       {"group", useGroup},
        {"lock", useLock},     {"ensemble", useEnsemble}, {"sessions", holdSessions}};
    if (argc != 4 || !jobs.contains(argv[1])) throw std::runtime_error("Usage: library_bench JOB SIZE HOSTS");
    if (!jobs.at(argv[1])(std::stoi(argv[2]), argv[3])) throw std::runtime_error("The result is wrong.");

    std::cout << "done\n";
    return 0;
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
}
