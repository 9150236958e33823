// What an ensemble promises, whatever goes wrong, and a checker for each promise. A checker watches a run
// from outside, as the servers' events, disks and trees tell it and as clients see it, and says what is
// wrong, a sentence a violation. sim/planted_test.cpp shows each of them catching a bug that is put in
// on purpose, and fails for a promise that no such bug breaks.
#pragma once

#include "sim/client_observer.h"
#include "sim/history_recorder.h"
#include "sim/world.h"

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::sim {

using Violations = std::vector<std::string>;

class Checker : public ClientObserver {
  public:
    virtual void event(const trace::Event& /*event*/, const World& /*world*/) {}
    // A server hands a transaction to its disk. A commit may come before this: a quorum of others was
    // quicker.
    virtual void appended(Sid /*server*/, Zxid /*zxid*/, const std::string& /*txn*/) {}
    // A server has done all that it had to do now.
    virtual void turned(Sid /*server*/, const server::Node& /*node*/) {}
    // All has calmed down: every server serves, and every client's session has expired.
    virtual void calm(const World& /*world*/) {}

    const Violations& violations() const { return violations_; }

  protected:
    void wrong(std::string what); // only the first ones are kept: the others follow from them

  private:
    Violations violations_;
};

struct Promise {
    std::string_view name;
    std::unique_ptr<Checker> (*checker)();
};
std::span<const Promise> promises();

// All of them over one run.
class Checkers : public ClientObserver {
  public:
    // Listens to what the servers append and do. Their events are handed to event().
    explicit Checkers(World& world);

    // Starts recording a history, so that violations() also checks sim/guarantees.h. Call it before any
    // server starts.
    RunHistory& recordHistory();

    void event(const trace::Event& event);
    void calm();
    // Each begins with the name of the promise that is broken.
    Violations violations() const;

    void connected(int client, SessionId session) override;
    void answered(int client, const Request& request, const Response& answer) override;
    void notified(int client, const std::string& path) override;
    void puzzled(int client, const std::string& by) override;

  private:
    World& world_;
    std::unique_ptr<HistoryRecorder> recorder_;
    std::vector<std::unique_ptr<Checker>> checkers_; // of promises(), in that order
};

// Each made in the file that is named for what it watches.
std::unique_ptr<Checker> oneLeaderAnEpoch();
std::unique_ptr<Checker> aLeaderHasAQuorum();
std::unique_ptr<Checker> everyCommitHasAQuorum();
std::unique_ptr<Checker> allCommitTheSame();
std::unique_ptr<Checker> equalZxidsEqualTrees();
std::unique_ptr<Checker> nothingAcknowledgedIsLost();
std::unique_ptr<Checker> ephemeralsLiveAsLongAsTheirSession();
std::unique_ptr<Checker> aSessionIsServedInOrder();
std::unique_ptr<Checker> readsNeverGoBack();
std::unique_ptr<Checker> aWatchComesBeforeTheReply();
std::unique_ptr<Checker> nothingIsRefusedWithoutReason();
std::unique_ptr<Checker> queuesStayWithinTheirLimits();

} // namespace zk::sim
