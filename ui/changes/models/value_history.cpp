#include "ui/changes/models/value_history.h"

#include "tree/path.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/session_models.h"

#include <algorithm>
#include <map>
#include <optional>

namespace viv {
namespace {

bool isSameCreation(const zk::jute::Stat& one, const zk::jute::Stat& other) {
    return one.czxid == other.czxid && one.ctime == other.ctime;
}

// Returns the time of a change if it is also the time of its write. A change of several znodes can take
// minutes, and a write without a response has no known time.
std::optional<std::int64_t> timeOfOnlyWrite(const zk::undo::Change& change) {
    if (change.count != 1 || change.unknown > 0) return {};
    return change.atMs;
}

// Collects the versions of one znode from what was read and from the undo history.
class VersionCollector {
  public:
    VersionCollector(const std::string& path, const zk::jute::Stat& znode) : path_(path), znode_(znode) {}

    void addRead(const zk::jute::Stat& stat, std::shared_ptr<const zk::Buffer> value) {
        versions_[stat.version] = {stat.version, std::move(value), zk::WallTime{stat.mtime}};
    }

    // Call this after addRead(), for the newest change first.
    void addChange(const zk::undo::Change& change) {
        const auto containsZnode = [this](const std::string& root) {
            return zk::tree::isAtOrBelow(path_, root);
        };
        if (std::ranges::none_of(change.roots, containsZnode)) return;

        const bool isOfZnode = change.roots.front() == path_;
        if (change.kind == Journal::Kind::Create && isOfZnode && change.left.czxid == znode_.czxid)
            addOwn(0, znode_.ctime);
        else if (change.kind == Journal::Kind::Set && isOfZnode)
            addEdit(change);
        else if (change.kind == Journal::Kind::Write)
            addBulkWrite(change);
    }

    std::vector<KnownVersion> newestFirst() const {
        std::vector<KnownVersion> list;
        for (auto [number, version] : versions_) {
            version.number = number;
            list.push_back(std::move(version));
        }
        std::ranges::reverse(list);
        return list;
    }

  private:
    void addOwn(std::int32_t number, std::optional<std::int64_t> timeMs) {
        KnownVersion& version = versions_[number];
        version.isOwn = true;
        if (!version.time && timeMs) version.time = zk::WallTime{*timeMs};
    }

    void addReplaced(std::int32_t number, const zk::undo::Change& change, const Image& image) {
        KnownVersion& version = versions_[number];
        if (!version.value) version.value = {change.before, &image.bytes};
    }

    // An undo rewrites Change::left, but not Change::stoodOn.
    void addEdit(const zk::undo::Change& change) {
        const auto& [czxid, replaced] = change.stoodOn;
        const Image* const image = change.before ? &change.before->front() : nullptr;
        const bool hasStat = image != nullptr && image->stat.ctime != 0;
        if (czxid != znode_.czxid || replaced < 0 || (hasStat && image->stat.ctime != znode_.ctime)) return;

        addOwn(replaced + 1, hasStat && change.unknown == 0 ? image->stat.mtime : timeOfOnlyWrite(change));
        if (image != nullptr) addReplaced(replaced, change, *image);
    }

    void addBulkWrite(const zk::undo::Change& change) {
        if (!change.before) return;

        const auto image = std::ranges::find(*change.before, path_, &Image::path);
        if (image == change.before->end() || image->deleted) return;

        const auto original = change.originalRevisions.find(path_);
        const Revision written =
            original != change.originalRevisions.end() ? original->second : revisionOf(image->stat);
        if (written.czxid != znode_.czxid || image->stat.ctime != znode_.ctime) return;
        if (image->isAbsent()) return addOwn(0, znode_.ctime);

        // The change may have set only the ACL, which leaves the version and the value as they were.
        const auto after = versions_.find(written.version);
        const bool isKnown = after != versions_.end() && after->second.value;
        const bool hasSetValue = written.aversion == 0 || (isKnown && *after->second.value != image->bytes);
        if (!hasSetValue || written.version == 0) return;

        // The image's mtime may be that of the replaced version.
        addOwn(written.version, timeOfOnlyWrite(change));
        addReplaced(written.version - 1, change, *image);
    }

    const std::string& path_;
    const zk::jute::Stat& znode_;
    std::map<std::int32_t, KnownVersion> versions_;
};

} // namespace

ValueHistory::ValueHistory(Session& session, QObject* parent) : QObject(parent), session_(session) {
    const Journal& journal = Journal::of(session);
    connect(&journal, &Journal::rowsInserted, this, &ValueHistory::changed);
    connect(&journal, &Journal::modelReset, this, &ValueHistory::changed);
}

ValueHistory& ValueHistory::of(Session& session) {
    return SessionModels::of(session).valueHistory();
}

void ValueHistory::drop(const std::deque<Entry>::iterator& entry) {
    bytes_ -= *entry->value ? entry->value->value().size() : 0;
    entries_.erase(entry);
}

void ValueHistory::record(const std::string& path, const zk::Buffer& value, const zk::jute::Stat& stat) {
    const auto isRepeated = [&](const Entry& each) {
        return each.path == path && isSameCreation(each.stat, stat) && each.stat.version == stat.version;
    };
    if (std::ranges::any_of(entries_, isRepeated)) return;

    const auto oldestOfPath = [&] { return std::ranges::find(entries_, path, &Entry::path); };
    while (oldestOfPath() != entries_.end() && !isSameCreation(oldestOfPath()->stat, stat))
        drop(oldestOfPath());
    if (std::size_t(std::ranges::count(entries_, path, &Entry::path)) == kMaxVersionsPerZnode)
        drop(oldestOfPath());

    entries_.push_back({path, stat, std::make_shared<const zk::Buffer>(value)});
    bytes_ += value ? value->size() : 0;
    while (entries_.size() > kMaxVersions || (bytes_ > kMaxBytes && entries_.size() > 1))
        drop(entries_.begin());
    Q_EMIT changed();
}

std::vector<KnownVersion> ValueHistory::versionsOf(const std::string& path) const {
    const auto oldest = std::ranges::find(entries_, path, &Entry::path);
    if (oldest == entries_.end()) return {};

    VersionCollector collector(path, oldest->stat);
    for (const Entry& entry : entries_)
        if (entry.path == path) collector.addRead(entry.stat, entry.value);

    const Journal& journal = Journal::of(session_);
    for (int row = 0; row < journal.rowCount(); ++row)
        collector.addChange(journal.changeAt(row));
    return collector.newestFirst();
}

} // namespace viv
