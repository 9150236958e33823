#include "monitor/service.h"

#include "monitor/ensemble_monitor.h"
#include "monitor/snapshot_download.h"
#include "net/loop_thread.h"

#include <atomic>
#include <future>
#include <mutex>

namespace zk::monitor {

namespace {

// Lets the callbacks of one monitor run until it is destroyed.
struct CallbackGate {
    std::mutex mutex;
    bool open = true;
};

template <class... Arguments>
std::function<void(Arguments...)> gated(const std::shared_ptr<CallbackGate>& gate,
                                        std::function<void(Arguments...)> callback) {
    return [gate, callback = std::move(callback)](Arguments... arguments) {
        const std::lock_guard lock(gate->mutex);
        if (gate->open && callback) callback(std::move(arguments)...);
    };
}

// The state of a service. Apart from `thread`, it is used only on that thread.
struct MonitorThread {
    net::LoopThread thread;
    ClosingSessions closing;
    std::map<std::uint64_t, std::unique_ptr<EnsembleMonitor>> monitors;
};

class MonitorHandle : public health::Monitor {
  public:
    MonitorHandle(MonitorThread& shared, std::uint64_t id, std::shared_ptr<CallbackGate> gate)
        : shared_(shared), id_(id), gate_(std::move(gate)) {}
    ~MonitorHandle() override {
        const std::lock_guard lock(gate_->mutex);
        gate_->open = false;
        shared_.thread.post([shared = &shared_, id = id_] { shared->monitors.erase(id); });
    }

    void configure(health::MonitorOptions options) override {
        post([options = std::move(options)](EnsembleMonitor& monitor) { monitor.configure(options); });
    }
    void includeInSurvey(std::vector<std::string> paths) override {
        post([paths = std::move(paths)](EnsembleMonitor& monitor) { monitor.includeInSurvey(paths); });
    }
    void addOwnSession(SessionId id) override {
        post([id](EnsembleMonitor& monitor) { monitor.addOwnSession(id); });
    }
    void send(health::Command command, std::optional<client::Address> member,
              std::function<void(health::Reply)> each, std::function<void()> done) override {
        post([command = std::move(command), member = std::move(member),
              onReply = gated(gate_, std::move(each)), onDone = gated(gate_, std::move(done))](
                 EnsembleMonitor& monitor) { monitor.send(command, member, onReply, onDone); });
    }

  private:
    void post(std::function<void(EnsembleMonitor&)> work) {
        shared_.thread.post([shared = &shared_, id = id_, work = std::move(work)] {
            if (const auto found = shared->monitors.find(id); found != shared->monitors.end())
                work(*found->second);
        });
    }

    MonitorThread& shared_;
    const std::uint64_t id_;
    const std::shared_ptr<CallbackGate> gate_;
};

class ThreadedService : public health::MonitorService {
  public:
    explicit ThreadedService(net::Tunnels tunnels) : tunnels_(std::move(tunnels)) {}
    ~ThreadedService() override {
        std::promise<void> closed;
        const std::future<void> allClosed = closed.get_future();
        shared_.thread.post([this, &closed] {
            shared_.monitors.clear();
            shared_.closing.whenEmpty([&closed] { closed.set_value(); });
        });
        allClosed.wait();
        shared_.thread.finish();
    }

    std::unique_ptr<health::Monitor> start(health::MonitorOptions options, OnReport onReport) override {
        const std::uint64_t id = ++lastId_;
        auto gate = std::make_shared<CallbackGate>();
        shared_.thread.post(
            [this, id, options = std::move(options), report = gated(gate, std::move(onReport))] {
                shared_.monitors[id] = std::make_unique<EnsembleMonitor>(shared_.thread.loop(), tunnels_,
                                                                         shared_.closing, options, report);
            });
        return std::make_unique<MonitorHandle>(shared_, id, std::move(gate));
    }

    health::SnapshotDownloader snapshotDownloader() const override {
        return [tunnels = tunnels_](const health::SnapshotRequest& request,
                                    const health::OnDownloaded& progress) {
            return downloadSnapshot(request, tunnels, progress);
        };
    }

  private:
    const net::Tunnels tunnels_;
    std::atomic<std::uint64_t> lastId_ = 0;
    MonitorThread shared_;
};

} // namespace

std::unique_ptr<health::MonitorService> makeService(net::Tunnels tunnels) {
    return std::make_unique<ThreadedService>(std::move(tunnels));
}

} // namespace zk::monitor
