#include "queries/activity.h"

#include "acts/znode_kind.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::queries {

SessionId ActivityEntry::owner() const {
    const SharedValue& value = after ? after : before;
    return value && acts::isEphemeral(value->stat) ? value->stat.ephemeralOwner : 0;
}

Activity::Activity(std::string root, std::function<WallTime()> clock)
    : root_(std::move(root)), clock_(std::move(clock)), watch_(root_), counts_(root_) {
    period_.start = clock_();
}

// Wraps a callback so that it is ignored once this object is destroyed or has another client.
template <class Function>
auto Activity::whileCurrent(Function function) {
    return [weak = weak_from_this(), generation = generation_, function](const auto& argument) {
        if (const auto self = weak.lock(); self && self->generation_ == generation) function(argument);
    };
}

void Activity::start(client::Client& client) {
    if (status_.stage == Stage::Failed) return;
    interrupt();
    ++generation_;
    window_.emplace(kReadsInFlight);
    preloadsInFlight_ = 0;
    watch_.start(client, weak_from_this(),
                 {.notified = [this, &client](const client::WatchEvent& event) { notified(client, event); },
                  .resumed = [this, &client] { resume(client); },
                  .interrupted = [this] { interrupt(); },
                  .failed = [this](Sentence problem) { fail(std::move(problem)); }});
}

void Activity::resume(client::Client& client) {
    if (status_.stage == Stage::Disconnected) append(ActivityEntry::Kind::Resumed);
    status_.stage = Stage::Watching;
    status_.denied = 0;
    toPreload_ = {root_};
    preloadZnodesLeft_ = kPreloadedZnodes - 1;
    preloadBytesLeft_ = kPreloadedBytes;
    read(client);
}

void Activity::interrupt() {
    if (status_.stage != Stage::Watching) return;
    status_.stage = Stage::Disconnected;
    waiting_.clear();
    toRead_.clear();
    toPreload_.clear();
    values_.invalidateAll();
    append(ActivityEntry::Kind::ConnectionLost);
}

void Activity::fail(Sentence problem) {
    interrupt();
    status_.stage = Stage::Failed;
    status_.problem = std::move(problem);
}

void Activity::notified(client::Client& client, const client::WatchEvent& event) {
    using enum jute::EventType;
    ++status_.changes;
    ++period_.changes;
    counts_.add(event.type, event.path);
    if (event.path == root_) status_.rootIsMissing = event.type == Deleted;

    resolve(event.path, nullptr,
            event.type == Deleted ? ActivityEntry::Unread::Deleted : ActivityEntry::Unread::Overwritten);
    const ActivityValues::CachedValue known = values_.invalidate(event.path);
    if (event.type != DataChanged) values_.erase(event.path);

    if (!admit(event)) {
        ++period_.skipped;
        return;
    }

    ActivityEntry::Kind kind = ActivityEntry::Kind::Changed;
    if (event.type == Created) kind = ActivityEntry::Kind::Created;
    if (event.type == Deleted) kind = ActivityEntry::Kind::Deleted;
    ActivityEntry& entry = append(kind);
    entry.path = event.path;
    if (event.type != Created) {
        entry.before = known.value;
        entry.beforeIsExact = known.isCurrent;
    }

    if (event.type == Deleted) return;
    waiting_[event.path] = &entry;
    toRead_.push_back(event.path);
    read(client);
}

// Returns true if the change is to be listed.
bool Activity::admit(const client::WatchEvent& event) {
    if (period_.listed >= kListedAtMost || std::max(entries_.size(), toRead_.size()) >= kEntriesQueued)
        return false;
    if (period_.listed >= kListedFreely) {
        // A flood either rewrites a few znodes, or creates and deletes the children of a few parents.
        const bool isOfValue = event.type == jute::EventType::DataChanged;
        const std::string key = isOfValue ? event.path : event.path.substr(0, event.path.rfind('/') + 1);
        std::size_t& listed = period_.listedByPath[key];
        if (listed >= kListedPerQuietPath) return false;
        ++listed;
    }
    ++period_.listed;
    return true;
}

void Activity::read(client::Client& client) {
    if (status_.stage == Stage::Watching) window_.value().fill([&] { return readNext(client); });
}

// Sends one read, and returns false if there is none to send now. Changes have priority over the preload.
bool Activity::readNext(client::Client& client) {
    const bool mayRead = period_.bytes < kBytesPerSecond;
    while (!toRead_.empty() && (!mayRead || !waiting_.contains(toRead_.front()))) {
        resolve(toRead_.front(), nullptr, ActivityEntry::Unread::TooBusy);
        toRead_.pop_front();
    }

    const bool isPreload = toRead_.empty();
    // The preload leaves half of the limit to the changes.
    if (isPreload && (toPreload_.empty() || period_.bytes >= kBytesPerSecond / 2)) return false;

    std::deque<std::string>& queue = isPreload ? toPreload_ : toRead_;
    const std::string path = std::move(queue.front());
    queue.pop_front();
    if (isPreload) ++preloadsInFlight_;
    client.getData(path, {}, whileCurrent([this, &client, path, isPreload](const Result<client::Data>& data) {
                       received(path, data);
                       if (isPreload) return preloaded(client, path, data);
                       window_->answered();
                       read(client);
                   }));
    return true;
}

void Activity::received(const std::string& path, const Result<client::Data>& data) {
    using Unread = ActivityEntry::Unread;
    if (!data)
        return resolve(path, nullptr,
                       client::is(data.error(), jute::ErrorCode::NoNode)   ? Unread::Deleted
                       : client::is(data.error(), jute::ErrorCode::NoAuth) ? Unread::Denied
                                                                           : Unread::Failed);
    const std::string_view bytes = data->bytes ? std::string_view(*data->bytes) : std::string_view();
    period_.bytes += bytes.size();
    const auto value = std::make_shared<const ObservedValue>(
        ObservedValue{std::string(bytes.substr(0, ObservedValue::kBytesKept)), data->stat, !data->bytes});
    values_.store(path, value);
    resolve(path, value, Unread::Failed);
}

// Continues the preload with the znode's children, which use the same place in the window.
void Activity::preloaded(client::Client& client, const std::string& path, const Result<client::Data>& data) {
    const auto listed = [this, &client, path](const Result<client::Children>& children) {
        if (children && preloadBytesLeft_ > 0)
            for (const std::string& name : children->names) {
                if (preloadZnodesLeft_ == 0) break;
                --preloadZnodesLeft_;
                toPreload_.push_back(tree::join(path, name));
            }
        --preloadsInFlight_;
        window_->answered();
        read(client);
    };

    if (path == root_) status_.rootIsMissing = !data && client::is(data.error(), jute::ErrorCode::NoNode);
    if (!data && client::is(data.error(), jute::ErrorCode::NoAuth)) ++status_.denied;
    if (data && data->bytes) preloadBytesLeft_ -= std::min(preloadBytesLeft_, data->bytes->size());
    if (preloadBytesLeft_ == 0) toPreload_.clear();

    // A child list that does not fit is not requested, because a long one is expensive for the server.
    const std::size_t children = data ? static_cast<std::size_t>(data->stat.numChildren) : 0;
    if (children > 0 && children <= preloadZnodesLeft_ && preloadBytesLeft_ > 0)
        client.getChildren(path, {}, whileCurrent(listed));
    else
        listed(client::Children());
}

// Completes the entry that waits for the value of this path, if there is one.
void Activity::resolve(const std::string& path, SharedValue value, ActivityEntry::Unread unread) {
    const auto found = waiting_.find(path);
    if (found == waiting_.end()) return;
    found->second->after = std::move(value);
    found->second->unread = unread;
    waiting_.erase(found);
}

ActivityEntry& Activity::append(ActivityEntry::Kind kind) {
    ActivityEntry& entry = entries_.emplace_back();
    entry.kind = kind;
    entry.time = clock_();
    return entry;
}

Activity::Update Activity::collectUpdate(client::Client& client) {
    Update update;
    const WallTime now = clock_();
    if (now.ms < period_.start.ms) period_.start = now; // The clock was set back.
    if (const double seconds = static_cast<double>(now.ms - period_.start.ms) / 1000; seconds >= 1) {
        if (period_.skipped > 0) append(ActivityEntry::Kind::Skipped).count = period_.skipped;
        status_.perSecond = static_cast<double>(period_.changes) / seconds;
        counts_.endPeriod(seconds);
        update.busiest = counts_.busiest(kBusiestListed);
        period_ = Period();
        period_.start = now;
        read(client);
    }

    for (; !entries_.empty(); entries_.pop_front()) {
        const auto found = waiting_.find(entries_.front().path);
        if (found != waiting_.end() && found->second == &entries_.front()) break;
        update.entries.push_back(std::move(entries_.front()));
    }

    status_.preloading = !toPreload_.empty() || preloadsInFlight_ > 0;
    update.status = status_;
    return update;
}

void Activity::resetCounts() {
    counts_ = ActivityCounts(root_);
    status_.changes = 0;
}

} // namespace zk::queries
