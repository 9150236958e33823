// JoinedClients tracks the connections of a control port whose processes depend on the lab, such as a second
// `viv ensemble run`. Use it on the control port's thread.
//
// A connection joins only between open() and close(). At other times its request waits, so it either joins a
// lab that has started, or sees the lab's process exit.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace zk::control {

class JoinedClients {
  public:
    // Calls `joined` when the connection has joined, which may be at once.
    void request(std::uint64_t connection, std::function<void()> joined) {
        waiting_[connection] = std::move(joined);
        admitWaiting();
    }
    void remove(std::uint64_t connection) {
        waiting_.erase(connection);
        joined_.erase(connection);
    }
    bool empty() const { return joined_.empty(); }

    // Has no effect after close().
    void open() {
        if (state_ == State::Starting) state_ = State::Open;
        admitWaiting();
    }
    void close() { state_ = State::Closed; }

  private:
    enum class State { Starting, Open, Closed };

    void admitWaiting() {
        if (state_ != State::Open) return;
        for (const auto& [connection, joined] : std::exchange(waiting_, {})) {
            joined_.insert(connection);
            joined();
        }
    }

    State state_ = State::Starting;
    std::map<std::uint64_t, std::function<void()>> waiting_;
    std::set<std::uint64_t> joined_;
};

} // namespace zk::control
