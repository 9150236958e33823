// Selects the deletions that a user is looking for, and the state from which to restore them.
#include "acts/names.h"
#include "base/characters.h"
#include "inspect/deletion_search.h"
#include "inspect/moment.h"
#include "inspect/omissions.h"
#include "inspect/operations.h"
#include "inspect/txn_index.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace zk::inspect {

namespace {

// Keeps the deletions that the limits select. It receives them in any order.
class DeletionList {
  public:
    // `text` is in lower case.
    DeletionList(const std::string& text, DeletionLimits limits)
        : exactEnding_(text.starts_with('/') ? text : "/" + text), limits_(limits) {}

    void add(Deletion deletion) {
        const bool isExact = lowered(deletion.path).ends_with(exactEnding_);
        if (isExact || deletion.znodes > 1) {
            notable_.emplace(std::tuple(isExact, deletion.znodes, keyOf(deletion)), deletion);
            if (notable_.size() > limits_.notable) notable_.erase(std::prev(notable_.end()));
        } else if (limits_.collapsesSiblings && looksSequential(deletion.path)) {
            return collapse(std::move(deletion));
        }
        addToLatest(std::move(deletion));
    }

    std::vector<Deletion> finish() {
        for (auto& [parent, newest] : siblings_)
            addToLatest(std::move(newest));

        std::vector<Deletion> list;
        for (auto& [rank, deletion] : notable_) {
            latest_.erase(keyOf(deletion));
            list.push_back(std::move(deletion));
        }
        for (auto& [key, deletion] : latest_)
            list.push_back(std::move(deletion));
        return list;
    }

  private:
    using Key = std::pair<Zxid, std::string>;
    static Key keyOf(const Deletion& deletion) { return {deletion.zxid, deletion.path}; }

    void addToLatest(Deletion deletion) {
        const Key key = keyOf(deletion);
        latest_.emplace(key, std::move(deletion));
        if (latest_.size() > limits_.latest) latest_.erase(std::prev(latest_.end()));
    }

    // The siblings in a recursive delete are kept apart from those that the application has deleted.
    void collapse(Deletion deletion) {
        const Key parent(deletion.deletedWith ? deletion.lastIntact : Zxid(), tree::parentOf(deletion.path));
        const auto [entry, isFirst] = siblings_.try_emplace(parent, deletion);
        if (isFirst) return;

        Deletion& newest = entry->second;
        deletion.olderSiblings = ++newest.olderSiblings;
        if (deletion.zxid > newest.zxid) newest = std::move(deletion);
    }

    const std::string exactEnding_;
    const DeletionLimits limits_;
    std::map<std::tuple<bool, std::size_t, Key>, Deletion, std::greater<>> notable_;
    std::map<Key, Deletion, std::greater<>> latest_;
    std::map<Key, Deletion> siblings_;
};

// Returns the position after the last transaction that may have deleted the znode or one of its ancestors.
Position endOfDeletions(const DataDirectory& directory, std::string_view path) {
    const TxnIndex& index = directory.index();
    Position end = 0;
    for (; path.size() > 1; path = tree::parentOf(path))
        for (const Position position : directory.candidatesFor(path))
            if (index.countApplied(index[position], OpKind::Delete) > 0) end = std::max(end, position + 1);
    return end;
}

} // namespace

Result<std::vector<Deletion>> findDeleted(const DataDirectory& directory, std::string_view text,
                                          DeletionLimits limits, const OnProgress& progress) {
    Filter filter;
    filter.words.emplace_back(text);
    if (const auto possible = checkCanMatch(filter); !possible) return possible.error();

    const std::string wanted = lowered(text);
    DeletionList list(wanted, limits);
    DeletionQuery query;
    query.matches = [&wanted](std::string_view path) {
        return acts::matchesName(
            path, [&](std::string_view form) { return lowered(form).find(wanted) != std::string::npos; });
    };
    query.take = [&list](Deletion deletion) {
        list.add(std::move(deletion));
        return true;
    };

    if (const auto searched = searchDeletions(directory, directory.size(), query, progress); !searched)
        return searched.error();
    return list.finish();
}

Verdict deletionVerdict(const DataDirectory& directory, std::size_t found) {
    Verdict verdict = logVerdict(directory);
    if (found > 0) verdict.setFound(Core::tr("%1 {deletion was|deletions were} found.", found));
    if (directory.size() == 0) {
        const Sentence statement = Core::tr("The files contain no transactions.");
        verdict.setExamined(statement, statement);
        return verdict;
    }

    const Zxid first = directory.zxidAt(0), last = directory.zxidAt(directory.size() - 1);
    if (!logsStartAtOrigin(directory) && found == 0)
        verdict.omit({"older-logs", Core::tr("The logs begin at %1.", isoTime(directory.timeAt(0))),
                      Core::tr("If the znode was deleted earlier, search an older backup."),
                      Verdict::Omission::Effect::NarrowsScope});

    verdict.setExamined(
        Core::tr("The logs, which end at zxid %1, contain no matching deletion.", hex(last)),
        Core::tr("No matching deletion was found from zxid %1 to %2.", hex(first), hex(last)));
    return verdict;
}

Result<std::optional<Deletion>> deletionBefore(const DataDirectory& directory, const std::string& path,
                                               Zxid zxid, const OnProgress& progress) {
    VersionLimits limits;
    limits.versions = 1;
    limits.upTo = zxid;
    const auto versions = versionsOf(directory, path, limits, progress);
    if (!versions) return versions.error();
    if (versions->list.empty()) return std::optional<Deletion>();
    const Version& last = versions->list.back();
    if (last.change != Version::Change::Deleted && last.change != Version::Change::Expired)
        return std::optional<Deletion>();

    Deletion deletion{path, last.zxid, last.time, last.session, 1, zxidBefore(directory, last.zxid)};
    deletion.ephemeral = last.ephemeral && last.change == Version::Change::Expired;
    if (deletion.ephemeral) return std::optional(deletion); // It was not part of a recursive delete.

    DeletionQuery query;
    query.matches = [&path](std::string_view other) { return tree::isAtOrBelow(other, path); };
    query.take = [&deletion](const Deletion& found) {
        if (found.path != deletion.path || found.zxid < deletion.zxid || found.lastIntact >= deletion.zxid)
            return true;
        deletion.znodes = found.znodes;
        deletion.lastIntact = found.lastIntact;
        deletion.deletedWith = found.deletedWith;
        return false;
    };

    const Position end = std::max(directory.countUpTo(last.zxid), endOfDeletions(directory, path));
    if (const auto searched = searchDeletions(directory, end, query, progress); !searched)
        return searched.error();
    return std::optional(deletion);
}

} // namespace zk::inspect
