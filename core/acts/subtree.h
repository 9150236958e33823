// Subtree: what a bulk act is about: some znodes and everything below them, or znodes that are known by what
// they were. Counted first, then worked through with many requests under way, and stopped at a word. What
// fails does not stop the rest; it is reported. After a lost connection, the requests that were in
// flight are repeated, in order, once the session has reconnected.
//
// All of it on the client's thread.
#pragma once

#include "acts/failure.h"
#include "acts/image.h"
#include "acts/walk.h"

#include <map>
#include <unordered_set>

namespace zk::acts {

class Subtree : public std::enable_shared_from_this<Subtree> {
  public:
    enum class Stage { Counting, Counted, Working, Finished, Cancelled, Failed, TooMany };
    // Why a znode will not become again what it was, or what stands already where one is to be written.
    enum class Obstacle : std::uint8_t {
        None,
        ThereAgain,
        Changed,
        Gone,
        OfAnotherSession,
        Itself, // what is to be written was read from this very znode
        Same,
        OtherValue,
        OtherAcl,
        OtherValueAndAcl,
        Unreadable,
    };
    // It can be written over, by who has seen that it differs.
    static constexpr bool differs(Obstacle obstacle) {
        return obstacle >= Obstacle::OtherValue && obstacle <= Obstacle::OtherValueAndAcl;
    }

    // A znode as the count has met it.
    struct Found {
        std::string path;
        std::int32_t version = -1; // -1: not known
        std::int32_t aversion = -1;
        std::int32_t bytes = 0;
        Zxid czxid{};             // which znode of this path it is
        std::int64_t session = 0; // whose ephemeral it is; 0: it is none
        bool isProtected = false; // its children may not be listed: whether there are any is not known
        Obstacle obstacle = Obstacle::None;
        // How often the connection was lost while this znode was being worked on. If it is above 0, an
        // earlier attempt may have succeeded.
        std::uint8_t losses = 0;
    };
    // What the count says: the first ones in full, of all of them how many.
    struct Survey {
        std::size_t znodes = 0, ephemerals = 0, protectedOnes = 0, obstacles = 0;
        std::size_t ofOtherSessions = 0; // of the ephemerals
        std::size_t differing = 0;       // of the obstacles
        std::int64_t bytes = 0;          // of the values
        std::int64_t pathBytes = 0;
        std::vector<Found> first; // at most kFirst, parents before children
        std::vector<Found> firstDiffering;
        std::vector<Found> firstUnobstructed; // The first ones without an obstacle.
    };
    // How far it has got. A copy may go to other threads.
    struct Report {
        Stage stage = Stage::Counting;
        Survey survey;
        std::size_t done = 0;           // the act succeeded, or there was nothing left to do
        std::size_t failed = 0;         // with an error of their own
        std::size_t kept = 0;           // untouched because something below them stayed
        bool waiting = false;           // for a connection
        std::vector<Failure> failures;  // the first of them
        std::optional<Failure> problem; // after Failed: why the count was not possible
    };
    // What is done to each of them; `at`: its place in the order of the count.
    struct Act {
        Deed deed = Deed::Delete; // for the sentence of a failure
        bool childrenFirst = false;
        std::function<void(client::Client&, const Found&, std::size_t at, client::Callback<void>)> run;
    };
    // Znodes that are known by what they were or are to be, and what their paths say now.
    struct Known {
        std::shared_ptr<const Images> images;
        std::function<Obstacle(const Image& was, const std::optional<jute::Stat>& now)> judge;
        // Where a stat does not say enough, instead of it: what exists is read whole. The count keeps the
        // versions that it has met.
        std::function<Obstacle(const Image& wanted, const Image& there)> compare = {};
    };
    // Told of each znode that has been listed.
    using Seen = std::function<void(const std::string& path, const jute::Stat& stat)>;

    static constexpr std::size_t kFirst = 200, kFailuresKept = 1000, kFoundAtMost = 4'000'000;
    static constexpr std::size_t kUnderWay = 128; // requests, of which each may carry a value

    static constexpr int kRetries = 5; // For one znode, after lost connections.

    // `session`: ours.
    Subtree(std::int64_t session, Stopped stopped) : session_(session), stopped_(std::move(stopped)) {}

    // Both begin to count; one of them is called, once. No root stands below another one.
    void count(client::Client& client, const std::vector<std::string>& roots, std::size_t atMost, Seen seen);
    void count(client::Client& client, Known known);
    // Precondition: Counted.
    void perform(client::Client& client, Act act);
    // Has to be called once it is to stop: where it waits for a connection, nothing else would ask.
    void stop(client::Client& client) { work(client); }

    const Report& report() const { return report_; }

  private:
    void listed(const std::string& path, Result<client::Children>& children, std::size_t atMost,
                const Seen& seen);
    void look(client::Client& client);
    void lookAt(client::Client& client, std::size_t at);
    void compareAt(client::Client& client, std::size_t at);
    void took(const Found& one);
    void fail(Deed deed, const std::string& path, const Error& error);
    void work(client::Client& client);
    void attempt(client::Client& client, std::size_t turn);
    // Returns true if the znode has been queued for another attempt.
    bool queueRetry(std::size_t turn, const Error& error);
    // Returns true if the count should repeat its request for this znode.
    bool countsAgain(std::size_t at, const Error& error);
    std::size_t placeOf(std::size_t turn) const {
        return act_.childrenFirst ? found_.size() - 1 - turn : turn;
    }
    void worked(const Found& one, const Result<void>& result);
    bool isOver() const { return sessionOver_ || isStopped(stopped_); }

    const std::int64_t session_;
    const Stopped stopped_;
    Report report_;
    std::vector<Found> found_; // parents before children
    Window window_{kUnderWay};
    bool sessionOver_ = false;
    std::size_t next_ =
        0; // counting what is known: the next to ask for; working: the next in the act's order
    std::map<std::size_t, Error> retries_; // By turn, with the error of the last attempt.
    std::size_t inFlight_ = 0;
    bool retrying_ = false;
    Known known_;
    Act act_;
    std::unordered_set<std::string> above_; // ancestors of what has failed
    client::Subscription connection_;
};

// Without those that lie below another one of them; sorted, each once.
std::vector<std::string> withoutThoseBelowOthers(std::vector<std::string> paths);

} // namespace zk::acts
