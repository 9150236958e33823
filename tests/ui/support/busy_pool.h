// BusyPool blocks the console's background worker threads until it is destroyed.
#pragma once

#include <QSemaphore>
#include <QThreadPool>

namespace viv::test {

class BusyPool {
  public:
    BusyPool() {
        for (int thread = 0; thread < threads_; ++thread)
            QThreadPool::globalInstance()->start([this] {
                go_.acquire();
                gone_.release();
            });
    }
    ~BusyPool() {
        go_.release(threads_);
        gone_.acquire(threads_);
    }

  private:
    const int threads_ = QThreadPool::globalInstance()->maxThreadCount();
    QSemaphore go_, gone_;
};

} // namespace viv::test
