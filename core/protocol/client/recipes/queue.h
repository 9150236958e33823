// Queue: entries that any number of producers put and any number of consumers take, by priority, and in the
// order of their coming within one. Entries are znodes entry-<priority>-<number>, as kazoo's Queue has them,
// so both may use one path.
#pragma once

#include "client/recipes/common.h"

#include <deque>

namespace zk::client::recipes {

inline constexpr int kUsualPriority = 100, kLastPriority = 999; // 0 comes first

// What a consumer has taken.
struct Taken {
    std::string name, data;
    // False: the connection was lost while the entry was being removed, and it is gone. Either this consumer
    // has it alone or another has it too; of two who have it, only one is told that it is certain.
    bool certain = true;
};

class Queue {
  public:
    Queue(Client& client, std::string path);

    // Gives the entry's name. Errors: ConnectionLoss where nobody knows whether it was put: putting it again
    // may put it twice. errc::invalid_argument for a priority beyond 0 to 999.
    void put(std::string data, Callback<std::string> done) {
        put(std::move(data), kUsualPriority, std::move(done));
    }
    void put(std::string data, int priority, Callback<std::string> done);
    // Takes the first entry, and waits for one where there is none; waiting takes are served in order.
    // Errors: the operations' own, or the session is over.
    // Returns a number that identifies the take in the next two functions, which ignore a completed take.
    using TakeNumber = std::uint64_t;
    TakeNumber take(Callback<Taken> done);
    // Ends the take with errc::operation_canceled as soon as the queue is empty. It may still get an entry.
    void stopWaiting(TakeNumber number);
    // Drops the take without calling it back. If an entry is being deleted for it, the next take receives it.
    void cancel(TakeNumber number);
    // How many entries there are.
    void size(Callback<std::size_t> done);

  private:
    struct Take {
        TakeNumber number = 0;
        Callback<Taken> done;
        bool waits = true; // False after stopWaiting().
    };

    void list();
    void reportEmpty();
    void checkEntries();
    void takeFirst();
    void dropFirst();
    void skipFirst();
    void remove(Taken taken);
    void doubt(Taken taken);
    void give(Taken taken);
    void fail(const Error& error);

    Client& client_;
    const std::string path_;
    std::deque<Take> takes_;
    TakeNumber lastTake_ = 0;
    std::vector<std::string> entries_; // The rest of the last list, as a heap with the first entry on top.
    jute::Stat listedStat_;            // The queue's stat at the time of that list.
    std::optional<Taken> unclaimed_; // An entry that was deleted for a cancelled take.
    bool busy_ = false;     // with the first of them
    bool watching_ = false; // a watch of the entries has not fired yet
    bool empty_ = false;    // there was none to take
    Life life_;
    Subscription subscription_;
};

} // namespace zk::client::recipes
