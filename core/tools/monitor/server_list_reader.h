// ServerListReader obtains the server list of a member that does not allow `conf`, which is Apache's default.
// Each server has its own list in /zookeeper/config, so the reader opens a short, read-only session on that
// member. It does so once, and again after the member has restarted. With SASL it always opens that session,
// because each server also has its own passwords. Use it on the loop's thread.
#pragma once

#include "monitor/own_session.h"

namespace zk::monitor {

class ServerListReader {
  public:
    // `closing` must outlive the reader.
    ServerListReader(std::shared_ptr<Access> access, ClosingSessions& closing, client::Address member);
    ~ServerListReader();

    // Records a poll of the member, and sets Sample::configuration if the list is needed and has been read.
    void complete(health::Sample& sample);
    // Starts reading if the latest poll lacked the list. A failed read is repeated after kRefusalPeriod
    // polls.
    void readIfNeeded();
    // Returns true from the start of a read until the first poll after its end.
    bool isReading() const { return isReading_; }
    // Returns why the member has rejected the SASL password, or an empty message.
    const Sentence& loginProblem() const { return loginProblem_; }

  private:
    void received(const Result<client::Data>& data, const client::Status& status);
    void close();

    const std::shared_ptr<Access> access_;
    ClosingSessions& closing_;
    const client::Address member_;
    health::ServerSettings lines_;
    Sentence loginProblem_;
    std::optional<double> packets_; // The member's count of received packets, which a restart resets.
    bool needed_ = false, isReading_ = false;
    std::uint64_t polls_ = 0, duePoll_ = 0;
    std::unique_ptr<net::Transport> transport_;
    net::Timer end_;
    std::shared_ptr<bool> alive_; // Guards the callback of the current transport.
};

} // namespace zk::monitor
