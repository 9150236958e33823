// Audit compares what the user requested in one tab, and what the console reported there, with the server's
// log. Each check throws a Violation if the console has broken a rule.
#pragma once

#include "tests/ui/seeded/desktop.h"
#include "undo/history.h"

#include <stdexcept>

namespace viv::test {

struct Violation : std::runtime_error {
    Violation(const std::string& rule, const std::string& details) : runtime_error(rule + ": " + details) {}
};

class Audit {
  public:
    Audit(Desktop& desktop, int tab);

    // These record what the user did, with the paths that were on the screen.
    // No letter is typed twice in a run. `previous` is the letter that was typed just before it, or 0.
    void typed(const std::string& path, char letter, char previous);
    // Records a value that the user saw in an editor, and may therefore save.
    void composed(const std::string& path, const std::string& value) { values_[path].insert(value); }
    void requestedSave(const std::string& path) { saves_.insert(path); }
    void requestedDeletion(const std::string& root) { deletions_.insert(root); }
    void requestedCopy(const std::string& destination) { copies_.insert(destination); }
    // An undo may change a znode that was on screen, or a subtree that the user has confirmed in a dialog.
    void requestedUndo(const std::string& path) { visibleUndos_.insert(path); }
    void confirmedUndo(const std::string& root) { confirmedUndos_.insert(root); }
    // Records that the user has given up the text typed for this znode.
    void discarded(const std::string& path);
    void setLocked(bool locked) { locked_ = locked; }
    bool isLocked() const { return locked_; }

    // Checks the writes and reports since the last call.
    void check();

    // The other checks require that the faults have ended and that the tab is in front.
    void checkAllWritesWereReported();
    void checkScreen();
    void checkTypedTextIsReachable();
    // Call this after undoing all changes.
    void checkTreeIsRestored();
    // Returns true if another client's changes can prevent an undo from restoring this znode.
    bool isAffectedByOthers(const std::string& path) const;
    // Records that the copy of a move must stay, because its source could not be restored.
    void keepsCopyAt(const std::string& root) { keptCopies_.insert(root); }

  private:
    struct Letter {
        std::set<std::string>
            paths; // The znode for which it was typed, and the paths to which that has moved.
        char previous;
        bool discarded = false;
    };
    void checkNewLetters(const LoggedWrite& write);
    bool wasRequested(const LoggedWrite& write) const;
    void checkReport(const zk::undo::Change& change);
    void followMove(const std::string& from, const std::string& to);
    void readMessages();
    std::string textMovedToOtherTab(const std::set<std::string>& paths);
    std::set<std::string> childrenOf(const std::string& path) const;

    Desktop& desktop_;
    RemoteServer& server_;
    const int tab_;
    const RemoteServer::Tree original_;
    const std::size_t firstWrite_;
    std::size_t checked_;
    int lastChange_ = 0, writeRequests_ = 0;
    bool locked_, reportedUnknown_ = false;
    std::map<char, Letter> unsaved_;
    std::map<std::string, std::set<std::string>> values_;
    std::set<std::string> saves_, deletions_, copies_, visibleUndos_, confirmedUndos_, keptCopies_;
    QString message_;
};

} // namespace viv::test
