#include "client/recipes/queue.h"

#include <algorithm>

namespace zk::client::recipes {

using jute::ErrorCode;

namespace {

constexpr std::string_view kEntry = "entry-";

// Each creation and deletion of a child increments cversion, so only a creation changes this sum.
bool hasNoNewChild(const jute::Stat& before, const jute::Stat& now) {
    const auto sum = [](const jute::Stat& stat) { return std::int64_t{stat.cversion} + stat.numChildren; };
    return before.czxid == now.czxid && sum(before) == sum(now);
}

// Only the creation itself is asked for once; it is not known to be harmless twice.
void putEntry(Client& client, const std::string& path, const std::string& prefix, const std::string& data,
              Callback<std::string> done) {
    client.create(below(path, prefix), data, jute::openAcl(), jute::CreateMode::PersistentSequential,
                  [&client, path, prefix, data, done = std::move(done)](const Result<Created>& created) {
                      if (created) return done(std::string(nameIn(created->path)));
                      if (!is(created.error(), ErrorCode::NoNode)) return done(created.error());
                      ensurePath(client, path, [&client, path, prefix, data, done](const Result<void>& made) {
                          made ? putEntry(client, path, prefix, data, done) : done(made.error());
                      });
                  });
}

} // namespace

Queue::Queue(Client& client, std::string path) : client_(client), path_(std::move(path)) {}

void Queue::put(std::string data, int priority, Callback<std::string> done) {
    if (priority < 0 || priority > kLastPriority)
        return done(Error{make_error_code(boost::system::errc::invalid_argument),
                          Core::tr("priority %1 is out of range (0 to 999)", priority)});
    std::string digits = std::to_string(priority);
    digits.insert(0, 3 - digits.size(), '0');
    putEntry(client_, path_, std::string(kEntry) + digits + "-", data, std::move(done));
}

Queue::TakeNumber Queue::take(Callback<Taken> done) {
    const TakeNumber number = ++lastTake_;
    if (auto entry = std::exchange(unclaimed_, std::nullopt)) {
        done(std::move(*entry));
        return number;
    }
    takes_.push_back({number, std::move(done)});
    if (!subscription_)
        subscription_ = client_.subscribe(life_.bind([this](const Status& status) {
            if (isOver(status.state)) fail(overError(status));
        }));
    if (!busy_) list();
    return number;
}

void Queue::stopWaiting(TakeNumber number) {
    for (Take& each : takes_)
        if (each.number == number) each.waits = false;
    if (empty_) reportEmpty();
}

void Queue::cancel(TakeNumber number) {
    std::erase_if(takes_, [number](const Take& each) { return each.number == number; });
    if (empty_) reportEmpty();
}

// Ends the takes that no longer wait. The watch stays, so that polling does not add a watcher each time.
void Queue::reportEmpty() {
    std::vector<Take> ended;
    for (Take& each : std::exchange(takes_, {}))
        each.waits ? takes_.push_back(std::move(each)) : ended.push_back(std::move(each));
    if (takes_.empty()) busy_ = empty_ = false;
    for (const Take& each : ended)
        each.done(withdrawn(Core::tr("the consumer has stopped")));
}

void Queue::list() {
    busy_ = !takes_.empty();
    if (!busy_) return;
    if (!entries_.empty()) return checkEntries();

    const bool setsWatch = !watching_;
    Watcher changed;
    if (setsWatch)
        changed = life_.bind([this](const WatchEvent&) {
            watching_ = false;
            if (std::exchange(empty_, false)) list();
        });
    persistChildren(client_, path_, changed, life_.bind([this, setsWatch](Result<Children> children) {
        if (children) {
            if (setsWatch) watching_ = true;
            entries_ = std::move(children->names);
            listedStat_ = children->stat;
            std::erase_if(entries_, [](const std::string& name) { return !name.starts_with(kEntry); });
            std::ranges::make_heap(entries_, std::greater());
            return takeFirst();
        }
        if (!is(children.error(), ErrorCode::NoNode)) return fail(children.error());
        ensurePath(client_, path_,
                   life_.bind([this](const Result<void>& made) { made ? list() : fail(made.error()); }));
    }));
}

// Continues with the last list, unless a new entry may have a higher priority, or other consumers have taken
// so many entries that a new list is faster than trying each.
void Queue::checkEntries() {
    const auto isUsable = [this](const jute::Stat& now) {
        constexpr std::int32_t kNamesPerRequest = 1000; // Listing these costs about as much as one request.
        const auto takenByOthers = std::ssize(entries_) - now.numChildren;
        return hasNoNewChild(listedStat_, now) && takenByOthers <= now.numChildren / kNamesPerRequest;
    };
    persistExists(client_, path_, {}, life_.bind([this, isUsable](const auto& stat) {
        if (stat && *stat && isUsable(**stat)) return takeFirst();
        entries_.clear();
        list();
    }));
}

void Queue::takeFirst() {
    if (entries_.empty()) {
        if (!watching_) return list(); // An earlier watch fired while this request was in flight.
        empty_ = true; // until the watch fires
        return reportEmpty();
    }

    const std::string name = entries_.front();
    persistData(client_, below(path_, name), {}, life_.bind([this, name](const Result<Data>& data) {
        if (data) return remove({name, data->bytes.value_or("")});
        is(data.error(), ErrorCode::NoNode) ? skipFirst() : fail(data.error()); // another was first
    }));
}

void Queue::remove(Taken taken) {
    busy_ = !takes_.empty();
    if (!busy_) return;
    client_.remove(below(path_, taken.name), -1, life_.bind([this, taken](const Result<void>& removed) {
        if (removed) return give(taken);
        if (is(removed.error(), ErrorCode::NoNode)) return skipFirst();
        is(removed.error(), ErrorCode::ConnectionLoss) ? doubt(taken) : fail(removed.error());
    }));
}

// An entry that is still there was not removed by us.
void Queue::doubt(Taken taken) {
    persistSync(client_, path_, life_.bind([this, taken](const Result<void>& synced) {
        if (!synced) return fail(synced.error());
        persistExists(client_, below(path_, taken.name), {},
                      life_.bind([this, taken](const Result<std::optional<jute::Stat>>& stat) {
                          if (!stat) return fail(stat.error());
                          if (*stat) return remove(taken);
                          give(Taken{taken.name, taken.data, false});
                      }));
    }));
}

void Queue::dropFirst() {
    std::ranges::pop_heap(entries_, std::greater());
    entries_.pop_back();
}

void Queue::skipFirst() {
    dropFirst();
    list();
}

void Queue::give(Taken taken) {
    dropFirst();
    if (takes_.empty()) {
        unclaimed_ = std::move(taken);
        busy_ = false;
        return;
    }
    const auto done = std::move(takes_.front().done);
    takes_.pop_front();
    list();
    done(std::move(taken));
}

void Queue::fail(const Error& error) {
    life_.renew();
    subscription_.reset();
    busy_ = watching_ = empty_ = false;
    entries_.clear();
    for (const Take& each : std::exchange(takes_, {}))
        each.done(error);
}

void Queue::size(Callback<std::size_t> done) {
    persistChildren(client_, path_, {}, [done = std::move(done)](const Result<Children>& children) {
        if (!children && !is(children.error(), ErrorCode::NoNode)) return done(children.error());
        std::size_t count = 0;
        if (children)
            count = static_cast<std::size_t>(std::ranges::count_if(
                children->names, [](const std::string& name) { return name.starts_with(kEntry); }));
        done(count);
    });
}

} // namespace zk::client::recipes
