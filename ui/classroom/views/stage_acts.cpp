#include "ui/classroom/views/stage_acts.h"

#include "ensemble/partition.h"
#include "ui/bridge/text.h"
#include "ui/classroom/views/diagram_view.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/question.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/labs/models/open_lab.h"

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

StageActs::StageActs(DiagramView& view, QWidget& page)
    : QWidget(&page), view_(view), page_(page), row_(new QHBoxLayout(this)), server_(new QPushButton(this)),
      question_(new Question(&page)) {
    row_->setContentsMargins(0, 0, 0, 0);
    row_->setSpacing(6);
    // With a stretch factor, the buttons get only the space that the other toolbar controls do not need.
    QSizePolicy policy = sizePolicy();
    policy.setHorizontalStretch(255);
    setSizePolicy(policy);
    addServerActions();
    addEnsembleActions();
    addButtons();
    connect(&view_, &DiagramView::choiceChanged, this, &StageActs::refresh);
    connect(&view_, &DiagramView::menuRequested, this, &StageActs::openMenu);
    refresh();
}

void StageActs::addServerActions() {
    const auto verb = [this](Verb what) { return [this, what](Sid sid) { staged_->act(what, sid); }; };
    start_ = add("classroom.start", nullptr, tr("&Start server"), "Alt+S", verb(Verb::Start));
    stop_ = add("classroom.stop", "stop", tr("S&top server"), "Alt+T", verb(Verb::Stop));
    crash_ = add("classroom.crash", "crash", tr("&Crash server, like kill -9"), "Alt+X", verb(Verb::Crash));
    pause_ = add("classroom.pause", nullptr, tr("&Pause or resume server"), "Alt+P", [this](Sid sid) {
        staged_->act(chosenState() == ServerState::Paused ? Verb::Resume : Verb::Pause, sid);
    });
    isolate_ = add("classroom.isolate", "isolate", tr("Is&olate or reconnect server"), "Alt+O",
                   [this](Sid sid) { staged_->isolate(sid, !isCutOff()); });
    wipe_ = add("classroom.wipe", "trash", tr("&Wipe the server's disk"), "Alt+W",
                [this](Sid sid) { wipe(sid); });
    advance_ = add("classroom.advance", "advance", tr("Give this server the n&ewest zxid"), "Alt+E",
                   verb(Verb::Advance));
}

void StageActs::addEnsembleActions() {
    crashLeader_ = add("classroom.crashLeader", "crash", tr("Crash the leader"), "", [this](Sid) {
        const Sid sid = leader();
        if (sid == 0) return;
        view_.choose(sid); // The server menu can then restart it.
        staged_->act(Verb::Crash, sid);
    });
    partition_ = add("classroom.partition", nullptr, tr("Partition…"), "", [this](Sid) { askToPartition(); });
    heal_ =
        add("classroom.heal", "heal", tr("Restore all lin&ks"), "Alt+J", [this](Sid) { staged_->healAll(); });
    startAll_ = add("classroom.startAll", nullptr, tr("Start &all servers"), "Alt+A",
                    [this](Sid) { staged_->actOnAll(Verb::Start); });
    startAll_->setIconText(tr("Start all"));
    create_ = add("classroom.create", "add", tr("Create a &znode"), "Alt+Z",
                  [this](Sid) { staged_->createZnode(); });
    load_ = add("classroom.load", nullptr, tr("Generate load"), "", [this](Sid) {
        if (lab_) lab_->load().setRunning(!lab_->load().isRunning());
    });
}

QAction* StageActs::add(const char* id, const char* icon, const QString& text, const char* key,
                        std::function<void(Sid)> act) {
    const CommandSet set{page_, MenuSection::LabServers, CommandContext::Focus, tr("Classroom")};
    QAction* const action = set.add(id, text, icon, key, [this, act = std::move(act)] {
        if (staged_) act(view_.chosen().value_or(0));
    });
    action->setIconText(withoutItsKey(text));
    return action;
}

void StageActs::addButtons() {
    for (QAction* action : {crashLeader_, partition_, heal_, startAll_, load_}) {
        auto* button = new QPushButton(this);
        button->setObjectName(action->objectName());
        button->setFocusPolicy(Qt::TabFocus);
        if (const QString keys = action->shortcut().toString(QKeySequence::NativeText); !keys.isEmpty())
            button->setToolTip(tr("%1 (%2)").arg(withoutItsKey(action->text()), keys));
        connect(button, &QPushButton::clicked, this, [this, action] {
            view_.setFocus(); // The action may disable its button, and the next one must not get the focus.
            action->trigger();
        });
        row_->addWidget(button);
        buttons_.emplace_back(button, action);
    }
    server_->setObjectName(QStringLiteral("serverMenu"));
    server_->setFocusPolicy(Qt::TabFocus);
    server_->setMenu(new QMenu(server_));
    makeMenuButton(*server_);
    connect(server_->menu(), &QMenu::aboutToShow, this, [this] { fill(*server_->menu()); });
    row_->addWidget(server_);
    row_->addStretch(1);
}

QSize StageActs::sizeHint() const {
    return server_->sizeHint();
}

QSize StageActs::minimumSizeHint() const {
    return server_->sizeHint();
}

bool StageActs::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) fitButtons();
    return QWidget::event(event);
}

// While links are cut, the button that restores them replaces the one for a partition.
void StageActs::fitButtons() {
    const QAction* const replaced = heal_->isEnabled() ? partition_ : heal_;
    int room = width() - server_->sizeHint().width();
    for (const auto& [button, action] : buttons_) {
        const bool isOffered = action != replaced && action->isVisible() && staged_ && staged_->takesActs();
        if (isOffered) room -= button->sizeHint().width() + row_->spacing();
        button->setVisible(isOffered && room >= 0);
    }
}

void StageActs::show(StagedEnsemble* staged, OpenLab* lab) {
    if (staged_) staged_->playback().disconnect(this);
    if (lab_) lab_->disconnect(this);
    if (staged != staged_) question_->end();
    staged_ = staged;
    lab_ = lab;
    if (lab != nullptr)
        connect(lab, &OpenLab::changed, this, &StageActs::refresh);
    else if (staged != nullptr)
        connect(&staged->playback(), &Playback::moved, this, &StageActs::refresh);
    refresh();
}

std::optional<ServerState> StageActs::chosenState() const {
    if (staged_)
        for (const ServerView& server : staged_->servers())
            if (server.sid == view_.chosen()) return server.state;
    return {};
}

// Returns the leader with the latest epoch, or 0.
// Returns 0 if there is no leader. A standalone server does not count as one.
Sid StageActs::leader() const {
    const std::vector<ServerView> servers = staged_->servers();
    const ServerView* const found = findLeader(servers);
    return found != nullptr && found->state == ServerState::Leading ? found->sid : 0;
}

bool StageActs::isCutOff() const {
    const Sid sid = view_.chosen().value_or(0);
    const zk::ensemble::Links cuts = staged_->cuts();
    return std::ranges::all_of(staged_->servers(), [&](const ServerView& other) {
        return other.sid == sid || cuts.contains({sid, other.sid}) || cuts.contains({other.sid, sid});
    });
}

void StageActs::refresh() {
    const bool takesActs = staged_ && staged_->takesActs();
    const auto state = takesActs ? chosenState() : std::nullopt;
    for (QAction* action : {start_, wipe_, advance_})
        action->setEnabled(state && !zk::ensemble::isRunning(*state));
    for (QAction* action : {stop_, crash_, pause_})
        action->setEnabled(state && zk::ensemble::isRunning(*state));
    isolate_->setEnabled(state.has_value());
    crashLeader_->setEnabled(takesActs && leader() != 0);
    partition_->setEnabled(takesActs && staged_->servers().size() > 1);
    heal_->setEnabled(takesActs && !staged_->cuts().empty());
    startAll_->setEnabled(
        takesActs && !std::ranges::all_of(staged_->servers(), zk::ensemble::isRunning, &ServerView::state));
    create_->setEnabled(staged_ && staged_->hasClient());
    load_->setVisible(lab_);
    load_->setText(lab_ && lab_->load().isRunning() ? tr("Stop the load") : tr("Generate load"));
    load_->setIconText(load_->text());
    for (const auto& [button, action] : buttons_) {
        button->setText(action->iconText());
        button->setEnabled(action->isEnabled());
    }
    server_->setText(view_.chosen() ? tr("Server %1").arg(*view_.chosen()) : tr("Servers"));
    server_->setVisible(takesActs);
    fitButtons();
}

void StageActs::askToPartition() {
    std::set<Sid> side;
    if (const Sid sid = leader(); sid != 0) side.insert(sid);
    auto* dialog = new PartitionDialog(staged_->servers(), side, page_.window());
    dialog->setEnsemble(staged_->servers(), staged_->cuts());
    connect(dialog, &PartitionDialog::chosen, staged_, [of = staged_](const std::set<Sid>& chosen) {
        StagedEnsemble::Links links;
        for (const auto& [from, to] :
             zk::ensemble::linksAcross(chosen, zk::ensemble::serverIds(of->servers())))
            if (from < to) links.emplace_back(from, to);
        of->setLinks(links, true);
    });
    dialog->open();
}

// Asks for confirmation in a lab, whose data is real. A simulation can simply be rewound.
void StageActs::wipe(Sid sid) {
    if (staged_->isSimulated()) return staged_->act(Verb::Wipe, sid);
    const auto act = [this, sid, of = staged_] {
        if (of && of == staged_) of->act(Verb::Wipe, sid);
    };
    question_->ask(tr("Wipe the disk of server %1? On its next start, it copies the data from the other "
                      "servers. Data that exists only on this server will be lost.")
                       .arg(sid),
                   tr("W&ipe disk"), act, Question::Focus::Takes);
}

// Adds an item for each other server that cuts or restores the link to it.
void StageActs::listLinks(QMenu& menu) {
    const zk::ensemble::Links cuts = staged_->cuts();
    const Sid sid = view_.chosen().value_or(0);
    for (const Sid other : zk::ensemble::serverIds(staged_->servers())) {
        if (other == sid) continue;
        const bool joined = !cuts.contains({sid, other}) && !cuts.contains({other, sid});
        menu.addAction(joined ? tr("Cut the link to server %1").arg(other)
                              : tr("Restore the link to server %1").arg(other),
                       this, [this, sid, other, joined] {
                           if (staged_) staged_->setLinks({{sid, other}}, joined);
                       });
    }
}

void StageActs::fill(QMenu& menu) {
    menu.clear();
    qDeleteAll(menu.findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    if (!staged_) return;
    menu.addActions({start_, stop_, crash_, pause_, isolate_, wipe_, advance_});
    if (staged_->takesActs() && view_.chosen()) listLinks(*menu.addMenu(tr("&Links")));
    QMenu* const servers = menu.addMenu(tr("Select a se&rver"));
    for (const Sid sid : zk::ensemble::serverIds(staged_->servers())) {
        QAction* const item =
            servers->addAction(tr("Server %1").arg(sid), this, [this, sid] { view_.choose(sid); });
        item->setCheckable(true);
        item->setChecked(sid == view_.chosen());
    }
    menu.addSeparator();
    menu.addActions({crashLeader_, partition_, heal_, startAll_, load_, create_});
    menu.addSeparator();
    menu.addAction(tr("What is t&his?"), &view_, &DiagramView::explainSelection);
}

void StageActs::openMenu(const QPoint& at) {
    auto* menu = new QMenu(&view_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fill(*menu);
    menu->popup(at);
}

} // namespace viv
