// Runs one subtree operation with the same core calls as the console, including its preview and undo data.
// tests/bench/link.py creates the znodes and measures the time.
//
// Usage: link_bench HOST:PORT sort|names|values|copy|delete|select
#include "base/assert.h"
#include "net/dialer.h"
#include "queries/search.h"
#include "tests/core/znodes/plan/producing.h"

#include <future>
#include <iostream>
#include <thread>

namespace {

using namespace zk::plan;
using zk::client::Client;

class ConsoleOperations {
  public:
    explicit ConsoleOperations(const zk::client::Options& options)
        : connection_(dialer_->dial(options, [](const auto&) {})) {
        select();
    }

    void sort() {
        std::vector<std::string> paths;
        for (int index = 0; index < 10'000; ++index)
            paths.push_back("/app/p" + std::to_string(index / 200) + "/key" + std::to_string(index % 200));
        bool ended = false;
        connection_->use([&](Client& client) {
            readZnodes(client, paths,
                       {.read = [](std::size_t, const auto& znode) { ZK_ASSERT(znode.has_value()); },
                        .ended = [&] { ended = true; }});
        });
        poll([&] { return ended; });
    }

    void search(bool values) {
        const auto search = std::make_shared<zk::queries::Search>(
            zk::queries::Search::Query{.root = "/app", .values = values},
            [](std::string_view) { return std::nullopt; }, Stopped());
        connection_->use([&](Client& client) { search->start(client); });
        poll([&] { return search->report().stage != zk::queries::Search::Stage::Looking; });
    }

    // The console reads the source a second time when the preview is confirmed.
    void copy() {
        const SharedWanted znodes = wanted(placedAt(read("/app"), {"/copy"}));
        read("/app");
        run(writing({znodes}));
    }

    void remove() { run(deleting("/copy")); }

    // Prints the longest time, in seconds, to read a small value during an export of large ones.
    void selectDuringExport() {
        auto exported = std::async(std::launch::async, [this] { read("/large"); });
        std::chrono::duration<double> longest{};
        while (exported.wait_for(kPollInterval) != std::future_status::ready) {
            const auto start = std::chrono::steady_clock::now();
            select();
            longest = std::max<decltype(longest)>(longest, std::chrono::steady_clock::now() - start);
        }
        std::cout << longest.count() << '\n';
    }

  private:
    static constexpr std::chrono::milliseconds kPollInterval{33}; // The console polls progress this often.

    void select() {
        const auto answered = std::make_shared<std::promise<void>>();
        auto response = answered->get_future();
        connection_->use([answered](Client& client) {
            client.getData("/", {}, [answered](const auto&) { answered->set_value(); });
        });
        response.wait();
    }

    void poll(const std::function<bool()>& condition) {
        for (bool met = false; !met;) {
            std::this_thread::sleep_for(kPollInterval);
            const auto check = std::make_shared<std::packaged_task<bool()>>(condition);
            auto result = check->get_future();
            connection_->use([check](Client&) { (*check)(); });
            met = result.get();
        }
    }

    void run(const Producer& produce) {
        std::shared_ptr<const Plan> plan;
        connection_->use([&](Client& client) {
            produce(client, [&](OrFailure<Plan> result) {
                plan = std::make_shared<Plan>(std::move(result.value()));
            });
        });
        poll([&] { return plan != nullptr; });

        const auto executor = std::make_shared<Executor>(plan, std::make_shared<UndoRecord>(), Stopped());
        connection_->use([&](Client& client) { executor->start(client); });
        poll([&] { return executor->progress().hasEnded(); });
        ZK_ASSERT(executor->hasSucceeded());
    }

    SubtreeContents read(const std::string& root) {
        std::optional<SubtreeContents> contents;
        connection_->use([&](Client& client) {
            readSubtrees(client, {root}, {}, [&](auto result) { contents = std::move(result.value()); });
        });
        poll([&] { return contents.has_value(); });
        return std::move(*contents);
    }

    const std::unique_ptr<zk::ensemble::Dialer> dialer_ = zk::net::makeDialer();
    const std::shared_ptr<zk::ensemble::Dialer::Connection> connection_;
};

} // namespace

int main(int argc, char** argv) {
    if (argc != 3) {
        std::cerr << "Usage: link_bench HOST:PORT sort|names|values|copy|delete|select\n";
        return 2;
    }
    zk::client::Options options;
    options.connect = zk::client::parseConnectString(argv[1]).value();
    ConsoleOperations console(options);
    const std::string_view operation = argv[2];
    if (operation == "sort") console.sort();
    if (operation == "names" || operation == "values") console.search(operation == "values");
    if (operation == "copy") console.copy();
    if (operation == "delete") console.remove();
    if (operation == "select") console.selectDuringExport();
}
