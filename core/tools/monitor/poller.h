// A Poller polls one address, independently of all others. A poll sends srvr, mntr and cons, and occasionally
// conf and dirs, one after the other. If the server refuses a word, the poller asks the AdminServer instead,
// and rarely tries the word again. Use it on the loop's thread. Destroying it cancels the poll.
#pragma once

#include "health/address_check.h"
#include "health/responses.h"
#include "monitor/channel.h"

#include <array>

namespace zk::monitor {

// These periods are numbers of polls.
inline constexpr std::uint64_t kRareTopicPeriod = 12; // conf and dirs are sent once per period.
inline constexpr std::uint64_t kRefusalPeriod = 60;   // A refused word is retried after this period.
inline constexpr std::uint64_t kAdminRetryPeriod = 6; // A failed AdminServer is retried after this period.

class Poller {
  public:
    enum class Depth {
        Identity, // Only finds out whether a server is there, and which one it is.
        Status,   // Only reads the state and the zxid.
        Full,
    };
    // Receives the sample, and the IP address of the connection if it is known. It may destroy the poller.
    using Done = std::function<void(health::Sample, const std::string& ip)>;

    // If `mayBeShared` is true, the address could be a load balancer, and must pass a health::AddressCheck.
    Poller(std::shared_ptr<Access> access, client::Address member, std::optional<std::uint16_t> adminPort,
           bool mayBeShared);

    // Starts a poll. The poller must not be busy.
    void poll(Depth depth, Done done);
    bool busy() const { return done_ != nullptr; }
    // Returns why the AdminServer could not be used when it was last needed, or an empty message.
    const Sentence& adminProblem() const { return adminProblem_; }

  private:
    bool isDue(health::Topic topic) const;
    void startAttempt();
    void ask(health::Topic topic);
    void statusReceived(const Response& response);
    void wordReceived(health::Topic topic, const Response& response);
    void askAdmin(health::Topic topic);
    void adminReceived(health::Topic topic, const Response& response);
    void continueAfter(health::Topic topic);
    void askWhyNotServing();
    void checkAddress();
    void completeSample();
    void finish();

    const client::Address member_;
    const std::optional<std::uint16_t> adminPort_;
    const bool mayBeShared_;
    Channel channel_;
    health::AddressCheck addressCheck_;
    Depth depth_ = Depth::Full;
    Done done_;
    health::Sample sample_;
    health::Sample remembered_;    // The version, settings and directory sizes from earlier polls.
    bool closed_ = false;          // True if the server closed the connection in response to srvr.
    bool notServing_ = false;      // True if the server responded to srvr that it serves no clients.
    bool isSecondAttempt_ = false; // True if the poll is being repeated after contradictory responses.
    std::uint64_t polls_ = 0;
    // These hold the poll number at which each topic, each word and the AdminServer are next due.
    std::array<std::uint64_t, health::kTopics> topicDue_{}, wordDue_{};
    std::uint64_t adminDue_ = 0;
    Sentence adminProblem_;
};

} // namespace zk::monitor
