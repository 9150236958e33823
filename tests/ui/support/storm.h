// Storm: creates and deletes znodes below one, in bulk, from a session and a thread of its own. It goes on as
// soon as the window's session has been told of all that was done before, so that what is counted has been
// handled, and nothing piles up behind a slow machine.
#pragma once

#include "net/dialer.h"
#include "ui/bridge/session.h"

#include <chrono>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <random>
#include <string>
#include <thread>
#include <vector>

namespace viv::test {

class Storm {
  public:
    // `parent` exists. One event is one znode that came or went. `atMost`: in a second; 0: as many as go.
    Storm(Session& window, const zk::client::Options& options, const std::string& parent, int atMost = 0)
        : atMost_(atMost) {
        window.use([heard = heard_, parent](zk::client::Client& client) {
            client.addWatch(
                parent, zk::jute::AddWatchMode::Persistent,
                [heard](const zk::client::WatchEvent&) { heard->takeOne(); },
                [heard](const auto& left) {
                    heard->note([&](Heard& now) { (left ? now.watched : now.over) = true; });
                });
        });
        thread_ = std::thread([this, options, parent] { blow(options, parent); });
    }
    ~Storm() { end(); }
    void end() {
        heard_->note([](Heard& now) { now.over = true; });
        if (thread_.joinable()) thread_.join();
    }
    // That the window's session has been told of.
    std::int64_t events() const {
        const std::lock_guard lock(heard_->mutex);
        return heard_->events;
    }

  private:
    static constexpr int kTogether = 1000, kNames = 3000;

    // What the window's session has heard, told on its thread to the storm's.
    struct Heard {
        std::mutex mutex;
        std::condition_variable changed;
        std::int64_t events = 0;
        bool watched = false, over = false;

        template <class Change>
        void note(Change change) {
            const std::lock_guard lock(mutex);
            change(*this);
            changed.notify_all();
        }
        void takeOne() {
            const std::lock_guard lock(mutex);
            if (++events % kTogether == 0) changed.notify_all();
        }
        // Until then at least, and until it has heard of so many. False: it is over.
        bool waitFor(std::int64_t wanted, std::chrono::steady_clock::time_point then) {
            std::unique_lock lock(mutex);
            changed.wait_until(lock, then, [&] { return over; });
            changed.wait(lock, [&] { return over || (watched && events >= wanted); });
            return !over;
        }
    };

    void blow(const zk::client::Options& options, const std::string& parent) {
        zk::net::BlockingSession session(options);
        std::mt19937 chance(5);
        std::vector<bool> there(kNames, false);
        const auto start = std::chrono::steady_clock::now();
        const auto each = std::chrono::microseconds(atMost_ == 0 ? 0 : 1'000'000LL * kTogether / atMost_);
        for (std::int64_t turn = 0; heard_->waitFor(turn * kTogether, start + turn * each); ++turn) {
            std::vector<zk::client::Op> ops;
            while (ops.size() < kTogether) {
                const std::size_t which = chance() % there.size();
                const std::string path = parent + "/n" + std::to_string(which);
                if (there[which])
                    ops.push_back(zk::client::DeleteOp{path, -1});
                else
                    ops.push_back(zk::client::CreateOp{
                        path, "", zk::jute::openAcl(), zk::jute::CreateMode::Persistent, {}});
                there[which] = !there[which];
            }
            const auto done = session.ask<std::vector<zk::client::OpOutcome>>(
                [&](auto& client, auto answer) { client.multi(ops, answer); }, std::chrono::seconds(10));
            if (!done) return;
        }
    }

    const int atMost_;
    std::shared_ptr<Heard> heard_ = std::make_shared<Heard>();
    std::thread thread_;
};

} // namespace viv::test
