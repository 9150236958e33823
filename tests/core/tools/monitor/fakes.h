// The fake servers and the fake tunnel that the tests of the monitor share.
#pragma once

#include "monitor/exchange.h"
#include "net/loop_thread.h"
#include "tests/core/runtime/host/hosts.h"

#include <algorithm>
#include <atomic>
#include <list>

namespace zk::monitor {

// Responds to the first bytes of each connection and closes it. It refuses sessions.
class FakeServer {
  public:
    // Returns the response, or nothing to stay silent.
    using Respond = std::function<std::optional<std::string>(const std::string& request)>;

    // `handshake` maps requests to fixed responses. The connection stays open after those responses.
    explicit FakeServer(Respond respond, std::map<std::string, std::string> handshake = {})
        : respond_(std::move(respond)), handshake_(std::move(handshake)) {
        std::promise<std::uint16_t> opened;
        thread_.post([&] {
            listener_ = *net::Listener::open(thread_.loop(), "127.0.0.1", 0, 64, Sentence::data("fake port"));
            listener_->accept([this](auto stream) { connections_.emplace_back(*this, std::move(stream)); },
                              [](const Sentence&) {});
            opened.set_value(listener_->port());
        });
        address = {"127.0.0.1", opened.get_future().get()};
    }
    ~FakeServer() {
        thread_.post([this] {
            connections_.clear();
            listener_.reset();
        });
        thread_.finish();
    }
    // Returns how often each request has arrived.
    std::map<std::string, std::uint64_t> requests() const {
        const std::lock_guard lock(mutex_);
        return requests_;
    }

    client::Address address;

  private:
    struct Connection : net::StreamUser {
        Connection(FakeServer& of, std::unique_ptr<net::Stream> open) : server(of), stream(std::move(open)) {
            stream->start(*this, out);
        }
        void received(std::string_view bytes) override {
            if (bytes.starts_with('\0')) return stream->close();
            {
                const std::lock_guard lock(server.mutex_);
                ++server.requests_[std::string(bytes)];
            }
            if (const auto known = server.handshake_.find(std::string(bytes));
                known != server.handshake_.end()) {
                out += known->second;
                return stream->flush();
            }
            const auto response = server.respond_(std::string(bytes));
            if (!response) return;
            out = *response;
            stream->closeWhenWritten(host::kPatience);
        }
        void lost(const Sentence&) override {}

        FakeServer& server;
        std::string out;
        std::unique_ptr<net::Stream> stream;
    };

    const Respond respond_;
    const std::map<std::string, std::string> handshake_;
    mutable std::mutex mutex_;
    std::map<std::string, std::uint64_t> requests_;
    net::LoopThread thread_;
    std::unique_ptr<net::Listener> listener_;
    std::list<Connection> connections_;
};

// Returns an AdminServer that reports this version, and sends `other` in response to every other command.
inline FakeServer::Respond adminServerOf(const std::string& version, std::string other) {
    return [version, text = std::move(other)](const std::string& request) {
        if (!request.starts_with("GET /commands/srvr ")) return text;
        return "HTTP/1.1 200 OK\r\n\r\n{\"version\": \"" + version + "\"}";
    };
}

inline std::optional<std::string> staySilent(const std::string&) {
    return std::nullopt;
}

// Forwards to the servers' own addresses, after asking for a password as ssh does.
class FakeTunnel : public net::Route {
  public:
    FakeTunnel(const TunnelOptions& options, std::vector<client::Address> servers, std::atomic<int>& running)
        : servers_(std::move(servers)), running_(running) {
        ++running_;
        TunnelQuestion question;
        question.prompt = "jo@jump's password: ";
        question.account = "jo@jump";
        options.ask(question,
                    [this](const std::optional<std::string>& answer) { open_ = answer == "secret"; });
    }
    ~FakeTunnel() override { --running_; }
    void find(const client::Address& server, Found found) override {
        EXPECT_NE(std::ranges::find(servers_, server), servers_.end()) << client::toString(server);
        if (open_) found(client::Address{"127.0.0.1", server.port});
    }
    Sentence trouble(const client::Address&) override { return {}; }

  private:
    const std::vector<client::Address> servers_;
    std::atomic<int>& running_;
    bool open_ = false;
};

} // namespace zk::monitor
