// FakeMonitorService contacts no server. It records the options and commands of its monitors, and lets a test
// publish reports and replies. Use it on the GUI thread only.
#pragma once

#include "health/monitor.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QEvent>

#include <deque>

namespace viv::test {

class FakeMonitorService : public zk::health::MonitorService {
  public:
    // A command that was sent. Call `each` with every reply, and then `done`.
    struct Sent {
        zk::health::Command command;
        std::optional<zk::client::Address> member;
        std::function<void(zk::health::Reply)> each;
        std::function<void()> done;
    };
    // Everything that is known about one monitor. The record outlives its monitor.
    struct Record {
        zk::health::MonitorOptions options; // configure() replaces these options.
        int reconfigured = 0;
        std::vector<std::string> surveyed;
        std::vector<zk::SessionId> ownSessions;
        std::vector<Sent> sent;
        OnReport onReport; // Null once the monitor has been destroyed.

        // Publishes the report, and returns after the GUI thread has received it.
        void publish(zk::health::Report report) const {
            if (!report.sessions)
                report.sessions = std::make_shared<const std::vector<zk::health::SessionInfo>>();
            if (onReport) onReport(std::make_shared<const zk::health::Report>(std::move(report)));
            deliver();
        }
        // Completes the latest command with these replies, and returns after the GUI thread has received
        // them.
        void reply(const std::vector<zk::health::Reply>& replies) const {
            const Sent latest = sent.back();
            for (const zk::health::Reply& each : replies)
                latest.each(each);
            latest.done();
            deliver();
        }
    };

    std::unique_ptr<zk::health::Monitor> start(zk::health::MonitorOptions options,
                                               OnReport onReport) override {
        Record& record = started.emplace_back();
        record.options = std::move(options);
        record.onReport = std::move(onReport);
        return std::make_unique<Fake>(record);
    }

    // These functions refer to the monitor that was started last.
    Record& last() { return started.back(); }
    void publish(zk::health::Report report) { last().publish(std::move(report)); }
    void reply(const std::vector<zk::health::Reply>& replies) { last().reply(replies); }

    std::deque<Record> started;

  private:
    class Fake : public zk::health::Monitor {
      public:
        explicit Fake(Record& record) : record_(record) {}
        ~Fake() override { record_.onReport = nullptr; }

        void configure(zk::health::MonitorOptions options) override {
            record_.options = std::move(options);
            ++record_.reconfigured;
        }
        void includeInSurvey(std::vector<std::string> paths) override {
            record_.surveyed.insert(record_.surveyed.end(), paths.begin(), paths.end());
        }
        void addOwnSession(zk::SessionId id) override { record_.ownSessions.push_back(id); }
        void send(zk::health::Command command, std::optional<zk::client::Address> member,
                  std::function<void(zk::health::Reply)> each, std::function<void()> done) override {
            record_.sent.push_back({std::move(command), std::move(member), std::move(each), std::move(done)});
        }

      private:
        Record& record_;
    };

    static void deliver() {
        QCoreApplication::sendPostedEvents(QCoreApplication::instance(), QEvent::MetaCall);
    }
};

// Sets one metric of a member, or clears it.
inline void setMetric(zk::health::Member& member, zk::health::Metric metric, std::optional<double> value) {
    member.values[static_cast<std::size_t>(metric)] = value;
}

// Returns the report of a healthy ensemble at the current time. Its members are zk1.example.org:2181 to
// zk3.example.org:2181, and server 3 is the leader. It has no sessions.
inline zk::health::Report healthyThreeMembers() {
    using namespace zk::health;
    Report report;
    report.time = {QDateTime::currentMSecsSinceEpoch()};
    report.interval = std::chrono::seconds(5);
    report.rounds = kRoundsOfACheck;
    report.surveyed = true;
    report.sessions = std::make_shared<const std::vector<SessionInfo>>();
    report.quorum = {3, 3, true, 1, zk::Sentence::data("Quorum: 3 of 3 voters are serving")};
    report.timing = Timing{Timing::Request::Sync, {"zk1.example.org", 2181}, std::chrono::milliseconds(12)};

    for (int id = 1; id <= 3; ++id) {
        Member& member = report.members.emplace_back();
        member.address = {"zk" + std::to_string(id) + ".example.org", 2181};
        member.id = id;
        member.inConfiguration = true;
        member.state = id == 3 ? zk::health::State::Leading : zk::health::State::Following;
        member.since = member.polled = report.time;
        member.product = Product::Apache;
        member.version = "3.9.3";
        member.sources = {true, true, true, false};
        member.zxid = zk::Zxid(7, 918402);
        member.uptime = std::chrono::hours(41 * 24);
        member.values = {918402.0, 0.0, 1.2, 2.0, 0.0, 48.0, 182044.0, 9310.0, 80.0, 400.0};
    }
    return report;
}

} // namespace viv::test
