#include "ui/classroom/views/ensemble_actions.h"

#include "ensemble/partition.h"
#include "ui/bridge/text.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/question.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/labs/models/open_lab.h"
#include "ui/slides/views/diagram_view.h"

#include <QAction>
#include <QEvent>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>

#include <algorithm>

namespace viv {

using zk::ensemble::ServerView;
using zk::ensemble::Verb;
using zk::trace::ServerState;

EnsembleActions::EnsembleActions(DiagramView& view, QWidget& page)
    : QWidget(&page), view_(view), page_(page), row_(new QHBoxLayout(this)), question_(new Question(&page)) {
    row_->setContentsMargins(0, 0, 0, 0);
    row_->setSpacing(6);
    // With a stretch factor, the buttons get only the space that the other toolbar controls do not need.
    QSizePolicy policy = sizePolicy();
    policy.setHorizontalStretch(255);
    setSizePolicy(policy);
    addServerActions();
    addEnsembleActions();
    addButtons();
    connect(&view_, &DiagramView::choiceChanged, this, &EnsembleActions::refresh);
    connect(&view_, &DiagramView::menuRequested, this, &EnsembleActions::openMenu);
    refresh();
}

void EnsembleActions::addServerActions() {
    const auto verb = [this](Verb what) { return [this, what](Sid sid) { ensemble_->act(what, sid); }; };
    start_ = add("classroom.start", nullptr, tr("&Start server"), "Alt+S", verb(Verb::Start));
    stop_ = add("classroom.stop", "stop", tr("S&top server"), "Alt+T", verb(Verb::Stop));
    crash_ = add("classroom.crash", "crash", tr("&Crash server, like kill -9"), "Alt+X", verb(Verb::Crash));
    pause_ = add("classroom.pause", nullptr, tr("&Pause or resume server"), "Alt+P", [this](Sid sid) {
        ensemble_->act(chosenState() == ServerState::Paused ? Verb::Resume : Verb::Pause, sid);
    });
    isolate_ = add("classroom.isolate", "isolate", tr("Is&olate or reconnect server"), "Alt+O",
                   [this](Sid sid) { ensemble_->isolate(sid, !isCutOff()); });
    wipe_ = add("classroom.wipe", "trash", tr("&Wipe the server's disk"), "Alt+W",
                [this](Sid sid) { wipe(sid); });
    advance_ = add("classroom.advance", "advance", tr("Give this server the n&ewest zxid"), "Alt+E",
                   verb(Verb::Advance));
}

void EnsembleActions::addEnsembleActions() {
    crashLeader_ = add("classroom.crashLeader", "crash", tr("Crash the leader"), "", [this](Sid) {
        if (const Sid sid = leader(); sid != 0) ensemble_->act(Verb::Crash, sid);
    });

    partition_ = add("classroom.partition", nullptr, tr("Partition…"), "", [this](Sid) { askToPartition(); });
    heal_ = add("classroom.heal", "heal", tr("Restore all lin&ks"), "Alt+J",
                [this](Sid) { ensemble_->healAll(); });
    startAll_ = add("classroom.startAll", nullptr, tr("Start &all servers"), "Alt+A",
                    [this](Sid) { ensemble_->actOnAll(Verb::Start); });
    startAll_->setIconText(tr("Start all"));
    stopAll_ = add("classroom.stopAll", nullptr, tr("Stop all servers"), "",
                   [this](Sid) { ensemble_->actOnAll(Verb::Stop); });

    create_ = add("classroom.create", "add", tr("Create a &znode"), "Alt+Z",
                  [this](Sid sid) { ensemble_->createZnode(sid); });
    // The button "Write at…" does the same for the mouse, so this command is in no menu.
    const CommandSet searchOnly{page_, MenuSection::None, CommandContext::Focus, tr("Classroom")};
    write_ = searchOnly.add("classroom.write", tr("Write at the selected server"), nullptr, "", [this] {
        if (const auto sid = view_.chosen(); ensemble_ && sid) ensemble_->writeAt(*sid);
    });
    writeTargets_ = new QMenu(tr("Write at…"), this);
    writeTargets_->menuAction()->setIconText(writeTargets_->title());
    writeTargets_->menuAction()->setObjectName(QStringLiteral("classroom.writeAt"));
    connect(writeTargets_, &QMenu::aboutToShow, this, &EnsembleActions::listWriteTargets);

    load_ = add("classroom.load", nullptr, tr("Generate load"), "", [this](Sid) {
        if (lab_) lab_->load().setRunning(!lab_->load().isRunning());
    });
}

QAction* EnsembleActions::add(const char* id, const char* icon, const QString& text, const char* key,
                              std::function<void(Sid)> act) {
    const CommandSet set{page_, MenuSection::LabServers, CommandContext::Focus, tr("Classroom")};
    QAction* const action = set.add(id, text, icon, key, [this, act = std::move(act)] {
        if (ensemble_) act(view_.chosen().value_or(0));
    });
    action->setIconText(withoutItsKey(text));
    return action;
}

void EnsembleActions::listWriteTargets() {
    writeTargets_->clear();
    if (!ensemble_) return;
    for (const Sid sid : zk::ensemble::serverIds(ensemble_->servers()))
        writeTargets_->addAction(tr("Server %1").arg(sid), this, [this, sid] {
            if (ensemble_) ensemble_->writeAt(sid);
        });
}

namespace {

// Treats a double click as one click. The second click would otherwise crash the next leader too.
class SingleClickButton : public QPushButton {
  public:
    using QPushButton::QPushButton;

  protected:
    void mouseDoubleClickEvent(QMouseEvent*) override {}
};

} // namespace

QPushButton* EnsembleActions::addButton(QHBoxLayout& row, QAction* action) {
    auto* button = new SingleClickButton(action->iconText(), row.parentWidget());
    button->setFocusPolicy(Qt::TabFocus);
    if (const QString keys = action->shortcut().toString(QKeySequence::NativeText); !keys.isEmpty())
        button->setToolTip(tr("%1 (%2)").arg(withoutItsKey(action->text()), keys));
    if (action == writeTargets_->menuAction()) {
        button->setMenu(writeTargets_);
        makeMenuButton(*button);
    }
    connect(button, &QPushButton::clicked, this, [this, action] {
        view_.setFocus(); // The action may disable its button, and the next one must not get the focus.
        action->trigger();
    });

    row.addWidget(button);
    buttons_.emplace_back(button, action);
    return button;
}

void EnsembleActions::addPresenterButtons(QHBoxLayout& row) {
    for (QAction* action : {crashLeader_, partition_, heal_, startAll_, writeTargets_->menuAction(), load_})
        addButton(row, action)->setObjectName(QLatin1String("presented.") + action->objectName());
}

void EnsembleActions::addExperimentButtons(QHBoxLayout& row) {
    for (QAction* action : {crashLeader_, partition_, heal_, startAll_, writeTargets_->menuAction()})
        addButton(row, action)->setObjectName(QLatin1String("experiment.") + action->objectName());
}

void EnsembleActions::addButtons() {
    for (QAction* action : {crashLeader_, partition_, heal_, startAll_, writeTargets_->menuAction(), load_})
        addButton(*row_, action)->setObjectName(action->objectName());

    server_ = appendButton(*row_, {}, "serverMenu");
    server_->setFocusPolicy(Qt::TabFocus);
    server_->setMenu(new QMenu(server_));
    makeMenuButton(*server_);
    connect(server_->menu(), &QMenu::aboutToShow, this, [this] { fill(*server_->menu()); });
    row_->addStretch(1);
}

QSize EnsembleActions::sizeHint() const {
    return server_->sizeHint();
}

QSize EnsembleActions::minimumSizeHint() const {
    return server_->sizeHint();
}

bool EnsembleActions::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) fitButtons();
    return QWidget::event(event);
}

// While links are cut, the button that restores them replaces the one for a partition.
void EnsembleActions::fitButtons() {
    const QAction* const replaced = heal_->isEnabled() ? partition_ : heal_;
    int room = width() - server_->sizeHint().width();
    for (const auto& [button, action] : buttons_) {
        const bool isOffered =
            action != replaced && action->isVisible() && ensemble_ && ensemble_->supportsActions();
        if (isOffered) room -= button->sizeHint().width() + row_->spacing();
        button->setVisible(isOffered && (room >= 0 || button->parentWidget() != this));
    }
}

void EnsembleActions::show(ClassroomEnsemble* ensemble, OpenLab* lab) {
    if (ensemble_) ensemble_->playback().disconnect(this);
    if (lab_) lab_->disconnect(this);
    if (ensemble != ensemble_) question_->end();
    ensemble_ = ensemble;
    lab_ = lab;
    if (lab != nullptr)
        connect(lab, &OpenLab::changed, this, &EnsembleActions::refresh);
    else if (ensemble != nullptr)
        connect(&ensemble->playback(), &Playback::moved, this, &EnsembleActions::refresh);
    refresh();
}

std::optional<ServerState> EnsembleActions::chosenState() const {
    if (ensemble_)
        for (const ServerView& server : ensemble_->servers())
            if (server.sid == view_.chosen()) return server.state;
    return {};
}

// Returns the leader with the latest epoch, or 0.
// Returns 0 if there is no leader. A standalone server does not count as one.
Sid EnsembleActions::leader() const {
    const std::vector<ServerView> servers = ensemble_->servers();
    const ServerView* const found = findLeader(servers);
    return found != nullptr && found->state == ServerState::Leading ? found->sid : 0;
}

bool EnsembleActions::isCutOff() const {
    const Sid sid = view_.chosen().value_or(0);
    const zk::ensemble::Links cuts = ensemble_->cuts();
    return std::ranges::all_of(ensemble_->servers(), [&](const ServerView& other) {
        return other.sid == sid || cuts.contains({sid, other.sid}) || cuts.contains({other.sid, sid});
    });
}

void EnsembleActions::refresh() {
    const bool supportsActions = ensemble_ && ensemble_->supportsActions();
    const auto state = supportsActions ? chosenState() : std::nullopt;
    for (QAction* action : {start_, wipe_, advance_})
        action->setEnabled(state && !zk::ensemble::isRunning(*state));
    for (QAction* action : {stop_, crash_, pause_})
        action->setEnabled(state && zk::ensemble::isRunning(*state));
    isolate_->setEnabled(state.has_value());

    crashLeader_->setEnabled(supportsActions && leader() != 0);
    partition_->setEnabled(supportsActions && ensemble_->servers().size() > 1);
    heal_->setEnabled(supportsActions && !ensemble_->cuts().empty());
    startAll_->setEnabled(
        supportsActions &&
        !std::ranges::all_of(ensemble_->servers(), zk::ensemble::isRunning, &ServerView::state));

    stopAll_->setEnabled(supportsActions && std::ranges::any_of(ensemble_->servers(), zk::ensemble::isRunning,
                                                                &ServerView::state));

    write_->setEnabled(state && ensemble_->hasClient());
    create_->setEnabled(ensemble_ && ensemble_->hasClient());
    writeTargets_->menuAction()->setEnabled(ensemble_ && ensemble_->hasClient());
    load_->setVisible(lab_);
    load_->setText(lab_ && lab_->load().isRunning() ? tr("Stop the load") : tr("Generate load"));
    load_->setIconText(load_->text());

    for (const auto& [button, action] : buttons_) {
        button->setText(action->iconText());
        button->setEnabled(action->isEnabled());
    }
    server_->setText(view_.chosen() ? tr("Server %1").arg(*view_.chosen()) : tr("Servers"));
    server_->setVisible(supportsActions);
    fitButtons();
}

// Returns the leader and as many of the voters before it as still lack a quorum, with any observers between
// them. They are neighbours in the diagram, so each side of the partition is drawn as one region.
static std::set<Sid> minorityAround(Sid leader, const std::vector<ServerView>& servers) {
    auto server = std::ranges::find(servers, leader, &ServerView::sid);
    if (server == servers.end()) return {};

    const auto largestMinority = (std::ranges::count(servers, false, &ServerView::observer) - 1) / 2;
    std::set<Sid> side{leader};
    for (int voters = 1; voters < largestMinority;) {
        if (server == servers.begin()) server = servers.end();
        --server;
        side.insert(server->sid);
        if (!server->observer) ++voters;
    }
    return side;
}

void EnsembleActions::askToPartition() {
    auto* dialog = new PartitionDialog(ensemble_->servers(), minorityAround(leader(), ensemble_->servers()),
                                       page_.window());
    dialog->setEnsemble(ensemble_->servers(), ensemble_->cuts());
    if (ensemble_->hasClient()) dialog->offerWrites();
    connect(dialog, &PartitionDialog::chosen, ensemble_.data(), &ClassroomEnsemble::partition);
    connect(dialog, &PartitionDialog::chosenWithWrites, ensemble_.data(),
            &ClassroomEnsemble::partitionAndWrite);
    dialog->open();
}

// Asks for confirmation in a lab, whose data is real. A simulation can simply be rewound.
void EnsembleActions::wipe(Sid sid) {
    if (ensemble_->isSimulated()) return ensemble_->act(Verb::Wipe, sid);
    const auto act = [this, sid, of = ensemble_] {
        if (of && of == ensemble_) of->act(Verb::Wipe, sid);
    };
    question_->ask(tr("Wipe the disk of server %1? On its next start, it copies the data from the other "
                      "servers. Even a committed write is lost if no other server of the next quorum has it.")
                       .arg(sid),
                   tr("W&ipe disk"), act, Question::Focus::Takes);
}

// Adds an item for each other server that cuts or restores the link to it.
void EnsembleActions::listLinks(QMenu& menu) {
    const zk::ensemble::Links cuts = ensemble_->cuts();
    const Sid sid = view_.chosen().value_or(0);
    for (const Sid other : zk::ensemble::serverIds(ensemble_->servers())) {
        if (other == sid) continue;
        const bool joined = !cuts.contains({sid, other}) && !cuts.contains({other, sid});
        menu.addAction(joined ? tr("Cut the link to server %1").arg(other)
                              : tr("Restore the link to server %1").arg(other),
                       this, [this, sid, other, joined] {
                           if (ensemble_) ensemble_->setLinks({{sid, other}}, joined);
                       });
    }
}

void EnsembleActions::fill(QMenu& menu) {
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    if (!ensemble_) return;

    const std::optional<Sid> chosen = view_.chosen();
    if (ensemble_->supportsActions()) {
        menu.addAction(chosen ? tr("Selected: server %1").arg(*chosen) : tr("No server is selected"))
            ->setEnabled(false);
        menu.addActions({start_, stop_, crash_, pause_, isolate_, wipe_, advance_, create_});
        if (chosen) listLinks(*menu.addMenu(tr("&Links")));
    }

    QMenu* const servers = menu.addMenu(tr("Select a se&rver"));
    for (const Sid sid : zk::ensemble::serverIds(ensemble_->servers())) {
        QAction* const item = servers->addAction(tr("Server %1").arg(nameOf(ensemble_->scene(), sid)), this,
                                                 [this, sid] { view_.choose(sid); });
        item->setCheckable(true);
        item->setChecked(view_.isChosen(sid));
    }

    menu.addSeparator();
    if (ensemble_->supportsActions())
        menu.addMenu(tr("Ensemble"))
            ->addActions({crashLeader_, partition_, heal_, startAll_, stopAll_, load_});
    menu.addSeparator();
    menu.addAction(tr("What is t&his?"), &view_, &DiagramView::explainSelection);
}

void EnsembleActions::openMenu(const QPoint& at) {
    auto* menu = new QMenu(&view_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fill(*menu);
    menu->popup(at);
}

} // namespace viv
