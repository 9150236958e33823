// What the tests of net share: a directory of their own, waiting with a deadline, a record of what servers
// told.
#pragma once

#include "host/host.h"
#include "net/dialer.h"
#include "net/sockets.h"

#include <gtest/gtest.h>

#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <functional>
#include <future>
#include <mutex>
#include <random>
#include <thread>

namespace zk::host {

using namespace net;

using namespace std::chrono_literals;

// As long as a busy machine may take. What has come is not waited for any longer.
constexpr std::chrono::milliseconds kPatience = 60s;

// A directory that goes with the test.
class Directory {
  public:
    Directory() {
        const std::string start = (std::filesystem::temp_directory_path() / "vivarium-net-").generic_string();
        do
            path_ = start + std::to_string(std::random_device()() % 1'000'000);
        while (!std::filesystem::create_directory(path_));
        std::filesystem::permissions(path_, std::filesystem::perms::owner_all);
    }
    ~Directory() {
        std::error_code ignored;
        std::filesystem::remove_all(path_, ignored);
    }
    std::string operator/(const std::string& name) const { return path_ + "/" + name; }
    const std::string& path() const { return path_; }

  private:
    std::string path_;
};

// Looks again and again until it is so; false once the deadline has passed.
inline bool eventually(const std::function<bool()>& isSo, std::chrono::milliseconds patience = kPatience) {
    const auto until = std::chrono::steady_clock::now() + patience;
    while (!isSo()) {
        if (std::chrono::steady_clock::now() > until) return false;
        std::this_thread::sleep_for(1ms); // between two looks: the processor is for those that are waited for
    }
    return true;
}

// Returns the first of `inARow` consecutive free ports, and never the same one twice. Each process starts at
// another port. All are below 10000, because labs in other processes choose random ports from there on.
inline std::uint16_t freePort(int inARow = 1) {
    static auto next = static_cast<std::uint16_t>(4500 + ::getpid() * 37 % 5000);
    for (int found = 0; found < inARow; ++next)
        found = portIsFree("127.0.0.1", next) ? found + 1 : 0;
    return static_cast<std::uint16_t>(next - inARow);
}

// Calls an asynchronous request and waits for its outcome.
inline std::string outcome(const std::function<void(std::function<void(Sentence)>)>& request) {
    auto promise = std::make_shared<std::promise<std::string>>();
    auto future = promise->get_future();
    request([promise](const Sentence& problem) { promise->set_value(problem.english()); });
    if (future.wait_for(kPatience) != std::future_status::ready) return "no outcome in time";
    return future.get();
}

class Record : public trace::Sink {
  public:
    void event(const trace::Event& event) override {
        const std::lock_guard lock(mutex_);
        events_.push_back(event);
    }
    bool wantsTransactions() const override { return false; }
    bool has(const std::function<bool(const trace::Event&)>& matches) const {
        const std::lock_guard lock(mutex_);
        for (const trace::Event& event : events_)
            if (matches(event)) return true;
        return false;
    }
    // Waits for it: a server tells on its own thread, so what it does may be seen before what it says.
    template <class What>
    bool says(const std::string& part, std::chrono::milliseconds patience = kPatience) const {
        const auto fits = [&](const trace::Event& event) {
            return event.is<What>() && sentence(event).english().find(part) != std::string::npos;
        };
        return eventually([&] { return has(fits); }, patience);
    }
    // Has a server told that it is in this state?
    bool toldOf(trace::ServerState state) const {
        return has([state](const trace::Event& event) {
            const auto* const changed = event.as<trace::StateChanged>();
            return changed != nullptr && changed->state == state;
        });
    }
    std::string text() const {
        const std::lock_guard lock(mutex_);
        std::string all;
        for (const trace::Event& event : events_)
            all += std::to_string(event.server) + " " + sentence(event).english() + "\n";
        return all;
    }

  private:
    mutable std::mutex mutex_;
    std::vector<trace::Event> events_;
};

// A plain socket of the test's own, for what no good client says.
class Raw : StreamUser {
  public:
    explicit Raw(std::uint16_t port) {
        dial_ = std::make_unique<Dial>(loop_, "127.0.0.1", port, 5s,
                                       [this](Result<std::unique_ptr<Stream>> stream) {
                                           if (!stream) return;
                                           stream_ = std::move(*stream);
                                           stream_->start(*this, out_);
                                       });
        wait([this] { return stream_ != nullptr; });
    }
    void send(std::string_view bytes) {
        out_ += bytes;
        stream_->flush();
    }
    // Until the server has closed it.
    std::string readAll() {
        wait([this] { return lost_; });
        return in_;
    }
    bool closed() {
        return wait([this] { return lost_; });
    }
    // Until what has come in is so; false where the server closes it before, or the patience ends.
    bool waitFor(const std::function<bool(const std::string&)>& isSo) {
        wait([&] { return lost_ || isSo(in_); });
        return isSo(in_);
    }
    const std::string& in() const { return in_; }
    // Sends what is left to send without reading, until told to read on.
    bool sendDeaf(std::string_view bytes) {
        stream_->pause();
        send(bytes);
        return wait([this] { return lost_ || out_.empty(); }) && !lost_;
    }
    void readOn() { stream_->resume(); }

  private:
    bool wait(const std::function<bool()>& done) {
        const auto until = Instant(std::chrono::steady_clock::now().time_since_epoch()) + kPatience;
        while (!done()) {
            if (Instant(std::chrono::steady_clock::now().time_since_epoch()) > until) return false;
            loop_.turn(until);
        }
        return true;
    }
    void received(std::string_view bytes) override { in_ += bytes; }
    void lost(const Sentence&) override { lost_ = true; }

    Loop loop_;
    std::unique_ptr<Dial> dial_;
    std::unique_ptr<Stream> stream_;
    std::string in_, out_;
    bool lost_ = false;
};

inline client::Options optionsFor(std::vector<std::uint16_t> ports) {
    client::Options options;
    for (const std::uint16_t port : ports)
        options.connect.servers.push_back({"127.0.0.1", port});
    options.sessionTimeout = 10s;
    return options;
}

inline Result<client::Created> create(BlockingSession& session, const std::string& path,
                                      const std::string& data,
                                      jute::CreateMode mode = jute::CreateMode::Persistent) {
    return session.ask<client::Created>(
        [&](client::Client& client, client::Callback<client::Created> done) {
            client.create(path, data, jute::openAcl(), mode, std::move(done));
        },
        kPatience);
}

inline Result<client::Data> get(BlockingSession& session, const std::string& path) {
    return session.ask<client::Data>(
        [&](client::Client& client, client::Callback<client::Data> done) {
            client.getData(path, {}, std::move(done));
        },
        kPatience);
}

} // namespace zk::host
