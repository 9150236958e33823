#include "net/sasl_stepper.h"

#include "base/assert.h"
#include "net/pending_result.h"

#include <deque>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>

namespace zk::net {

struct SaslStepper::Step : PendingResult<Result<std::optional<std::string>>> {
    using PendingResult::PendingResult;

    void run() {
        try {
            deliver(exchange->step(token));
        } catch (const std::exception& failure) { // It must not end the process from a background thread.
            deliver(Error{sasl::Errc::Rejected, Core::tr("SASL authentication failed: %1", failure.what())});
        }
    }

    std::shared_ptr<sasl::Exchange> exchange;
    std::string token;
    Workers* workers = nullptr; // Null if the step ran on the loop's thread.
};

// A queue of steps, and the detached threads that run them.
class SaslStepper::Workers {
  public:
    // The objects are never destroyed, because a blocked thread may outlive main().
    static Workers& of(const sasl::Exchange& exchange) {
        static auto* const forKdc = new Workers;
        static auto* const forFiles = new Workers;
        return exchange.mayContactKdc() ? *forKdc : *forFiles;
    }

    // Returns false if the queue is full, or if there is no thread and none can be created.
    bool add(std::shared_ptr<Step> step) {
        const std::lock_guard lock(mutex_);
        if (waiting_.size() >= kSaslQueueLimit) return false;
        if (threads_ < kSaslThreads) {
            try {
                std::thread(&Workers::work, this).detach();
                ++threads_;
            } catch (const std::system_error&) {
                if (threads_ == 0) return false;
            }
        }
        waiting_.push_back(std::move(step));
        return true;
    }
    void remove(const std::shared_ptr<Step>& step) {
        const std::lock_guard lock(mutex_);
        std::erase(waiting_, step);
    }

  private:
    void work() {
        while (const auto step = next())
            step->run();
    }
    std::shared_ptr<Step> next() {
        const std::lock_guard lock(mutex_);
        if (waiting_.empty()) {
            --threads_;
            return nullptr;
        }
        auto step = std::move(waiting_.front());
        waiting_.pop_front();
        return step;
    }

    std::mutex mutex_;
    std::deque<std::shared_ptr<Step>> waiting_;
    std::size_t threads_ = 0;
};

SaslStepper::SaslStepper(Loop& loop, std::shared_ptr<sasl::Exchange> exchange)
    : loop_(loop), exchange_(std::move(exchange)) {}

SaslStepper::~SaslStepper() {
    if (!isBusy()) return;
    step_->cancel();
    if (step_->workers != nullptr) step_->workers->remove(step_);
}

void SaslStepper::step(std::string token, Done done) {
    ZK_ASSERT(!isBusy() && done);
    step_ = std::make_shared<Step>(loop_, std::move(done));
    step_->exchange = exchange_;
    step_->token = std::move(token);
    if (!exchange_->mayBlock()) return step_->run();
    step_->workers = &Workers::of(*exchange_);
    if (!step_->workers->add(step_))
        step_->deliver(
            Error{sasl::Errc::Busy,
                  Core::tr("Too many Kerberos authentications are in progress. Try again later.")});
}

bool SaslStepper::isBusy() const {
    return step_ && step_->isPending();
}

const sasl::Exchange& SaslStepper::exchange() const {
    ZK_ASSERT(!isBusy());
    return *exchange_;
}

} // namespace zk::net
