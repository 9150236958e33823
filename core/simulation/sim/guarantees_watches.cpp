// Checks watch events. Between two responses, a client must receive exactly the events that the transactions
// between their zxids trigger, in the order of those transactions.
#include "sim/guarantees.h"

#include <algorithm>

namespace zk::sim {

namespace {

using jute::EventType;

struct WatchViolations {
    Violations data, childOrRecursive, existence, order;
};

// Replays one session.
class WatchReplay {
  public:
    WatchReplay(const RunHistory& history, WatchViolations& found) : history_(history), found_(found) {}

    void replay(const ClientConnection& connection) {
        for (const Call& call : connection.calls) {
            if (!call.isAnswered()) break;

            if (call.op == jute::OpCode::SetWatches2)
                expectAfterReconnect(call.reply.zxid);
            else if (watches_ != ClientWatches())
                expectUpTo(call.reply.zxid);
            compare(connection, call);

            position_ = call.reply.zxid;
            watches_.add(call);
        }

        for (const WatchEvent& event : connection.events)
            watches_.trigger(event);
    }

  private:
    struct Expected {
        WatchEvent event;
        Zxid zxid;
        bool recursive = false;
    };

    void expectUpTo(Zxid last) {
        const auto& txns = history_.txns;
        for (auto txn = txns.upper_bound(position_); txn != txns.end() && txn->first <= last; ++txn)
            for (const WatchEvent& change : txn->second.changes) {
                const bool recursive = watches_.coversRecursively(change);
                if (watches_.trigger(change) || recursive)
                    expected_.push_back({change, txn->first, recursive});
            }
    }

    // Apache compares restored watches only with the current tree. So these events have no order, an
    // existence watch misses a znode that was created and deleted again, and a recursive watch misses every
    // change.
    void expectAfterReconnect(Zxid zxid) {
        const auto expectChanges = [&](const std::set<std::string>& paths, Zxid ZnodeState::* changed,
                                       EventType type) {
            for (const std::string& path : paths) {
                const ZnodeState& state = history_.stateAt(path, zxid);
                if (!state.exists || state.*changed > position_)
                    expected_.push_back({{state.exists ? type : EventType::Deleted, path}, zxid});
            }
        };
        expectChanges(watches_.data, &ZnodeState::mzxid, EventType::DataChanged);
        expectChanges(watches_.child, &ZnodeState::pzxid, EventType::ChildrenChanged);
        for (const std::string& path : watches_.exist)
            if (history_.stateAt(path, zxid).exists) expected_.push_back({{EventType::Created, path}, zxid});

        for (const Expected& expected : expected_)
            watches_.trigger(expected.event);
    }

    void compare(const ClientConnection& connection, const Call& call) {
        const auto message = [&](const char* problem, const WatchEvent& event) {
            return nameOf(connection) + problem + std::string(name(event.type)) + " event for " + event.path +
                   " before the response at " + inMs(call.answeredAt);
        };

        Zxid previous;
        for (const WatchEvent& event : call.events) {
            const auto match = std::ranges::find(expected_, event, &Expected::event);
            if (match == expected_.end()) {
                found_.order.push_back(message(" received an unexpected ", event));
                continue;
            }
            if (match->zxid < previous) found_.order.push_back(message(" received an out-of-order ", event));
            previous = match->zxid;
            expected_.erase(match);
        }

        for (const Expected& missing : std::exchange(expected_, {}))
            violationsFor(missing).push_back(message(" received no ", missing.event));
    }

    Violations& violationsFor(const Expected& missing) {
        if (missing.recursive || missing.event.type == EventType::ChildrenChanged)
            return found_.childOrRecursive;
        return missing.event.type == EventType::DataChanged ? found_.data : found_.existence;
    }

    const RunHistory& history_;
    WatchViolations& found_;
    ClientWatches watches_;
    Zxid position_; // The zxid of the last response.
    std::vector<Expected> expected_;
};

WatchViolations replayWatches(const RunHistory& history) {
    WatchViolations found;
    for (const auto& [session, connections] : history.sessions) {
        WatchReplay replay(history, found);
        for (const ClientConnection& connection : connections)
            replay.replay(connection);
    }
    return found;
}

} // namespace

Violations checkDataWatches(const RunHistory& history) {
    return replayWatches(history).data;
}

Violations checkChildAndRecursiveWatches(const RunHistory& history) {
    return replayWatches(history).childOrRecursive;
}

Violations checkExistenceWatches(const RunHistory& history) {
    return replayWatches(history).existence;
}

Violations checkEventOrder(const RunHistory& history) {
    return replayWatches(history).order;
}

} // namespace zk::sim
