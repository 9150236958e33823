// Heartbeat: beats every 10 ms on the GUI thread and keeps the pauses between beats: what a person would
// feel. Of each it also keeps how long the thread itself has worked: that is the window's own doing, however
// many others want the processor.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>
#include <ctime>
#include <functional>
#include <vector>

namespace viv::test {

class Heartbeat {
  public:
    Heartbeat() {
        timer_.setTimerType(Qt::PreciseTimer);
        QObject::connect(&timer_, &QTimer::timeout, [this] { beat(); });
        begin();
        timer_.start(10);
    }
    // Since the start, or since forget(): the longest, or (1) the second longest.
    double longestMs(std::size_t place = 0) const {
        std::vector<double> sorted = pauses_;
        std::sort(sorted.begin(), sorted.end(), std::greater<>());
        return place < sorted.size() ? sorted[place] : 0;
    }
    double longestWorkMs() const { return longestWorkMs_; }
    std::size_t beats() const { return pauses_.size(); }
    void forget() {
        pauses_.clear();
        longestWorkMs_ = 0;
        begin();
    }
    // What the test itself does on the GUI thread is no pause of the window's.
    template <class Work>
    auto without(const Work& work) {
        beat();
        const auto result = work();
        begin();
        return result;
    }

  private:
    void beat() {
        pauses_.push_back(double(since_.nsecsElapsed()) / 1e6);
        longestWorkMs_ = std::max(longestWorkMs_, workedMs() - workedBefore_);
        begin();
    }
    void begin() {
        since_.start();
        workedBefore_ = workedMs();
    }
    // Processor time of this thread; where a system does not tell it, of the process.
    static double workedMs() {
#ifdef CLOCK_THREAD_CPUTIME_ID
        timespec time{};
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
        return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
#else
        return double(std::clock()) * 1e3 / CLOCKS_PER_SEC;
#endif
    }

    QTimer timer_;
    QElapsedTimer since_;
    std::vector<double> pauses_;
    double workedBefore_ = 0, longestWorkMs_ = 0;
};

} // namespace viv::test
