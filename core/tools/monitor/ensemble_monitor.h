// EnsembleMonitor does the work of one health::Monitor. It polls the addresses that the Roster chooses, feeds
// the Tracker and publishes its reports. Use it on the loop's thread.
#pragma once

#include "monitor/broadcast.h"
#include "monitor/own_session.h"
#include "monitor/poller.h"

namespace zk::monitor {

inline constexpr std::size_t kMaxCommands = 64;      // Limits the commands in progress at once.
inline constexpr std::size_t kMaxIncludedPaths = 64; // Limits the znodes that are added to the survey.

class EnsembleMonitor {
  public:
    // `closing` must outlive the monitor. No callback may destroy it.
    EnsembleMonitor(net::Loop& loop, net::Tunnels tunnels, ClosingSessions& closing,
                    health::MonitorOptions options, health::MonitorService::OnReport onReport);

    // See health::Monitor.
    void configure(health::MonitorOptions options);
    void includeInSurvey(const std::vector<std::string>& paths);
    void addOwnSession(SessionId id) { tracker_->setMonitorSession(id); }
    void send(health::Command command, const std::optional<client::Address>& member,
              const std::function<void(health::Reply)>& each, const std::function<void()>& done);

  private:
    // An address that is polled, either as a member or as a probe.
    struct Target {
        client::Address address;
        std::unique_ptr<Poller> poller;
        bool isMember = false;
        bool polled = false;
        int awaitedPolls = 0;          // The polls until its rates exclude the opening of its session.
        std::optional<double> packets; // Its count of received packets, which a restart resets.
        std::optional<Zxid> zxid, zxidBeforeSession; // From its latest poll, and the last before its session.
        std::optional<health::State> state; // This is the state in the last sample sent to the tracker.
    };

    bool isPolling() const { return options_.interval > Duration::zero(); }
    bool followsPods() const { return access_->isTarget() && access_->route() && !options_.membership; }
    void beginDiscovery();
    void listPods();
    bool hasFailedPod() const;
    void updateRoster();
    void describePods(health::Report& report) const;
    void applyPlan();
    void updateAccess(std::optional<std::uint16_t> adminPort);
    bool mayBeShared(const client::Address& address) const;
    void updateTargets();
    void updateSession();
    void closeSessions();
    void openMemberSessions();
    void takeTiming(const health::Timing& timing);
    void tick();
    void sendSyncs();
    void leaveSilentServer();
    void poll(Target& target);
    void polled(const client::Address& address, bool full, health::Sample sample, const std::string& ip);
    void completeFromSession(Target& member, health::Sample& sample);
    std::size_t ownConnectionsTo(const client::Address& member, Instant time) const;
    bool awaitsMember() const;
    bool isLoginRejected() const;
    Sentence loginProblem() const;
    void survey();
    void takeSurvey(std::vector<health::ZnodeSize> znodes);
    void configurationKnown();
    void endDiscoveryIfComplete();
    void endDiscovery();
    void reportBy(Instant when);
    void publish();
    void addUntimedMembers(health::Report& report) const;
    void addUntimedWrites(health::Report& report) const;
    void describeSurvey(health::Report& report) const;
    void addGaps(health::Report& report) const;

    net::Loop& loop_;
    const net::Tunnels tunnels_;
    ClosingSessions& closing_;
    const health::MonitorService::OnReport onReport_;
    health::MonitorOptions options_;
    std::shared_ptr<Access> access_;
    health::Roster roster_;
    health::Roster::Plan plan_;
    std::unique_ptr<health::Tracker> tracker_;
    std::map<std::string, Target> targets_; // The key is the address.
    std::unique_ptr<OwnSession> session_;
    std::map<std::string, OwnSession> memberSessions_; // The key is the address.
    std::vector<health::Member> reported_;             // The members in the latest report.
    std::vector<std::string> included_;

    std::map<std::uint64_t, std::unique_ptr<Broadcast>> broadcasts_;
    std::uint64_t lastBroadcast_ = 0;
    std::vector<std::function<void()>> afterDiscovery_;

    // The first discovery ends when the configuration is known and all addresses were polled, or at a
    // deadline.
    bool configurationKnown_ = false, discovered_ = false, polledSinceDiscovery_ = false;
    bool surveyed_ = false;
    bool podsListed_ = false; // True once the first listing of a target has succeeded or failed.
    Sentence podsProblem_;    // Explains why the latest listing failed.
    bool roundOpen_ = false;  // True from a tick until the next report.
    std::uint64_t ticks_ = 0, nextMoveTick_ = 0;
    Instant nextTick_{}, reportAt_ = kNever, firstReportAt_{}, discoveryEndsAt_{};
    net::Timer tick_, exercise_, report_, discovery_, listing_;
};

} // namespace zk::monitor
