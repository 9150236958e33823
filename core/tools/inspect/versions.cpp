// The versions of one znode. They are collected from the newest transaction backwards, so that the limits
// also bound the work. A snapshot supplies what happened before the logs begin.
#include "inspect/versions.h"

#include "inspect/omissions.h"
#include "inspect/past_changes.h"
#include "inspect/past_replay.h"
#include "inspect/past_snapshot.h"

namespace zk::inspect {

namespace {

// At most this many transactions beyond the limits are read to find the ACL and value of the oldest version.
constexpr std::size_t kVersionLookBack = 1000;

// A version as its own transaction describes it, without what it inherits from the previous one.
struct VersionEvent {
    Version version;
    SessionId owner = 0;         // Set if it creates an ephemeral znode.
    std::int32_t aclVersion = 0; // Set for AclSet.
    bool listed = true;          // False if it only supplies information for later versions.
};

VersionEvent versionEventOf(const jute::TxnHeader& header, const ZnodeChange& change) {
    VersionEvent event;
    Version& version = event.version;
    version.zxid = header.zxid;
    version.time = {header.timeMs};
    version.session = header.clientId;
    version.ephemeral = change.ephemeral;
    if (change.value != nullptr) version.value = std::make_shared<const Buffer>(*change.value);
    if (change.acl != nullptr) version.acl = *change.acl;

    switch (change.kind) {
    case ZnodeChange::Kind::Create: event.owner = change.ephemeral ? header.clientId : 0; break;
    case ZnodeChange::Kind::SetData:
        version.change = Version::Change::ValueSet;
        version.version = change.version;
        break;
    case ZnodeChange::Kind::SetAcl:
        version.change = Version::Change::AclSet;
        event.aclVersion = change.version;
        break;
    case ZnodeChange::Kind::Delete:
        version.change = change.expired ? Version::Change::Expired : Version::Change::Deleted;
        break;
    }
    return event;
}

bool endsZnode(const Version& version) {
    return version.change == Version::Change::Deleted || version.change == Version::Change::Expired;
}

// Finds one znode in a snapshot.
class SnapshotZnodeFinder : public SnapshotVisitor {
  public:
    explicit SnapshotZnodeFinder(std::string_view path) : path_(tree::PathKey(path).path) {}
    void acl(std::int64_t id, std::vector<jute::Acl> list) override { acls_[id] = std::move(list); }
    void znode(const SnapshotZnode& znode, std::string_view /*record*/) override {
        if (znode.path != path_) return;
        stat = znode.stat;
        version.value = std::make_shared<const Buffer>(znode.value);
        if (const auto found = acls_.find(znode.aclId); found != acls_.end()) version.acl = found->second;
    }

    std::optional<tree::StatPersisted> stat; // Empty if the znode was not found.
    Version version;                         // Only its value and ACL are set.

  private:
    const std::string_view path_;
    std::map<std::int64_t, std::vector<jute::Acl>> acls_{{kOpenAclId, jute::openAcl()}};
};

class VersionCollector {
  public:
    VersionCollector(const DataDirectory& directory, const std::string& path, const VersionLimits& limits,
                     const OnProgress& progress)
        : directory_(directory), path_(path), limits_(limits), progress_(progress),
          upTo_(limits.upTo.value_or(directory.lastZxid())) {}

    Result<Versions> collect() {
        if (const auto done = readLogs(); !done) return done.error();
        const bool startsAtCreation =
            !events_.empty() && events_.front().version.change == Version::Change::Created;
        if (reachedStart_ && !startsAtCreation)
            if (const auto done = readSnapshot(); !done) return done.error();

        for (std::size_t index = 0; index < events_.size(); ++index) {
            add(events_[index]);
            if (const auto done = addUnlistedExpiry(index + 1); !done) return done.error();
        }

        if (result_.list.size() > limits_.versions) {
            const std::size_t excess = result_.list.size() - limits_.versions;
            result_.list.erase(result_.list.begin(),
                               result_.list.begin() + static_cast<std::ptrdiff_t>(excess));
            result_.omitted += excess;
        }
        return std::move(result_);
    }

  private:
    bool proceed(std::uint64_t done, std::uint64_t total) const {
        return !progress_ || progress_({stage_, done, total});
    }

    // Appends the events of one transaction, newest first.
    Result<void> readEvents(Position position) {
        const auto txn = directory_.read(position);
        if (!txn) return txn.error();
        const auto before = static_cast<std::ptrdiff_t>(events_.size());
        forEachZnodeChange(*txn, [&](const ZnodeChange& change) {
            if (change.path == path_) events_.push_back(versionEventOf(txn->header, change));
        });
        std::reverse(events_.begin() + before, events_.end());
        return {};
    }

    Result<void> readLogs() {
        std::vector<Position> left = directory_.candidatesFor(path_);
        left.erase(std::ranges::lower_bound(left, directory_.countUpTo(upTo_)), left.end());

        const std::size_t total = std::min(left.size(), limits_.versions);
        std::size_t bytes = 0;
        for (; !left.empty() && events_.size() < limits_.versions && bytes <= limits_.bytes;
             left.pop_back()) {
            if (!proceed(events_.size(), total)) return cancelled();
            std::size_t index = events_.size();
            if (auto done = readEvents(left.back()); !done) return done;
            for (; index < events_.size(); ++index) {
                bytes += directory_.placeOf(left.back()).bytes;
                events_[index].listed = index == 0 || bytes <= limits_.bytes;
                result_.omitted += events_[index].listed ? 0 : 1;
            }
        }

        truncated_ = !left.empty() || result_.omitted > 0;
        result_.omitted += left.size();
        if (auto done = lookBack(left); !done) return done;
        reachedStart_ = left.empty();
        std::ranges::reverse(events_);
        return {};
    }

    // Continues to the znode's creation, but skips the values that no listed version inherits.
    Result<void> lookBack(std::vector<Position>& left) {
        bool hasValue = false;
        for (std::size_t reads = 0; !left.empty() && reads < kVersionLookBack; left.pop_back()) {
            if (events_.empty() || events_.back().version.change == Version::Change::Created) break;
            if (hasValue && directory_.typeAt(left.back()) == jute::OpCode::SetData) continue;
            if (!proceed(reads++, 0)) return cancelled();

            std::size_t index = events_.size();
            if (auto done = readEvents(left.back()); !done) return done;
            for (; index < events_.size(); ++index) {
                Version& version = events_[index].version;
                events_[index].listed = false;
                if (hasValue) version.value.reset();
                hasValue = hasValue || version.value != nullptr;
            }
        }
        return {};
    }

    // Reads the oldest snapshot from which the logs lead to the first event, or else the newest one.
    Result<void> readSnapshot() {
        const Zxid first = events_.empty() ? upTo_ : events_.front().version.zxid;
        const std::vector<DataFile>& files = directory_.files().snapshots;
        std::size_t start = 0;
        while (start + 1 < files.size() && logCoverage(directory_, files[start].zxid, first).gap)
            ++start;

        for (std::size_t offset = 0; offset < files.size(); ++offset) {
            SnapshotZnodeFinder finder(path_);
            const auto read = visitSnapshot(files[(start + offset) % files.size()], finder, progress_);
            if (!read && isCancelled(read.error())) return read.error();
            // A damaged snapshot is used only if no other one is left.
            if (!read && offset + 1 < files.size()) continue;
            if (finder.stat) insertSnapshotEvent(*finder.stat, std::move(finder.version));
            break;
        }
        return {};
    }

    void insertSnapshotEvent(const tree::StatPersisted& stat, Version version) {
        if (loggedPosition(directory_, stat.czxid)) return;
        const bool valueIsLogged = loggedPosition(directory_, stat.mzxid).has_value();
        const bool hasOwnValue = !valueIsLogged && stat.mzxid <= upTo_;
        version.change = Version::Change::Snapshot;
        version.zxid = hasOwnValue ? stat.mzxid : stat.czxid;
        if (version.zxid > upTo_) return;

        version.time = {stat.mtime};
        version.version = hasOwnValue ? stat.version : 0;
        version.ephemeral = tree::ownerKind(stat.ephemeralOwner, true) == tree::OwnerKind::Session;
        if (!hasOwnValue) version.value.reset();

        const auto after = std::ranges::find_if(
            events_, [&version](const VersionEvent& event) { return event.version.zxid > version.zxid; });
        // If the snapshot has the ACL of a logged change, the ACL before that change is unknown.
        for (auto event = after; event != events_.end() && !endsZnode(event->version); ++event)
            if (event->version.change == Version::Change::AclSet && event->aclVersion <= stat.aversion)
                version.acl.reset();

        const SessionId owner = version.ephemeral ? stat.ephemeralOwner : 0;
        if (hasOwnValue && truncated_) ++result_.omitted;
        events_.insert(after, {std::move(version), owner, 0, hasOwnValue && !truncated_});
    }

    // Completes a version from the previous one and adds it to the result.
    void add(const VersionEvent& event) {
        Version version = event.version;
        const bool begins =
            version.change == Version::Change::Created || version.change == Version::Change::Snapshot;
        if (previous_ && !begins && !endsZnode(*previous_)) {
            version.ephemeral = version.ephemeral || previous_->ephemeral;
            if (version.change != Version::Change::ValueSet) version.version = previous_->version;
            if (version.change == Version::Change::AclSet) version.value = previous_->value;
            if (version.change == Version::Change::ValueSet) version.acl = previous_->acl;
        }

        if (previous_ && version.value && previous_->value && *version.value == *previous_->value)
            version.value = previous_->value;
        version.afterGap = previous_ && std::ranges::any_of(directory_.gaps(), [&](const Gap& gap) {
                               return gap.after >= previous_->zxid && gap.after < version.zxid;
                           });

        if (begins || endsZnode(version)) owner_ = event.owner;
        previous_ = version;
        if (event.listed) result_.list.push_back(std::move(version));
    }

    // Before 3.6, a closeSession does not name the znodes that it deletes. This function looks for it between
    // the previous version of an ephemeral znode and the event `next`.
    Result<void> addUnlistedExpiry(std::size_t next) {
        const bool isLast = next == events_.size();
        if (owner_ == 0 || !previous_ ||
            (!isLast && events_[next].version.change != Version::Change::Created))
            return {};

        const Position end = directory_.countUpTo(isLast ? upTo_ : events_[next].version.zxid);
        for (Position position = directory_.countUpTo(previous_->zxid); position < end; ++position) {
            if (directory_.typeAt(position) != jute::OpCode::CloseSession) continue;
            if (!proceed(position, end)) return cancelled();
            const auto txn = directory_.read(position);
            if (!txn) return txn.error();
            if (!closesWithoutPaths(*txn)) break;
            if (txn->header.clientId != owner_) continue;

            VersionEvent expiry = versionEventOf(
                txn->header, {ZnodeChange::Kind::Delete, path_, nullptr, nullptr, 0, true, true});
            expiry.listed = isLast || events_[next - 1].listed;
            add(expiry);
            break;
        }
        return {};
    }

    const DataDirectory& directory_;
    const std::string& path_;
    const VersionLimits limits_;
    const OnProgress& progress_;
    const Zxid upTo_;
    const Sentence stage_ = Core::tr("Reading the versions of the znode");
    std::vector<VersionEvent> events_; // Oldest first, once the logs have been read.
    bool truncated_ = false, reachedStart_ = false;
    std::optional<Version> previous_;
    SessionId owner_ = 0; // The session that owns the znode after the previous version.
    Versions result_;
};

} // namespace

Result<Versions> versionsOf(const DataDirectory& directory, const std::string& path, VersionLimits limits,
                            const OnProgress& progress) {
    if (Sentence fault = tree::pathFault(path)) return Error{Errc::Malformed, std::move(fault)};
    return VersionCollector(directory, path, limits, progress).collect();
}

Verdict historyVerdict(const DataDirectory& directory, const TypedRange& range, const Versions& versions) {
    Verdict verdict = logVerdict(directory, range);
    if (std::ranges::any_of(versions.list, &Version::afterGap)) verdict.omit(damagedLogs());
    return verdict;
}

} // namespace zk::inspect
