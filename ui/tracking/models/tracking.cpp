#include "ui/tracking/models/tracking.h"

#include "tree/path.h"
#include "ui/bridge/activity.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/value_history.h"
#include "ui/tracking/models/tracking_text.h"

#include <QDateTime>

#include <algorithm>
#include <span>

namespace viv {

// Reads a stored subtree. It blocks.
static TrackedSubtree::Contents loadTrackedSubtree(const std::shared_ptr<tracking::TimelineStore>& store) {
    zk::Result<tracking::Timeline> loaded = store->load();
    if (loaded) return {std::move(*loaded), store, false};
    return {tracking::Timeline({store->readRoot()}), store, false, loaded.error()};
}

Tracking& Tracking::of(Session& session) {
    auto* const existing = session.findChild<Tracking*>(QString(), Qt::FindDirectChildrenOnly);
    return existing != nullptr ? *existing : *new Tracking(session);
}

Tracking::Tracking(Session& session) : QObject(&session), session_(session) {
    ValueHistory::of(session).setTrackedStates([this](const std::string& path) {
        const TrackedSubtree* const subtree = find(path);
        return subtree != nullptr ? subtree->timeline().statesOf(path) : zk::undo::KnownVersions::States();
    });

    connect(&session, &Session::statusChanged, this, &Tracking::openWatches);
    connect(&Journal::of(session), &Journal::entered, this, [this] {
        for (TrackedSubtree* subtree : subtrees_)
            markOwnChanges(*subtree);
        compareAfterOwnChange();
    });
    connect(&Journal::of(session), &Journal::undone, this, &Tracking::compareAfterOwnChange);
    connect(&ValueHistory::of(session), &ValueHistory::read, this, &Tracking::compareIfAclIsNewer);
}

TrackedSubtree* Tracking::find(const std::string& path) const {
    const auto found = std::ranges::find_if(subtrees_, [&path](const TrackedSubtree* each) {
        return !each->root().empty() && zk::tree::isAtOrBelow(path, each->root());
    });
    return found != subtrees_.end() ? *found : nullptr;
}

std::size_t Tracking::unseen() const {
    std::size_t count = 0;
    for (const TrackedSubtree* subtree : subtrees_)
        count += subtree->timeline().unseen();
    return count;
}

QString Tracking::whyNot(const std::string& root) const {
    if (const TrackedSubtree* const above = find(root))
        return tr("%1 is already tracked as part of %2.").arg(fromUtf8(root), fromUtf8(above->root()));

    for (const TrackedSubtree* subtree : subtrees_)
        if (!subtree->root().empty() && zk::tree::isAtOrBelow(subtree->root(), root))
            return tr("%1 contains the tracked subtree %2. Stop tracking that one first.")
                .arg(fromUtf8(root), fromUtf8(subtree->root()));

    if (subtrees_.size() < kMaxSubtrees) return {};
    return tr("A connection can track at most %1 subtrees. Track a common parent instead.").arg(kMaxSubtrees);
}

void Tracking::track(const std::string& root, bool includesEphemerals) {
    if (!whyNot(root).isEmpty()) return;

    const tracking::Timeline empty({root, includesEphemerals, QDateTime::currentMSecsSinceEpoch()});
    if (!folder_) return add({empty});

    // Another console may have started tracking the subtree in the meantime.
    const auto opened = guarded(this, [this, key = key_](TrackedSubtree::Contents contents) {
        if (key == key_) add(std::move(contents));
    });
    folder_->post([history = folder_->history(key_), empty, opened] {
        const auto store = std::make_shared<tracking::TimelineStore>(history, empty.coverage().root);
        opened(store->exists() ? loadTrackedSubtree(store) : TrackedSubtree::Contents{empty, store});
    });
}

void Tracking::untrack(TrackedSubtree& subtree) {
    const auto erased = guarded(this, [this, root = subtree.root()](const zk::Result<void>& result) {
        if (!result)
            Q_EMIT failed(
                tr("The recorded versions of %1 were not deleted, so tracking resumes when you next "
                   "connect. Cause: %2")
                    .arg(fromUtf8(root), fromCore(result.error().sentence())));
    });
    if (folder_ && subtree.store())
        folder_->post([store = subtree.store(), erased] { erased(store->erase()); });

    remove(subtree);
    if (subtrees_.empty()) delete watches_;
}

void Tracking::compareAll() {
    for (TrackedSubtree* subtree : subtrees_)
        subtree->compare();
}

void Tracking::markAllSeen() {
    for (TrackedSubtree* subtree : subtrees_)
        if (subtree->timeline().unseen() > 0)
            subtree->markSeen({{{}, nullptr, tracking::Source::Seen, subtree->timeline().latestMs()}});
}

void Tracking::add(TrackedSubtree::Contents contents) {
    const std::string root = contents.timeline.coverage().root;
    if (!root.empty() && std::ranges::count(subtrees_, root, &TrackedSubtree::root) > 0) return;

    auto* const subtree = new TrackedSubtree(std::move(contents), folder_, this);
    subtrees_.push_back(subtree);
    connect(subtree, &TrackedSubtree::trimmed, this, &Tracking::reset);
    connect(subtree, &TrackedSubtree::changed, this, &Tracking::changed);
    connect(subtree, &TrackedSubtree::halted, this, [this] { Q_EMIT failed(trackingStatusText(*this)); });
    connect(subtree, &TrackedSubtree::recorded, this, [this, subtree](std::size_t first) {
        Q_EMIT recorded(subtree, first);
        ValueHistory::of(session_).notifyLater();
        markOwnChanges(*subtree);

        const tracking::Timeline& timeline = subtree->timeline();
        const auto foreign =
            std::ranges::count_if(std::span(timeline.changes()).subspan(first),
                                  [&timeline](const auto& change) { return !timeline.isSeen(*change); });
        if (foreign > 0) Q_EMIT changesFound(subtree, std::size_t(foreign));
    });

    if (watches_) subtree->start(*watches_);
    openWatches();
    ValueHistory::of(session_).notifyLater();
    Q_EMIT reset();
    Q_EMIT changed();
    if (subtree->loadError() && !subtree->awaitsKey()) Q_EMIT failed(trackingStatusText(*this));
    if (subtree->awaitsKey()) reportMissingKey();
}

void Tracking::remove(TrackedSubtree& subtree) {
    subtree.stop();
    std::erase(subtrees_, &subtree);
    Q_EMIT reset();
    delete &subtree;

    ValueHistory::of(session_).notifyLater();
    Q_EMIT changed();
}

// The addresses and the credentials are known only once the connection works.
void Tracking::openWatches() {
    if (watches_ || subtrees_.empty() || !session_.connected()) return;

    // A server without a quorum may have outdated znodes.
    zk::client::Options options = session_.options();
    options.acceptReadOnly = false;
    watches_ = openWatchSession(session_, session_.dialer(), std::move(options));

    const auto startAll = [this] {
        for (TrackedSubtree* subtree : subtrees_)
            subtree->start(*watches_);
    };
    connect(watches_, &Session::renewed, this, startAll);
    connect(watches_, &Session::identified, this, &Tracking::compareAll);
    // Servers that have been wiped refuse a session that has seen their former zxids.
    connect(&session_, &Session::renewed, watches_.data(), &Session::retry);
    startAll();
}

// A write is entered in the journal before or after the tracker has read it, so both events lead here.
void Tracking::markOwnChanges(TrackedSubtree& subtree) {
    constexpr std::int64_t kRecentMs = 60'000;
    constexpr int kLatestChanges = 10;
    if (subtree.timeline().unseen() == 0) return;

    const Journal& journal = Journal::of(session_);
    const std::int64_t sinceMs = QDateTime::currentMSecsSinceEpoch() - kRecentMs;
    for (int row = 0; row < std::min(journal.rowCount(), kLatestChanges); ++row)
        if (const zk::undo::Change& change = journal.changeAt(row); change.steps && change.atMs >= sinceMs)
            subtree.markSeen(subtree.timeline().seenResultsOf(*change.steps));
}

// No watch reports a new ACL, or a value that was written while the ACL denied reading. Older servers
// report nothing. The next comparison would mix such a change with those of other clients.
void Tracking::compareAfterOwnChange() {
    const Journal& journal = Journal::of(session_);
    const zk::undo::Change* const change = journal.change(journal.lastId());
    if (change == nullptr || !change->steps) return;

    for (TrackedSubtree* subtree : subtrees_) {
        const bool lacksWatch = subtree->status().stage == tracking::Tracker::Stage::OnRequest;
        const auto isUnreported = [&](const zk::plan::Step& step) {
            return (lacksWatch || (step.before && step.hasSetAcl())) && find(step.path) == subtree;
        };
        if (std::ranges::any_of(*change->steps, isUnreported)) subtree->compare();
    }
}

void Tracking::compareIfAclIsNewer(const std::string& path, const zk::jute::Stat& shown) {
    TrackedSubtree* const subtree = find(path);
    if (subtree == nullptr) return;

    const tracking::Timeline::Znodes& znodes = subtree->timeline().znodes();
    const auto known = znodes.find(path);
    if (known != znodes.end() && known->second.current &&
        known->second.current->stat.aversion < shown.aversion)
        subtree->compare();
}

// --- Storage ---

void Tracking::storeIn(HistoryFolder& folder, const std::string& key) {
    if (folder_ == &folder && key_ == key) return;

    stopStoring();
    folder_ = &folder;
    key_ = key;
    connect(&folder.keys(), &EncryptionKeys::added, this, &Tracking::useNewKey, Qt::UniqueConnection);
    connect(&folder.keys(), &EncryptionKeys::failed, this, &Tracking::reportMissingKey, Qt::UniqueConnection);
    QTimer::singleShot(0, this, &Tracking::loadAll);
}

void Tracking::stopStoring() {
    folder_.clear();
    key_.clear();
    for (TrackedSubtree* subtree : std::vector(subtrees_))
        if (subtree->loadError())
            remove(*subtree);
        else
            subtree->setStore(nullptr, nullptr);
}

void Tracking::loadAll() {
    if (!folder_) return;

    const zk::undo::ChangeHistory history = folder_->history(key_);
    for (TrackedSubtree* subtree : subtrees_)
        if (!subtree->store())
            subtree->setStore(std::make_shared<tracking::TimelineStore>(history, subtree->root()), folder_);

    const auto found = guarded(this, [this, key = key_](const auto& stores) {
        if (key != key_) return;
        for (const auto& store : stores)
            load(store);
    });
    folder_->post([history, found] { found(tracking::TimelineStore::allIn(history)); });
}

void Tracking::load(const std::shared_ptr<tracking::TimelineStore>& store) {
    if (!folder_) return;

    const auto loaded = guarded(this, [this, key = key_](TrackedSubtree::Contents contents) {
        if (key == key_) add(std::move(contents));
    });
    folder_->post([store, loaded] { loaded(loadTrackedSubtree(store)); });
}

void Tracking::reportMissingKey() {
    Q_EMIT changed();
    const bool hasFailed = folder_ && !folder_->keys().decryptionProblem().isEmpty();
    if (hasFailed && std::ranges::any_of(subtrees_, &TrackedSubtree::awaitsKey))
        Q_EMIT folder_->keys().missing(&session_, trackingStatusText(*this));
}

void Tracking::useNewKey() {
    for (TrackedSubtree* subtree : std::vector(subtrees_)) {
        if (subtree->awaitsKey()) {
            load(subtree->store());
            remove(*subtree);
        } else if (subtree->lacksKey() || subtree->storeError()) {
            subtree->storeAll();
        }
    }
}

} // namespace viv
