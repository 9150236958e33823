// EnsembleWatch passes the events of an ensemble from the servers' threads to its own thread, on which they
// can be printed or logged without blocking a server.
#pragma once

#include "ensemble/ensemble.h"
#include "ensemble/mailbox.h"
#include "net/loop_thread.h"

namespace zk::viv {

class EnsembleWatch : public ensemble::Observer {
  public:
    // `report` is called on the watch's thread. The destructor waits until all events have been reported.
    explicit EnsembleWatch(std::function<void(const trace::Event&)> report) : report_(std::move(report)) {}

    void event(const trace::Event& event) override {
        if (!events_.put(event)) return;
        thread_.post([this] {
            for (const trace::Event& waiting : events_.take().values)
                report_(waiting);
        });
    }
    void changed() override {}

  private:
    static constexpr std::size_t kEventsMax = 10'000;
    const std::function<void(const trace::Event&)> report_;
    ensemble::Mailbox<trace::Event> events_{kEventsMax};
    net::LoopThread thread_; // Declared last, because its work uses the fields above.
};

} // namespace zk::viv
