#include "tests/ui/seeded/random_user.h"
#include "tests/ui/support/search_status.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/search_panel.h"
#include "ui/window/views/command_registry.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/node_page.h"

#include <QApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>

#include <array>

namespace viv::test {

using std::chrono::milliseconds;

RandomUser::RandomUser(std::uint64_t seed)
    : random_(seed), roundTripMs_(oneOf(std::array{2, 150, 150, 400})), desktop_(seed, roundTripMs_),
      audits_{{desktop_, Desktop::kStaging}, {desktop_, Desktop::kProduction}} {
    desktop_.note("The round trip takes about " + std::to_string(roundTripMs_) + " ms");
    desktop_.observer = [this] {
        for (Audit& each : audits_)
            each.check();
    };
}

void RandomUser::run(int actions) {
    for (; actions > 0; --actions) {
        if (desktop_.dialog() != nullptr)
            answerDialog();
        else
            performAction();
        desktop_.runFor(oneOf(std::array{0, 40, 200, 600, 1200}));
    }
    desktop_.note("The faults end");
    for (const int tab : {Desktop::kStaging, Desktop::kProduction})
        desktop_.server(tab).loseNextWrite(RemoteServer::Loss::None, {});
    desktop_.runUntil([this] { return !desktop_.server(0).isCut() && !desktop_.server(1).isCut(); });
    finishTab();
    runCommand("connection.next");
    finishTab();
    undoEverything();
}

void RandomUser::performAction() {
    if (audit().isLocked() && random_.chance(0.4)) runCommand("connection.unlock60");
    if (random_.chance(0.3) || shownPath() == "/") goSomewhere();
    if (desktop_.dialog() != nullptr) return;
    const std::uint64_t choice = random_.below(100);
    if (choice < 3) return markRows();
    if (choice < 8) return clickInTree();
    if (choice < 34) return editValue();
    if (choice < 44) return editChild();
    if (choice < 48) return search();
    if (choice < 55) return copyAndPaste();
    disturb(random_.chance(0.6) ? shownPath() : randomPath());
    if (choice < 67) return runAnyCommand();
    if (choice < 71) return deleteAndWait();
    runCommand(oneOf(std::array{"znode.create", "znode.create", "znode.delete", "znode.delete",
                                "znode.rename", "changes.undo", "changes.undo", "changes.commit",
                                "connection.next", "connection.lock"}));
}

void RandomUser::goSomewhere() {
    const std::string path = randomPath();
    desktop_.note("Go to " + path);
    desktop_.goTo(path);
    if (desktop_.dialog() == nullptr && selectedPaths() != std::vector{shownPath()})
        throw Violation("Hidden target", "keys still apply to " + selectedPaths().front());
    desktop_.runFor(roundTripMs_ * int(random_.below(6)));
}

void RandomUser::copyAndPaste() {
    runCommand(random_.chance(0.6) ? "znode.copy" : "znode.cut");
    if (random_.chance(0.4)) runCommand("connection.next");
    goSomewhere();
    disturb(shownPath());
    runCommand("znode.paste");
}

void RandomUser::disturb(const std::string& path) {
    RemoteServer& server = desktop_.server();
    const milliseconds delay(random_.below(400)), outage(random_.chance(0.7) ? 800 : 9000);
    const std::string value = std::to_string(9000 + ++serial_);
    const auto fault = [&](const std::string& when) {
        desktop_.note("    The link fails for " + std::to_string(outage.count()) + " ms " + when);
    };

    if (path.size() < 2 || zk::tree::isReserved(path)) return;
    switch (random_.below(18)) {
    case 0: return server.changeLater(delay, path, value);
    case 1: return server.changeLater(delay, path + "/o" + value, value);
    case 2: server.changeLater(delay + milliseconds(random_.below(600)), path, value); [[fallthrough]];
    case 3: return server.changeLater(delay, path, std::nullopt);
    case 4: fault("now"); return server.cutLink(outage);
    case 5: fault("before the next write"); return server.loseNextWrite(RemoteServer::Loss::Request, outage);
    case 6:
    case 7: fault("after the next write"); return server.loseNextWrite(RemoteServer::Loss::Response, outage);
    default: return;
    }
}

void RandomUser::clickInTree() {
    NodeTree& tree = desktop_.window().tree();
    const std::string path = randomPath();
    if (!desktop_.click(tree.view(), tree.model().indexOf(path))) return;
    const char* const key = oneOf(std::array{"Right", "Right", "Left", "Up", "Down"});
    desktop_.note("Click " + path + " in the tree, and press " + key);
    desktop_.press(key);
}

void RandomUser::markRows() {
    for (std::uint64_t rows = 1 + random_.below(3); rows > 0; --rows)
        runCommand("marks.toggle");
}

// A user who repeats Del expects it to apply to the same znode after a failure, and else to a sibling.
void RandomUser::deleteAndWait() {
    const std::string path = shownPath();
    if (selectedPaths() != std::vector{path}) return;
    runCommand("znode.delete");
    if (desktop_.find("delete") == nullptr) return;

    const std::size_t writes = desktop_.server().log.size();
    confirmDialog();
    desktop_.runFor(200 + 8 * roundTripMs_);

    const std::string next = desktop_.window().tree().openPath();
    const bool isSibling = next != "/" && zk::tree::parentOf(next) == zk::tree::parentOf(path);
    const bool hasFailed = desktop_.server().log.size() == writes && desktop_.server().tree().contains(path);
    if (next != path && (hasFailed || !isSibling))
        throw Violation("Wrong selection", next + " is selected after Del on " + path);
}

// The user looks at the keyboard while typing, and stops only for a dialog.
std::string RandomUser::typeLetters(const std::string& path) {
    std::string text;
    while (text.size() < 3 && !letters_.empty() && desktop_.dialog() == nullptr) {
        audit().typed(path, letters_.back(), text.empty() ? '\0' : text.back());
        text += letters_.back();
        letters_.pop_back();
        desktop_.note(std::string("Type ") + text.back());
        desktop_.type({text.back()});
        NodePage& page = desktop_.window().page();
        if (page.path() == path) audit().composed(path, page.editor().edit().text());
        desktop_.runFor(oneOf(std::array{20, 100, 240}));
    }
    return text;
}

void RandomUser::editValue() {
    const std::string path = shownPath();
    ValueEditor& editor = desktop_.window().page().editor();
    if (!editor.isVisible()) desktop_.press("Alt+0");
    if (zk::tree::isReserved(path) || editor.edit().isReadOnly() || !desktop_.click(&editor.edit())) return;

    desktop_.note("Click in the editor of " + path);
    desktop_.press("Ctrl+End");
    disturb(path);
    typeLetters(path);
    if (desktop_.dialog() != nullptr) return;

    const std::uint64_t choice = random_.below(10);
    if (choice < 5 && desktop_.find("recreate") != nullptr) {
        desktop_.note("Click Recreate");
        recordRequest("value.save");
        desktop_.click(desktop_.find("recreate"));
    } else if (choice < 6) {
        runCommand("value.save");
    } else if (choice == 6) {
        runCommand("value.collect");
    } else if (choice == 7 && desktop_.window().page().mayDo("discard")) {
        runCommand("value.discard");
    }
}

void RandomUser::editChild() {
    ChildrenPage& page = desktop_.window().page().childrenPage();
    const ChildrenModel& model = page.model();
    if (!page.isVisible() || model.rowCount() == 0) {
        const std::string parent = oneOf(std::array{"/app", "/app", "/x"});
        desktop_.note("Open the Children tab of " + parent);
        desktop_.goTo(parent);
        desktop_.press("Alt+5");
        desktop_.runFor(100 + roundTripMs_ * int(3 + random_.below(5)));
    }

    if (desktop_.dialog() != nullptr || model.rowCount() == 0 || audit().isLocked() || letters_.empty())
        return;
    const int row = int(random_.below(std::size_t(model.rowCount())));
    const std::string path = model.pathAt(row);
    if (zk::tree::isReserved(path) || !desktop_.click(*page.findChild<Table*>(), model.index(row, 0))) return;

    desktop_.note("Press F2 on " + path);
    desktop_.press("F2");
    audit().discarded(path); // Typing replaces the selected text.
    disturb(path);
    audit().composed(path, typeLetters(path));
    if (desktop_.dialog() != nullptr || page.edit() == nullptr || random_.chance(0.2)) return;

    const bool saves = random_.chance(0.85);
    if (saves)
        audit().requestedSave(path);
    else
        audit().discarded(path);
    desktop_.note(saves ? "Press Enter" : "Press Esc");
    desktop_.press(saves ? "Return" : "Esc");
}

void RandomUser::search() {
    const auto panel = [this] { return desktop_.window().findChild<SearchPanel*>(); };
    if (panel() == nullptr || panel()->visibleRegion().isEmpty()) runCommand("znode.search");
    if (random_.chance(0.5)) runCommand("connection.next");
    if (desktop_.dialog() != nullptr) return;

    desktop_.note("Search for \"only\" below /");
    for (const auto& [field, text] : {std::pair{"root", "/"}, {"text", "only"}}) {
        if (!desktop_.click(panel()->findChild<QLineEdit*>(QLatin1String(field)))) return;
        desktop_.press("Ctrl+A");
        desktop_.enter(text);
    }

    const std::size_t writes = desktop_.server().log.size();
    disturb(shownPath());
    desktop_.press("Return");
    const auto* button = panel()->findChild<QPushButton*>(QStringLiteral("go"));
    if (!desktop_.runUntil([&] { return !button->text().contains(QLatin1String("Stop")); }))
        throw Violation("Endless search", desktop_.textOf("state"));

    if (desktop_.server().log.size() != writes ||
        !isCompleteSearch(QString::fromStdString(desktop_.textOf("state"))))
        return;
    const QAbstractItemModel& results = *panel()->findChild<Table*>()->model();
    std::set<std::string> found, expected;
    for (int row = 0; row < results.rowCount(); ++row)
        found.insert(results.index(row, 0).data().toString().toStdString());
    for (const auto& [path, value] : desktop_.server().tree())
        if (zk::tree::nameOf(path).starts_with("only")) expected.insert(path);
    if (found != expected) throw Violation("Wrong search results", desktop_.textOf("state"));
}

// Every command of the registry is used, except those that leave the browser, need a file, show the value as
// something other than text, or turn off the live updates on which the checks rely.
void RandomUser::runAnyCommand() {
    static const QRegularExpression excluded(QStringLiteral(
        "^(lab|help|workspace|theme|tree\\.live|window\\.(quit|settings)|connection\\.(open|close|edit))|"
        "File$|export|import|(up|down)load|znode\\.compare|value\\.view|[zZ]oom"));
    std::vector<std::string> ids;
    for (const CommandAction* command : desktop_.window().registry().commands())
        if (command->isAvailable() && !command->id.contains(excluded))
            ids.push_back(command->id.toStdString());
    runCommand(oneOf(ids));
}

void RandomUser::runCommand(const std::string& id) {
    if (desktop_.dialog() != nullptr) return;
    commandPath_ = shownPath();
    desktop_.note("Run " + id + " on " +
                  desktop_.session(desktop_.tab()).describe(fromUtf8(commandPath_)).toStdString());
    if (id == "changes.undo" && random_.chance(0.7)) desktop_.window().tree().view().setFocus();
    recordRequest(id);
    if (!desktop_.runCommand(id)) return desktop_.note("    The command is unavailable");
    if (const ZnodeEdit* edit = desktop_.window().page().activeEdit(); edit && id == "changes.undo")
        audit().composed(edit->path(), *edit->shown());
    if (id == "valueTab.close" && desktop_.dialog() != nullptr) desktop_.press("Return");
    if (id == "valueTab.close" && desktop_.window().page().path().empty()) desktop_.goTo(commandPath_);
    if (id == "connection.lock") audit().setLocked(true);
}

std::string RandomUser::editedPath() {
    const ChildrenPage& children = desktop_.window().page().childrenPage();
    return children.isVisible() && children.edit() != nullptr ? children.edit()->path() : shownPath();
}

std::vector<std::string> RandomUser::selectedPaths() {
    const std::vector<std::string> marked = desktop_.window().tree().model().markedPaths();
    return marked.empty() ? std::vector{shownPath()} : marked;
}

// A command that is not listed here must not write.
void RandomUser::recordRequest(const std::string& id) {
    const PendingChanges& pending = PendingChanges::of(desktop_.session(desktop_.tab()));
    NodePage& page = desktop_.window().page();

    if (id == "value.save" || id == "value.review" || id == "value.collect" || id == "value.recreate") {
        audit().requestedSave(editedPath());
        audit().composed(page.path(), page.editor().edit().text());
    }
    if (id == "value.collect" && pending.rowOf(editedPath()) >= 0) audit().discarded(editedPath());
    if (id == "value.saveAll")
        for (const ZnodeEdit* edit : ZnodeEdits::of(desktop_.session(desktop_.tab())).modified()) {
            audit().requestedSave(edit->path());
            audit().composed(edit->path(), *edit->shown());
        }
    if (id == "value.discard" || id == "valueTab.close") audit().discarded(page.path());
    if (id == "changes.discard")
        for (int row = 0; row < pending.rowCount(); ++row)
            audit().discarded(pending.pathAt(row));

    if (id == "znode.delete" || id == "marks.delete" || id == "znode.cut")
        for (const std::string& path : selectedPaths())
            audit().requestedDeletion(path);
    if (id == "children.delete")
        for (const QModelIndex& row :
             page.childrenPage().findChild<Table*>()->selectionModel()->selectedRows())
            audit().requestedDeletion(page.childrenPage().model().pathAt(row.row()));
    if (id == "search.delete")
        for (const QModelIndex& row : desktop_.window()
                                          .findChild<SearchPanel*>()
                                          ->findChild<Table*>()
                                          ->selectionModel()
                                          ->selectedRows())
            audit().requestedDeletion(row.data().toString().toStdString());
    if (id == "znode.rename" || id == "value.collectDeletion") audit().requestedDeletion(shownPath());

    if (id == "znode.paste") audit().requestedCopy(shownPath());
    if (id == "changes.undo") recordUndo();
    if (id.starts_with("connection.unlock")) audit().setLocked(false);
}

// A key acts on what the user is looking at. If that is an unsaved edit, Ctrl+Z must not write at all.
void RandomUser::recordUndo() {
    NodePage& page = desktop_.window().page();
    ChildrenPage& children = page.childrenPage();
    const bool editsChild = children.isVisible() && children.edit() != nullptr && children.edit()->modified();
    if (editsChild || (page.editor().isVisible() && page.editor().modified()))
        return audit().discarded(editedPath());

    audit().requestedUndo(shownPath());
    const QModelIndex child = children.findChild<Table*>()->currentIndex();
    if (children.isVisible() && child.isValid()) audit().requestedUndo(children.model().pathAt(child.row()));
}

// Confirming an undo allows it to change the subtree that the dialog names, or any if it lists several.
void RandomUser::recordConfirmation() {
    const QString title = desktop_.dialog()->windowTitle();
    const auto allow = [this](const QString& text) {
        static const QRegularExpression onePath(QStringLiteral("/[^ ?]*(?=\\??$)"));
        const std::string root = onePath.match(text).captured().toStdString();
        const int tab = text.contains(u"staging") ? Desktop::kStaging : Desktop::kProduction;
        audits_[tab].confirmedUndo(root.empty() ? "/" : root);
    };

    const bool undoesMove = title.startsWith(u"Move back");
    if (undoesMove || title.startsWith(u"Undo") || title.startsWith(u"Restore")) allow(title);
    if (undoesMove) allow(fromUtf8(desktop_.textOf("source")));
}

void RandomUser::answerDialog() {
    QWidget* const dialog = desktop_.dialog();
    desktop_.note("Dialog: " + dialog->windowTitle().toStdString());
    if (random_.chance(0.12)) {
        desktop_.note("Press Esc");
        return desktop_.press("Esc");
    }

    if (qobject_cast<CreateDialog*>(dialog) != nullptr) return fillCreateDialog();
    if (desktop_.find("place") != nullptr) {
        const std::string name = "r" + std::to_string(++serial_);
        const std::string path = zk::tree::join(zk::tree::parentOf(commandPath_), name);
        audit().requestedCopy(path);
        desktop_.note("Enter the path " + path);
        desktop_.press("Ctrl+A");
        desktop_.enter(path);
        return desktop_.press("Return");
    }

    if (dialog->objectName() == QLatin1String("conflict") && random_.chance(0.3)) {
        const std::string target = desktop_.textOf("writeTarget");
        audits_[target.starts_with("staging") ? 0 : 1].discarded(target.substr(target.find('/')));
        desktop_.note("Discard the edit");
        desktop_.click(desktop_.find("discard"));
        return;
    }

    if (random_.chance(0.3)) disturb(commandPath_);
    confirmDialog();
}

void RandomUser::fillCreateDialog() {
    if (!desktop_.textOf("name").empty()) {
        desktop_.note("Cancel the dialog");
        return static_cast<QDialog*>(desktop_.dialog())->reject();
    }

    const std::string value = std::to_string(5000 + ++serial_);
    const std::string name = (random_.chance(0.2) ? "p/n" : "n") + value;
    // Directly after creating a setting, the dialog proposes a sibling of it.
    const std::string parent = desktop_.dialog()->windowTitle().section(u' ', -1).toStdString();
    const bool isSibling =
        commandPath_.find("/n5") != std::string::npos && parent == zk::tree::parentOf(commandPath_);
    const std::string path = zk::tree::join(isSibling ? parent : commandPath_, name);

    audit().composed(path, value);
    audit().requestedSave(path);

    desktop_.note("Create " + path);
    desktop_.enter(name);
    desktop_.click(desktop_.find("newValue"));
    desktop_.enter(value);
    desktop_.click(desktop_.find(random_.chance(0.8) ? "create" : "keepCreation"));
}

// Waits until the dialog offers its main button, and clicks it. A dialog without one is closed.
void RandomUser::confirmDialog() {
    const QPointer<QWidget> dialog = desktop_.dialog();
    if (dialog) recordConfirmation();
    for (int attempt = 0; attempt < 30 && dialog && dialog == desktop_.dialog(); ++attempt) {
        if (auto* field = qobject_cast<QLineEdit*>(desktop_.find("name")); field && field->text().isEmpty()) {
            static const QRegularExpression wanted(QStringLiteral("\\d+"));
            desktop_.click(field);
            desktop_.enter(wanted.match(field->accessibleName()).captured().toStdString());
        }
        for (const char* name : {"confirmAction", "act", "delete", "write", "undo", "commit", "overwrite"}) {
            const std::string label = desktop_.textOf(name);
            if (desktop_.click(desktop_.find(name))) return desktop_.note("Click " + label);
        }
        desktop_.runFor(200);
    }
    if (!dialog || dialog != desktop_.dialog()) return;
    desktop_.note("Press Esc");
    desktop_.press("Esc");
}

void RandomUser::closeDialogs() {
    for (int attempt = 0; desktop_.dialog() != nullptr; ++attempt) {
        const std::string title = desktop_.dialog()->windowTitle().toStdString();
        if (attempt == 10) throw Violation("Endless dialog", title);
        desktop_.note("Close the dialog: " + title);
        desktop_.dialog()->close();
        desktop_.runFor(8000);
    }
}

void RandomUser::finishTab() {
    desktop_.runFor(6000 + 25 * roundTripMs_);
    closeDialogs();
    audit().checkAllWritesWereReported();
    audit().checkScreen();
    audit().checkTypedTextIsReachable();

    if (audit().isLocked()) runCommand("connection.unlock60");
    audit().confirmedUndo("/");
}

// A move can involve both tabs, so their changes are undone together, the newest first.
void RandomUser::undoEverything() {
    std::map<std::string, RecordedChange, std::greater<>> changes;
    for (const int tab : {Desktop::kStaging, Desktop::kProduction}) {
        const Journal& journal = Journal::of(desktop_.session(tab));
        for (int row = 0; row < journal.rowCount(); ++row)
            changes[journal.changeAt(row).name] = {&desktop_.session(tab), journal.idAt(row)};
    }

    for (const auto& [name, change] : changes) {
        Journal& journal = Journal::of(*change.session);
        const int row = journal.rowOf(change.id);
        if (change.find()->reverts || !journal.whyNot(row).isEmpty()) continue;

        desktop_.note("Undo change " + std::to_string(change.id) + " of " + change.find()->roots.front());
        const auto awaitUndo = [this, undone = change] {
            desktop_.runUntil([&] { return undone.find()->stage != zk::undo::Change::Stage::InProgress; });
            desktop_.runFor(200 + 8 * roundTripMs_);
        };
        journal.undo(row);
        awaitUndo();
        for (int attempts = 6; desktop_.dialog() != nullptr && attempts > 0; --attempts) {
            confirmDialog();
            awaitUndo();
        }
        closeDialogs();

        const zk::undo::Change& tried = *change.find();
        const Audit& source = audits_[change.session == &desktop_.session(0) ? 0 : 1];
        const auto isAffected = [&](const zk::plan::Step& step) {
            return source.isAffectedByOthers(step.path);
        };
        const bool lacksSource = !tried.movedTo.empty() && tried.stage != zk::undo::Change::Stage::Undone;
        if (lacksSource && std::ranges::any_of(*tried.steps, isAffected))
            for (Audit& each : audits_)
                each.keepsCopyAt(tried.movedTo);
    }

    for (Audit& each : audits_) {
        each.checkAllWritesWereReported();
        each.checkTreeIsRestored();
    }
}

} // namespace viv::test
