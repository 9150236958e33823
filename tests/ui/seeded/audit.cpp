#include "tests/ui/seeded/audit.h"

#include "base/join.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/notice_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/node_page.h"

#include <algorithm>

namespace viv::test {

using zk::tree::isAtOrBelow;

static std::string describeWrite(const LoggedWrite& write) {
    if (!write.after) return "deleted " + write.path;
    const QString value = fromUtf8(*write.after).replace(u'\n', QStringLiteral("\\n"));
    return (write.before ? "set " : "created ") + write.path + " = \"" + value.toStdString() + "\"";
}

static bool isInAnySubtree(const std::string& path, const std::set<std::string>& roots) {
    return std::ranges::any_of(roots, [&](const std::string& root) { return isAtOrBelow(path, root); });
}

Audit::Audit(Desktop& desktop, int tab)
    : desktop_(desktop), server_(desktop.server(tab)), tab_(tab), original_(server_.tree()),
      firstWrite_(server_.log.size()), checked_(firstWrite_), locked_(tab == Desktop::kProduction) {}

void Audit::typed(const std::string& path, char letter, char previous) {
    unsaved_[letter] = {{path}, previous};
}

void Audit::discarded(const std::string& path) {
    for (auto& [character, letter] : unsaved_)
        if (letter.paths.contains(path)) letter.discarded = true;
}

void Audit::check() {
    if (std::exchange(writeRequests_, server_.writeRequests) != server_.writeRequests && locked_)
        throw Violation("Write while locked", "the console sent a write to production");
    for (; checked_ < server_.log.size(); ++checked_) {
        const LoggedWrite& write = server_.log[checked_];
        desktop_.note(std::string("    [") + desktop_.session(tab_).name().toStdString() + "] " +
                      (write.byConsole ? "the console " : "another client ") + describeWrite(write));
        if (!write.byConsole) continue;

        // The temporary child that advances a sequence counter is announced in the review, and is not
        // recorded.
        if (write.path.ends_with("/vivarium-counter") &&
            desktop_.steps().find("Advancing the sequence counters takes") != std::string::npos) {
            server_.log[checked_].reported = true;
            continue;
        }
        checkNewLetters(write);
        if (!wasRequested(write)) throw Violation("Unrequested write", describeWrite(write));
    }
    for (const Journal& journal = Journal::of(desktop_.session(tab_)); lastChange_ < journal.lastId();) {
        const zk::undo::Change* const change = journal.change(++lastChange_);
        if (change == nullptr) continue; // A creation with its parents has replaced it.
        checkReport(*change);
        if (!change->movedTo.empty()) followMove(change->roots.front(), change->movedTo);
    }
    if (desktop_.tab() == tab_) readMessages();
}

// An unsaved value follows its znode to the new path.
void Audit::followMove(const std::string& from, const std::string& to) {
    for (auto& [character, letter] : unsaved_)
        for (const std::string& path : std::set(letter.paths)) {
            if (!isAtOrBelow(path, from)) continue;
            const std::string moved = to + path.substr(from.size());
            letter.paths.insert(moved);
            values_[moved].insert(values_[path].begin(), values_[path].end());
        }
}

// A letter must first reach the server in the znode for which it was typed. Later it may be copied.
void Audit::checkNewLetters(const LoggedWrite& write) {
    char previous = 0;
    for (const char character : write.after.value_or("")) {
        if (const auto letter = unsaved_.extract(character)) {
            if (!letter.mapped().paths.contains(write.path))
                throw Violation("Wrong znode", describeWrite(write) + ", typed for " +
                                                   zk::joinWith(letter.mapped().paths, " "));
            if (letter.mapped().previous != 0 && letter.mapped().previous != previous)
                throw Violation("Dropped key", describeWrite(write) + " lacks " + letter.mapped().previous);
        }
        previous = character;
    }
}

bool Audit::wasRequested(const LoggedWrite& write) const {
    const auto isUndone = [&](const LoggedWrite& earlier) {
        // ZooKeeper cannot reject a save if the znode is recreated just before it, with the same version.
        // Undoing that save restores the value that the user had seen, which is that of the deleted znode.
        const bool wasRecreated = write.before && !earlier.after;
        return (earlier.byConsole || earlier.reported || wasRecreated) && earlier.path == write.path &&
               earlier.before == write.after;
    };
    const bool mayUndo = visibleUndos_.contains(write.path) || isInAnySubtree(write.path, confirmedUndos_);
    if (mayUndo && std::ranges::any_of(server_.log, isUndone)) return true;

    if (!write.after) return isInAnySubtree(write.path, deletions_);
    const auto composed = values_.find(write.path);
    if (saves_.contains(write.path) && composed != values_.end() && composed->second.contains(*write.after))
        return true;

    const auto isBelow = [&](const std::string& path) { return isAtOrBelow(path, write.path); };
    const bool isNewParent = !write.before && write.after->empty();
    if (isNewParent && (std::ranges::any_of(saves_, isBelow) || std::ranges::any_of(copies_, isBelow)))
        return true;

    const auto isSource = [&](const LoggedWrite& other) {
        return &other != &write && other.after == write.after;
    };
    return isInAnySubtree(write.path, copies_) && (std::ranges::any_of(desktop_.server(0).log, isSource) ||
                                                   std::ranges::any_of(desktop_.server(1).log, isSource));
}

// The status line and the history show each change with its number of znodes.
void Audit::checkReport(const zk::undo::Change& change) {
    using Kind = zk::undo::Origin::Kind;
    const std::string what = std::to_string(change.count) + " changed at " + change.roots.front();
    desktop_.note("    The history reports " + what);

    const auto belongs = [&](const LoggedWrite& write) {
        const Kind kind = change.origin.kind;
        const bool onlyWrites = kind == Kind::SetValue || kind == Kind::SetAcl || kind == Kind::Create;
        if (write.after ? kind == Kind::Delete : onlyWrites) return false;
        if (change.steps) return std::ranges::count(*change.steps, write.path, &zk::plan::Step::path) > 0;
        return isInAnySubtree(write.path, {change.roots.begin(), change.roots.end()});
    };

    std::set<std::string> found;
    // After a lost response, a deletion by another client cannot be distinguished from the console's own.
    for (const bool own : {true, false})
        for (auto write = server_.log.rbegin(); write != server_.log.rend(); ++write) {
            const bool mayRepeat =
                change.origin.kind == Kind::Create && change.count > 1; // It lists the parents again.
            const bool counts = own ? write->byConsole && (!write->reported || mayRepeat)
                                    : !write->after && server_.outages > 0;
            if (counts && found.size() < change.count && belongs(*write) && found.insert(write->path).second)
                write->reported = true;
        }

    if (found.size() != change.count)
        throw Violation("False success", what + ", but the log has " + std::to_string(found.size()));
}

void Audit::readMessages() {
    QString message = desktop_.window().notices().sentence();
    if (desktop_.dialog() != nullptr)
        message += u' ' + fromUtf8(desktop_.textOf("banner") + desktop_.textOf("detail") +
                                   desktop_.textOf("createProblem"));
    if (std::exchange(message_, message) == message || message.trimmed().isEmpty()) return;
    desktop_.note("    Message: " + message.toStdString());
    if (message.contains(QLatin1String("unknown"), Qt::CaseInsensitive)) reportedUnknown_ = true;
}

// A result may remain unknown only if a later write has destroyed the evidence for a part of its transaction.
void Audit::checkAllWritesWereReported() {
    for (auto write = server_.log.begin(); write != server_.log.end(); ++write) {
        if (!write->byConsole || write->reported) continue;
        // If another client deletes a copy whose response was lost, the copy is made again and reported once.
        const auto repeats = [&](const LoggedWrite& later) {
            return later.reported && later.path == write->path && !later.before &&
                   later.after == write->after;
        };
        if (!write->before && server_.outages > 0 && std::any_of(write + 1, server_.log.end(), repeats))
            continue;
        bool overwritten = false;
        for (auto part = server_.log.begin(); part != server_.log.end(); ++part)
            if (part == write || (write->multi && part->multi == write->multi))
                overwritten |=
                    std::ranges::count(part + 1, server_.log.end(), part->path, &LoggedWrite::path) > 0;
        if (!overwritten || !(reportedUnknown_ || desktop_.find("unknownWrites") != nullptr))
            throw Violation("Unreported write", describeWrite(*write));
    }
}

std::set<std::string> Audit::childrenOf(const std::string& path) const {
    std::set<std::string> children;
    if (path == "/") children.insert("/zookeeper");
    for (const auto& [child, value] : server_.tree())
        if (child != "/" && zk::tree::parentOf(child) == path) children.insert(child);
    return children;
}

void Audit::checkScreen() {
    const auto compare = [this](const char* rule, const std::string& path,
                                const std::set<std::string>& shown) {
        if (!zk::tree::isReserved(path) && shown != childrenOf(path))
            throw Violation(rule, path + " shows [" + zk::joinWith(shown, " ") + "]");
    };

    const TreeModel& tree = desktop_.window().tree().model();
    const QTreeView& view = desktop_.window().tree().view();
    for (QModelIndex row = view.indexAt({1, 1}); row.isValid(); row = view.indexBelow(row)) {
        if (view.visualRect(row).top() > view.height()) break;
        if (!view.isExpanded(row) || !tree.filterOf(row).empty()) continue;
        std::set<std::string> shown;
        for (int child = 0; child < tree.rowCount(row); ++child)
            shown.insert(tree.pathOf(tree.index(child, 0, row)));
        compare("Stale tree", tree.pathOf(row), shown);
    }

    NodePage& page = desktop_.window().page();
    const std::string path = desktop_.textOf("address");
    if (!server_.tree().contains(path)) return;
    if (page.shownPath() != path) throw Violation("Stale editor", path + " is not displayed");
    if (!page.editor().modified() && page.editor().edit().text() != server_.tree().at(path))
        throw Violation("Stale editor", path + " shows " + page.editor().edit().text());

    if (!page.childrenPage().isVisible()) return;
    const ChildrenModel& children = page.childrenPage().model();
    std::set<std::string> shown;
    for (int row = 0; row < children.rowCount(); ++row)
        shown.insert(children.pathAt(row));
    compare("Stale Children tab", path, shown);

    const Table& table = *page.childrenPage().findChild<Table*>();
    for (int row = 0; row < children.rowCount(); ++row) {
        const auto stored = server_.tree().find(children.pathAt(row));
        const bool isVisible =
            table.viewport()->visibleRegion().intersects(table.visualRect(children.index(row, 0)));
        if (isVisible && stored != server_.tree().end() &&
            children.dataAt(row).value_or(zk::client::Data()).bytes.value_or("") != stored->second)
            throw Violation("Stale Children tab", stored->first + " has an old value");
    }
}

// A move between the tabs takes an unsaved value with it, and the user may have saved it there.
std::string Audit::textMovedToOtherTab(const std::set<std::string>& paths) {
    std::string text;
    for (const ZnodeEdit* edit : ZnodeEdits::of(desktop_.session(1 - tab_)).modified())
        if (paths.contains(edit->path())) text += *edit->shown();
    for (const LoggedWrite& write : desktop_.server(1 - tab_).log)
        if (paths.contains(write.path)) text += write.after.value_or("");
    return text;
}

void Audit::checkTypedTextIsReachable() {
    const PendingChanges& pending = PendingChanges::of(desktop_.session(tab_));
    std::string reachable;
    for (int row = 0; row < pending.rowCount(); ++row)
        reachable += pending.values(row).second.value_or("");
    NodePage& page = desktop_.window().page();
    for (const auto& entry : std::map(unsaved_)) {
        if (entry.second.discarded || reachable.find(entry.first) != std::string::npos) continue;
        for (const std::string& path : entry.second.paths) {
            desktop_.goTo(path);
            if (desktop_.runUntil([&] { return page.shownPath() == path; }))
                reachable += page.editor().edit().text();
        }
        if (entry.second.paths.size() > 1) reachable += textMovedToOtherTab(entry.second.paths);
        if (reachable.find(entry.first) == std::string::npos)
            throw Violation("Lost text", std::string(1, entry.first) + " was typed for " +
                                             zk::joinWith(entry.second.paths, " "));
    }
}

// A znode also depends on the existence of its ancestors, and cannot be deleted while it has children.
bool Audit::isAffectedByOthers(const std::string& path) const {
    return std::any_of(server_.log.begin() + std::ptrdiff_t(firstWrite_), server_.log.end(),
                       [&](const auto& write) {
                           if (write.byConsole && write.reported) return false;
                           return write.path == path || (isAtOrBelow(path, write.path) && !write.after) ||
                                  (isAtOrBelow(write.path, path) && !original_.contains(path));
                       });
}

void Audit::checkTreeIsRestored() {
    RemoteServer::Tree different;
    std::ranges::set_symmetric_difference(original_, server_.tree(),
                                          std::inserter(different, different.end()));
    for (const auto& [path, value] : different) {
        const auto isRelated = [&znode = path](const std::string& copy) {
            return isAtOrBelow(znode, copy) || isAtOrBelow(copy, znode);
        };
        if (!isAffectedByOthers(path) && std::ranges::none_of(keptCopies_, isRelated))
            throw Violation("Not restored by undo", path);
    }
}

} // namespace viv::test
