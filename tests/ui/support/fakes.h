// Fakes for the window's tests: a ZooKeeper in memory with versions and one-shot watches, a Dialer whose
// clients work on it on a thread of their own, as the real one does, and a Stage with an ensemble that
// changes state when it is told to.
#pragma once

#include "ensemble/observers.h"

#include <condition_variable>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <thread>

namespace viv::test {

// One thread that does what it is given, in order.
class Worker {
  public:
    Worker();
    ~Worker();
    void post(std::function<void()> work);

  private:
    std::mutex mutex_;
    std::condition_variable there_;
    std::deque<std::function<void()>> queue_;
    bool ends_ = false;
    std::thread thread_;
};

// The znodes that all fake clients share. Only the dialer's thread touches it; tests go through
// FakeDialer::inZooKeeper.
class FakeZooKeeper {
  public:
    struct Node {
        zk::Buffer data;
        std::vector<zk::jute::Acl> acl = zk::jute::openAcl();
        zk::jute::Stat stat;
        std::set<std::string> children;
        std::int64_t sequence = 0;
    };
    using Code = zk::jute::ErrorCode;

    FakeZooKeeper();
    Code create(std::string& path, zk::Buffer data, zk::jute::CreateMode mode, std::int64_t session,
                zk::jute::Stat* stat);
    Code remove(const std::string& path, std::int32_t version);
    Code set(const std::string& path, zk::Buffer data, std::int32_t version, zk::jute::Stat* stat);
    Node* find(const std::string& path);
    void watchData(const std::string& path, zk::client::Watcher watcher);
    void watchChildren(const std::string& path, zk::client::Watcher watcher);
    void watchAlways(const std::string& path, zk::client::Watcher watcher);
    void forgetWatches(const std::string& path);
    zk::Zxid zxid() const { return zxid_; }
    std::size_t watches() const { return dataWatches_.size() + childWatches_.size() + lasting_.size(); }
    bool isWatchedAlways(const std::string& path) const { return lasting_.contains(path); }

    std::set<std::string> forbidden; // listing these is NoAuth
    std::string password;            // who shows it may list them
    bool hasPersistentWatches = true;
    int listings = 0, detailsAsked = 0, valuesRead = 0;
    int setsSeen = 0;
    std::int32_t lastSetVersion = -2;
    // Called before a znode is deleted by a client; another answer than Ok is the client's.
    std::function<Code(const std::string& path)> removing;

  private:
    using Watches = std::multimap<std::string, zk::client::Watcher>;
    void fire(Watches& watches, zk::jute::EventType type, const std::string& path);
    void fireLasting(zk::jute::EventType type, const std::string& path);

    std::map<std::string, Node> nodes_;
    Watches dataWatches_, childWatches_, lasting_;
    zk::Zxid zxid_{1, 0};
};

class FakeDialer : public zk::ensemble::Dialer {
  public:
    FakeDialer();
    ~FakeDialer() override;
    std::shared_ptr<Connection> dial(zk::client::Options options,
                                     std::function<void(const zk::client::Status&)> onStatus) override;
    // Runs it where the clients run and waits for it: the second client of a test.
    void inZooKeeper(const std::function<void(FakeZooKeeper&)>& work);
    // All sessions expire, and these were their ephemerals.
    void expireAll(std::vector<std::string> lost = {});
    // All lose their server, or have it again.
    void loseAll(const std::string& why, std::chrono::seconds ago = std::chrono::seconds(12));
    void findAll();

  private:
    struct Live;
    std::shared_ptr<Live> live_;
};

class FakeEnsemble : public zk::ensemble::Ensemble {
  public:
    explicit FakeEnsemble(int servers);
    ~FakeEnsemble() override;
    zk::ensemble::EnsembleView view() const override;
    void act(zk::ensemble::Verb verb, zk::Sid sid, std::function<void(zk::Sentence)> done) override;
    void actOnAll(zk::ensemble::Verb verb, std::function<void(zk::Sentence)> done) override;
    void actOnLink(zk::ensemble::LinkVerb verb, zk::Sid from, zk::Sid to,
                   std::function<void(zk::Sentence)> done) override;
    void status(zk::Sid sid, std::function<void(std::optional<zk::admin::NodeStatus>)> done) override;
    zk::ensemble::Subscription subscribe(zk::ensemble::Observer& observer) override {
        return observers_.subscribe(observer);
    }
    zk::ensemble::Subscription listenToTransactions(zk::ensemble::Observer& observer) override {
        return observers_.listenToTransactions(observer);
    }

    // From any thread: a server tells something.
    void tell(zk::Sid server, zk::trace::What what);
    void setState(zk::Sid sid, zk::trace::ServerState state, std::int64_t epoch = 1);
    void commit(std::uint32_t count); // on every server that serves
    // All of them lead or follow from now on, and nobody tells.
    void serveUntold();
    // Why a server does not start from now on; empty: it does.
    void hinder(zk::Sid sid, const std::string& problem);

  private:
    void addLocked(bool observer);
    void changeLocked(zk::ensemble::Verb verb, std::int64_t operand);
    void nameServersLocked();
    void reshape(std::function<void()> change, std::function<void(zk::Sentence)> done);
    void electLocked(std::map<zk::Sid, zk::trace::What>& changed);

    mutable std::mutex mutex_;
    zk::ensemble::Observers observers_;
    zk::ensemble::EnsembleView view_;
    std::int64_t epoch_ = 0;
    std::uint32_t counter_ = 0;
    std::map<zk::Sid, std::string> hindrances_;
    Worker worker_;
};

class FakeStage : public zk::ensemble::Stage {
  public:
    // The servers of its ensembles are reached by this one.
    explicit FakeStage(FakeDialer& dialer) : dialer_(dialer) {}
    void openLab(zk::ensemble::LabOptions options, std::function<void(zk::Result<Opened>)> done) override;
    void keepLabsIn(std::string) override {}
    void listLabs(std::function<void(zk::Result<std::vector<zk::ensemble::SavedLab>>)> done) override {
        done(labs);
    }
    void readLab(std::string, std::function<void(zk::Result<zk::ensemble::LabContents>)> done) override {
        done(zk::ensemble::LabContents());
    }
    void findClientPorts(std::uint16_t from, int, std::function<void(std::uint16_t)> done) override {
        done(from);
    }
    void createLab(zk::ensemble::LabOptions, Done done) override { done(zk::Sentence::data(refuse)); }
    void renameLab(std::string, std::string, Done done) override { done(zk::Sentence::data(refuse)); }
    void cloneLab(std::string, zk::ensemble::LabOptions, Done done) override {
        done(zk::Sentence::data(refuse));
    }
    void wipeLab(std::string, Done done) override { done(zk::Sentence::data(refuse)); }
    void deleteLab(std::string, Done done) override { done(zk::Sentence::data(refuse)); }
    std::vector<zk::ensemble::SavedLab> labs;
    std::weak_ptr<FakeEnsemble> last;
    std::string refuse; // not empty: the sentence that opening fails with
    bool attached = false;
    int servers = 0; // of a lab that was there before; 0: it is made as it is asked for

  private:
    FakeDialer& dialer_;
};

} // namespace viv::test
