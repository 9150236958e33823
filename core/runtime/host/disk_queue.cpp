#include "host/disk_queue.h"

#include "host/process_memory.h"
#include "net/clock.h"

#include <algorithm>
#include <iterator>

namespace zk::host {

namespace {

bool truncates(const std::vector<server::StoreDuty>& duties) {
    return std::any_of(duties.begin(), duties.end(), [](const server::StoreDuty& duty) {
        return std::holds_alternative<server::TruncateLog>(duty);
    });
}

// Then what the tree had kept for it is free.
bool endsSnapshot(const std::vector<server::StoreDuty>& duties) {
    return std::any_of(duties.begin(), duties.end(), [](const server::StoreDuty& duty) {
        return std::holds_alternative<server::FinishSnapshot>(duty);
    });
}

// Decides when to return the heap memory that large transactions have used. They are freed when enough small
// ones have pushed them out of the committed log. The buffers that held their copies are free once writes
// stop.
class HeapRelease {
  public:
    static constexpr Duration kIdleTime = std::chrono::seconds(1);

    explicit HeapRelease(const config::ServerConfig& config) : keptCount_(config.commitLogCount) {}

    // Counts a batch. Returns true if the memory should be released now.
    bool logged(const std::vector<server::StoreDuty>& duties) {
        for (const server::StoreDuty& duty : duties) {
            const auto* const append = std::get_if<server::AppendTxn>(&duty);
            if (append == nullptr) continue;
            const bool large = append->txn->size() > kLargeBytes;
            smallSince_ = large ? 0 : smallSince_ + 1;
            if (large) largeBytes_ += append->txn->size();
            if (large) awaitsIdle_ = largeBytes_ >= kWorthBytes;
        }
        // The count is doubled because a transaction is committed some time after it is logged.
        if (largeBytes_ < kWorthBytes || smallSince_ / 2 <= keptCount_) return false;
        largeBytes_ = 0;
        awaitsIdle_ = true;
        return true;
    }
    // Returns true if the memory should be released once nothing has been logged for kIdleTime.
    bool awaitsIdle() const { return awaitsIdle_; }
    void releasedWhenIdle() { awaitsIdle_ = false; }

  private:
    static constexpr std::size_t kLargeBytes = 8 * 1024, kWorthBytes = 16 * config::BufferLimits::kMiB;

    const std::size_t keptCount_;
    std::size_t largeBytes_ = 0, smallSince_ = 0;
    bool awaitsIdle_ = false;
};

} // namespace

DiskQueue::DiskQueue(std::unique_ptr<storage::Store> store, config::ServerConfig config,
                     std::function<void()> finished)
    : store_(std::move(store)), config_(std::move(config)), finished_(std::move(finished)),
      thread_([this] { run(); }) {}

DiskQueue::~DiskQueue() {
    {
        const std::lock_guard lock(mutex_);
        ending_ = more_ = true;
        waiting_.clear();
    }
    changed_.notify_all();
    backgroundChanged_.notify_all();
    thread_.join();
    if (snapshotThread_.joinable()) snapshotThread_.join();
}

void DiskQueue::submit(std::uint64_t batch, std::vector<server::StoreDuty> duties) {
    {
        const std::lock_guard lock(mutex_);
        waiting_.push_back({batch, std::move(duties)});
        more_ = true;
    }
    changed_.notify_all();
}

void DiskQueue::drain() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return waiting_.empty() && !busy_ && (background_.empty() || ending_); });
}

Duration DiskQueue::backgroundWriteAge() const {
    const Instant now = net::now();
    return now - std::min(now, backgroundSince_.load());
}

std::vector<DiskQueue::Done> DiskQueue::takeDone() {
    const std::lock_guard lock(mutex_);
    return std::exchange(done_, {});
}

std::vector<DiskQueue::Batch> DiskQueue::gather() {
    const auto last = std::find_if(waiting_.begin(), waiting_.end(),
                                   [](const Batch& batch) { return truncates(batch.duties); });
    const auto end = last == waiting_.end() ? last : std::next(last);
    std::vector<Batch> taken(std::make_move_iterator(waiting_.begin()), std::make_move_iterator(end));
    waiting_.erase(waiting_.begin(), end);
    more_ = !waiting_.empty();
    return taken;
}

std::vector<server::StoreDuty> DiskQueue::takeBackground(std::vector<server::StoreDuty>& duties) {
    const server::BatchKind kind = classifier_.classify(duties);
    if (kind == server::BatchKind::Divided) return server::takeBackgroundDuties(duties);

    if (kind == server::BatchKind::Exclusive) {
        std::unique_lock lock(mutex_);
        backgroundChanged_.wait(lock, [this] { return background_.empty(); });
        if (ending_) duties.clear();
    }
    return {};
}

void DiskQueue::runSnapshots() {
    std::unique_lock lock(mutex_);
    for (;;) {
        backgroundChanged_.wait(lock, [this] { return ending_ || !background_.empty(); });
        if (ending_) break;
        std::vector<server::StoreDuty> duties = std::move(background_.front());
        lock.unlock();
        backgroundSince_ = net::now();
        Done done{{}, server::performInBackground(*store_, duties)};
        backgroundSince_ = kNever;
        const bool frees = endsSnapshot(duties);
        duties = {};
        lock.lock();
        done_.push_back(std::move(done));
        background_.pop_front();
        changed_.notify_all();
        backgroundChanged_.notify_all();
        lock.unlock();
        finished_();
        if (frees) giveBackFreedMemory();
        lock.lock();
    }
    background_.clear();
    backgroundChanged_.notify_all();
}

void DiskQueue::run() {
    std::unique_lock lock(mutex_);
    HeapRelease heap(config_);
    const auto hasWork = [this] { return ending_ || !waiting_.empty(); };
    for (;;) {
        if (heap.awaitsIdle() && !changed_.wait_for(lock, HeapRelease::kIdleTime, hasWork)) {
            heap.releasedWhenIdle();
            lock.unlock();
            giveBackFreedMemory();
            lock.lock();
        }
        changed_.wait(lock, hasWork);
        if (ending_) return;
        next_.came(net::now());
        std::vector<Batch> taken = gather();
        busy_ = true;
        lock.unlock();

        Done done;
        std::vector<server::StoreDuty> duties;
        for (Batch& batch : taken) {
            done.batches.push_back(batch.number);
            if (duties.empty())
                duties = std::move(batch.duties);
            else
                std::move(batch.duties.begin(), batch.duties.end(), std::back_inserter(duties));
        }
        std::vector<server::StoreDuty> background = takeBackground(duties);
        done.performed = server::perform(*store_, config_, duties);
        const bool failed = done.performed.result.has_error(),
                   frees = heap.logged(duties) || endsSnapshot(duties);
        duties =
            {}; // before anybody hears of it: so the transactions' memory is given back where it was taken

        lock.lock();
        // The log is durable up to here, which a snapshot relies on.
        if (!background.empty() && !failed && !ending_) {
            done.performed.snapshotPending = true;
            background_.push_back(std::move(background));
            if (!snapshotThread_.joinable()) snapshotThread_ = std::thread([this] { runSnapshots(); });
            backgroundChanged_.notify_all();
        }
        if (!ending_) done_.push_back(std::move(done)); // Otherwise parts of the batch may have been skipped.
        busy_ = false;
        if (failed) { // nothing that follows may be written after what is missing
            ending_ = true;
            waiting_.clear();
        }
        changed_.notify_all();
        lock.unlock();
        finished_();
        if (frees) giveBackFreedMemory();
        next_.await(net::now());
        awake_.wait(next_.awakeUntil(), [this] { return more_.load(); });
        lock.lock();
    }
}

} // namespace zk::host
