// CommittedLog holds a server's most recent committed transactions, from which a leader builds a DIFF.
#pragma once

#include "config/config.h"
#include "zab/ready.h"

#include <deque>

namespace zk::server {

class CommittedLog {
  public:
    // Appends a transaction, and drops the oldest ones beyond commitLogCount or the limit in bytes. The limit
    // in bytes never drops the newest one.
    void add(zab::LogEntry entry, const config::ServerConfig& config) {
        bytes_ += entry.txn->size();
        entries_.push_back(std::move(entry));
        while (entries_.size() > config.commitLogCount ||
               (bytes_ > config.buffers.committedLog && entries_.size() > 1)) {
            bytes_ -= entries_.front().txn->size();
            entries_.pop_front();
        }
    }

    // Returns the transactions, oldest first.
    const std::deque<zab::LogEntry>& entries() const { return entries_; }
    std::size_t bytes() const { return bytes_; }

  private:
    std::deque<zab::LogEntry> entries_;
    std::size_t bytes_ = 0;
};

} // namespace zk::server
