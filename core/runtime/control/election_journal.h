// ElectionJournal keeps a lab's recent elections in the process that runs the lab, in the form in which the
// control port sends them. Use each journal on one thread.
#pragma once

#include "control/control_records.h"
#include "ensemble/recent_elections.h"

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <string_view>

namespace zk::control {

class ElectionJournal {
  public:
    // Beyond this size, the oldest entries are discarded. It must leave room in a frame of the control port.
    static constexpr std::size_t kMostBytes = kControlFrameLimit / 2;

    // Call this regularly, before the first event, and whenever the view changes.
    void recordView(const ensemble::EnsembleView& view, Instant now);
    // Keeps the event if it is part of an election.
    void recordEvent(const trace::Event& event);
    std::string encode() const;

  private:
    struct Entry {
        bool isView = false;
        std::string frame;
    };
    void keepLatestView();
    void add(bool isView, Instant unchangedAt, Instant at, std::string body);

    std::deque<Entry> entries_;
    std::size_t bytes_ = 0;
    std::optional<ensemble::RecentElections::View> latest_;
    bool hasLatest_ = false; // True if the entries include `latest_`, or a view that equals it.
};

// Decodes the result of ElectionJournal::encode(). It skips what it cannot decode.
ensemble::RecentElections decodeElectionJournal(std::string_view bytes);

} // namespace zk::control
