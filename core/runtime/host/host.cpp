#include "host/host.h"

#include "base/assert.h"
#include "host/run.h"
#include "host/snapshot_watch.h"
#include "net/clock.h"

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <exception>
#include <mutex>
#include <thread>

namespace zk::host {

using trace::ServerState;

struct Host::Impl : trace::Sink {
    Impl(Sid of, trace::Sink& to, std::function<void()> onChange,
         std::function<std::unique_ptr<storage::Disk>()> makeDisk)
        : sid(of), sink(to), tracer(of, to), changed(std::move(onChange)), disk(std::move(makeDisk)),
          thread([this] { live(); }) {}

    // --- Any thread ---
    void request(std::function<void()> command) {
        {
            const std::lock_guard lock(mutex);
            commands.push_back(std::move(command));
        }
        commanded.notify_all();
        loop.post([this] { obey(); });
    }

    // --- The host's thread ---
    // A server can stop before it has applied its whole log. It will vote with the end of the log.
    void event(const trace::Event& event) override {
        const auto* const change = event.as<trace::StateChanged>();
        if (change != nullptr && change->state == ServerState::Stopped) {
            const std::lock_guard lock(viewMutex);
            view.zxid = std::max(view.zxid, change->zxid);
        }
        sink.event(event);
    }
    bool wantsTransactions() const override { return sink.wantsTransactions(); }

    void live() {
        while (!ending) {
            try {
                loop.run([this] { endOfTurn(); });
            } catch (const std::exception& fault) {
                crash(Core::tr("internal server error: %1", fault.what()));
            }
        }
    }

    // Carries out what was requested; while paused it waits here for more.
    void obey() {
        std::unique_lock lock(mutex);
        for (;;) {
            while (!commands.empty()) {
                std::function<void()> command = std::move(commands.front());
                commands.pop_front();
                lock.unlock();
                command();
                command = nullptr; // what it held may make a request as it goes
                lock.lock();
            }
            if (!paused) return;
            commanded.wait(lock, [this] { return !commands.empty(); });
        }
    }

    void endOfTurn() {
        if (!run) return;
        run->finishTurn();
        if (run->hasCrashed())
            crash(run->fault().empty() ? Core::tr("the server stopped after a fatal error; see its log")
                                       : Core::tr("disk error: %1", run->fault()));
        else
            publish();
    }

    void publish() {
        HostView next;
        next.state = down;
        next.problem = problem;
        if (run) {
            const server::Node& node = run->peek();
            next = {paused ? ServerState::Paused : node.state(),
                    node.serving(),
                    node.epoch(),
                    node.lastZxid(),
                    run->clientPort(),
                    run->secureClientPort(),
                    {},
                    node.configVersion(),
                    run->warning()};
        } else {
            next.epoch = view.epoch;
            next.zxid = view.zxid;
        }
        if (next == view) return;
        bool told = false;
        {
            const std::lock_guard lock(viewMutex);
            HostView same = next;
            same.zxid = view.zxid;
            told = same != view;
            view = std::move(next);
        }
        if (told && changed) changed();
    }

    void say(ServerState state, Sentence why) {
        tracer.setTime(net::now(), net::wallNow());
        tracer.tell(trace::StateChanged{state, view.zxid, view.epoch, std::move(why)});
    }

    void start(const std::function<Result<config::Parsed>()>& config, const Done& done) {
        if (run) return done(Core::tr("Server %1 is already running.", sid));
        tracer.setTime(net::now(), net::wallNow());
        auto parsed = config();
        if (!parsed) return fail(parsed.error().sentence(), done);
        for (Sentence& warning : parsed->warnings)
            tracer.log(trace::Severity::Warning, std::move(warning));
        auto started = [&]() -> Result<std::unique_ptr<Run>> {
            try {
                auto begun = Run::start(loop, parsed->config, disk(), *this);
                if (begun && parsed->config.keepsHistory)
                    snapshotWatch = std::make_unique<SnapshotWatch>(loop, **begun, parsed->config.dataDir, parsed->config.dataLogDir);
                return begun;
            } catch (const std::exception& fault) { // For example, there is no descriptor or thread left.
                return Error{storage::Errc::Io,
                             Core::tr("Server %1 could not be started: %2", sid, fault.what())};
            }
        }();
        if (!started) return fail(started.error().sentence(), done);
        run = std::move(*started);
        run->cutOff(cuts);
        if (requests) run->recordInto(*requests);
        run->setFaults(faults, reportSink);
        problem = {};
        run->finishTurn();
        publish();
        done({});
    }

    void fail(Sentence why, const Done& done) {
        problem = std::move(why);
        down = ServerState::Stopped;
        tracer.log(trace::Severity::Error, Core::tr("Cannot start the server: %1", problem));
        publish();
        done(problem);
    }

    void stop(const Done& done) {
        paused = false;
        if (run) {
            run->stop();
            end(ServerState::Stopped, {});
        }
        done({});
    }

    void kill(const Done& done) {
        if (run) {
            run->kill();
            say(ServerState::Crashed, Core::tr("killed")); // before the others can notice it
            end(ServerState::Crashed, {});
        }
        done({});
    }

    void crash(Sentence why) {
        if (!run) return;
        const bool told = run->peek().state() == ServerState::Crashed;
        run->kill();
        if (!told) say(ServerState::Crashed, why);
        end(ServerState::Crashed, std::move(why));
    }

    void end(ServerState state, Sentence why) {
        paused = false;
        snapshotWatch.reset();
        run.reset();
        down = state;
        problem = std::move(why);
        publish();
    }

    void pause(const Done& done) {
        if (!run) return done(Core::tr("Server %1 is not running.", sid));
        if (!paused) {
            run->finishTurn();
            paused = true;
            publish();
            say(ServerState::Paused, {});
        }
        done({});
    }

    void resume(const Done& done) {
        if (!paused) return done(Core::tr("Server %1 is not paused.", sid));
        paused = false;
        publish();
        say(run->peek().state(), Core::tr("resumed"));
        run->setFaults(faults, reportSink);
        done({});
    }

    void workAtRest(const std::function<Result<server::AtRestResult>()>& work, const Done& done) {
        if (run) return done(Core::tr("Server %1 is running. Stop it first.", sid));
        const auto end = work();
        if (!end) return done(end.error().sentence());
        {
            const std::lock_guard lock(viewMutex);
            view.epoch = end->epoch;
            view.zxid = end->zxid;
        }
        if (end->told) {
            down = ServerState::Stopped;
            problem = {};
            publish();
            tracer.setTime(net::now(), net::wallNow());
            if (end->logged) tracer.tell(*end->logged);
            say(down, end->told);
        }
        done({});
    }

    const Sid sid;
    trace::Sink& sink;
    trace::Tracer tracer;
    const std::function<void()> changed;
    const std::function<std::unique_ptr<storage::Disk>()> disk;
    net::Loop loop;

    std::mutex mutex; // of the commands
    std::condition_variable commanded;
    std::deque<std::function<void()>> commands;

    mutable std::mutex viewMutex; // taken by the host's thread to write `view`, and by others to read it
    HostView view;

    // The host's thread only:
    std::optional<ensemble::RequestLog> requests; // Empty unless the server belongs to a lab.
    std::unique_ptr<Run> run;
    std::unique_ptr<SnapshotWatch> snapshotWatch; // Null unless `run` has its data on a disk.
    CutPeers cuts;
    ensemble::FaultPlan faults;
    ensemble::ReportSink reportSink;
    bool paused = false, ending = false;
    ServerState down = ServerState::Stopped; // what it is while nothing runs
    Sentence problem;
    std::thread thread; // last: it uses all of the above
};

Host::Host(Sid sid, trace::Sink& sink, std::function<void()> changed,
           std::function<std::unique_ptr<storage::Disk>()> disk)
    : impl_(std::make_unique<Impl>(sid, sink, std::move(changed), std::move(disk))) {}

Host::~Host() {
    Impl* const impl = impl_.get();
    impl->request([impl] {
        impl->stop([](const Sentence&) {});
        impl->ending = true;
        impl->loop.stop();
    });
    impl->thread.join();
}

void Host::start(config::ServerConfig config, Done done) {
    start([config = std::move(config)]() -> Result<config::Parsed> { return config::Parsed{config, {}}; },
          std::move(done));
}

void Host::start(std::function<Result<config::Parsed>()> config, Done done) {
    impl_->request([impl = impl_.get(), config = std::move(config), done = std::move(done)] {
        impl->start(config, done);
    });
}

void Host::stop(Done done) {
    impl_->request([impl = impl_.get(), done = std::move(done)] { impl->stop(done); });
}

void Host::kill(Done done) {
    impl_->request([impl = impl_.get(), done = std::move(done)] { impl->kill(done); });
}

void Host::pause(Done done) {
    impl_->request([impl = impl_.get(), done = std::move(done)] { impl->pause(done); });
}

void Host::resume(Done done) {
    impl_->request([impl = impl_.get(), done = std::move(done)] { impl->resume(done); });
}

void Host::workAtRest(std::function<Result<server::AtRestResult>()> work, Done done) {
    impl_->request([impl = impl_.get(), work = std::move(work), done = std::move(done)] {
        impl->workAtRest(work, done);
    });
}

void Host::cutOff(CutPeers peers, Done done) {
    impl_->request([impl = impl_.get(), peers = std::move(peers), done = std::move(done)] {
        impl->cuts = peers;
        if (impl->run) impl->run->cutOff(peers);
        done({});
    });
}

void Host::recordRequests() {
    impl_->request([impl = impl_.get()] { impl->requests.emplace(); });
}

void Host::setFaults(ensemble::FaultPlan plan, ensemble::ReportSink sink, std::function<void()> done) {
    impl_->request(
        [impl = impl_.get(), plan = std::move(plan), sink = std::move(sink), done = std::move(done)] {
            impl->faults = plan;
            impl->reportSink = sink;
            if (impl->run && !impl->paused) impl->run->setFaults(plan, sink);
            done();
        });
}

void Host::querySessions(ensemble::SessionQuery query, std::function<void(ensemble::ServerSessions)> done) {
    impl_->request([impl = impl_.get(), query = std::move(query), done = std::move(done)] {
        ensemble::ServerSessions list = impl->run ? impl->run->listSessions(query) : ensemble::ServerSessions();
        list.paused = impl->paused;
        if (query.requestsAfter) list.requests = impl->requests.value().read(*query.requestsAfter);
        if (impl->run && !impl->paused) impl->run->actOnSessions(query);
        done(std::move(list));
    });
}

void Host::status(std::function<void(std::optional<admin::NodeStatus>)> done) {
    impl_->request([impl = impl_.get(), done = std::move(done)] {
        if (impl->run && !impl->paused)
            done(impl->run->peek().status(admin::kUsualParts));
        else
            done(std::nullopt);
    });
}

HostView Host::view() const {
    const std::lock_guard lock(impl_->viewMutex);
    return impl_->view;
}

} // namespace zk::host
