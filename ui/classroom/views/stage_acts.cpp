#include "ui/classroom/views/stage_acts.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/diagram_view.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/question.h"

#include <QAction>
#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

#include <algorithm>

namespace viv {

using zk::ensemble::Verb;
using zk::trace::ServerState;

namespace {
constexpr int kActionGroupGap = 12; // Between the actions on a server and those on the ensemble.
}

StageActs::StageActs(DiagramView& view, QWidget& page)
    : QWidget(&page), view_(view), page_(page), row_(new QHBoxLayout(this)), more_(new QToolButton(this)),
      question_(new Question(&page)) {
    row_->setContentsMargins(0, 0, 0, 0);
    row_->setSpacing(2);
    row_->addStretch(1);
    // With a stretch factor, the buttons get only the space that the other toolbar controls do not need.
    QSizePolicy policy = sizePolicy();
    policy.setHorizontalStretch(255);
    setSizePolicy(policy);
    const auto verb = [this](Verb what) { return [this, what](Sid sid) { staged_->act(what, sid); }; };
    start_ = add("classroom.start", "play", tr("&Start server"), "Alt+S", verb(Verb::Start));
    stop_ = add("classroom.stop", "stop", tr("S&top server"), "Alt+T", verb(Verb::Stop));
    crash_ = add("classroom.crash", "crash", tr("&Crash server, like kill -9"), "Alt+X", verb(Verb::Crash));
    pause_ = add("classroom.pause", "pause", tr("&Pause or resume server"), "Alt+P", [this](Sid sid) {
        staged_->act(chosen()->state == ServerState::Paused ? Verb::Resume : Verb::Pause, sid);
    });
    isolate_ = add("classroom.isolate", "isolate", tr("Is&olate or reconnect server"), "Alt+O",
                   [this](Sid sid) { staged_->isolate(sid, !isCutOff()); });
    wipe_ = add("classroom.wipe", "trash", tr("&Wipe the server's disk"), "Alt+W",
                [this](Sid sid) { wipe(sid); });
    advance_ = add("classroom.advance", "advance", tr("Give this server the n&ewest zxid"), "Alt+E",
                   verb(Verb::Advance));
    row_->addSpacing(kActionGroupGap);
    heal_ =
        add("classroom.heal", "heal", tr("Restore all lin&ks"), "Alt+J", [this](Sid) { staged_->healAll(); });
    startAll_ = add("classroom.startAll", "lab", tr("Start &all servers"), "Alt+A",
                    [this](Sid) { staged_->actOnAll(Verb::Start); });
    create_ = add("classroom.create", "add", tr("Create a &znode"), "Alt+Z",
                  [this](Sid) { staged_->createZnode(); });
    more_->setIcon(icon(QStringLiteral("more")));
    more_->setIconSize({20, 20});
    more_->setToolTip(tr("All actions on servers"));
    more_->setAccessibleName(more_->toolTip());
    more_->setFocusPolicy(Qt::TabFocus);
    more_->hide();
    row_->addWidget(more_);
    connect(more_, &QToolButton::clicked, this,
            [this] { openMenu(more_->mapToGlobal(more_->rect().bottomLeft())); });
    connect(&view_, &DiagramView::choiceChanged, this, &StageActs::refresh);
    connect(&view_, &DiagramView::menuRequested, this, &StageActs::openMenu);
    refresh();
}

QAction* StageActs::add(const char* id, const char* icon, const QString& text, const char* key,
                        std::function<void(Sid)> act) {
    const CommandSet set{page_, MenuSection::LabServers, CommandContext::Focus, tr("Classroom")};
    QAction* action = set.add(id, text, icon, key, [this, act = std::move(act)] {
        if (staged_) act(view_.chosen().value_or(0));
    });
    const QString plain = withoutItsKey(text);
    action->setToolTip(tr("%1 (%2)").arg(plain, action->shortcut().toString(QKeySequence::NativeText)));
    auto* button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setAccessibleName(plain);
    button->setIconSize({20, 20});
    button->setFocusPolicy(Qt::TabFocus);
    row_->addWidget(button);
    buttons_.push_back(button);
    return action;
}

int StageActs::widthOf(std::size_t buttons) const {
    return int(buttons) * (more_->sizeHint().width() + row_->spacing()) + kActionGroupGap;
}

QSize StageActs::sizeHint() const {
    return {widthOf(buttons_.size()), more_->sizeHint().height()};
}

QSize StageActs::minimumSizeHint() const {
    return {widthOf(1), more_->sizeHint().height()};
}

void StageActs::resizeEvent(QResizeEvent*) {
    const bool overflows = width() < widthOf(buttons_.size());
    for (std::size_t each = 0; each < buttons_.size(); ++each)
        buttons_[each]->setVisible(!overflows || widthOf(each + 2) <= width());
    more_->setVisible(overflows);
}

void StageActs::show(StagedEnsemble* staged) {
    if (staged_) staged_->playback().disconnect(this);
    if (staged != staged_) question_->end();
    staged_ = staged;
    if (staged != nullptr) connect(&staged->playback(), &Playback::moved, this, &StageActs::refresh);
    refresh();
}

const SceneServer* StageActs::chosen() const {
    if (!staged_ || !view_.chosen()) return nullptr;
    const auto& servers = staged_->scene().servers;
    const auto found = servers.find(*view_.chosen());
    return found == servers.end() ? nullptr : &found->second;
}

bool StageActs::isCutOff() const {
    const ElectionScene& scene = staged_->scene();
    return std::ranges::none_of(scene.servers, [&](const auto& other) {
        return other.first != *view_.chosen() && scene.joined(*view_.chosen(), other.first);
    });
}

// Enables the actions that are possible at the playback position.
void StageActs::refresh() {
    const SceneServer* const server = chosen();
    const bool down = server != nullptr && !zk::ensemble::isRunning(server->state);
    const bool takesActs = staged_ && staged_->takesActs();
    const bool hasServer = takesActs && server != nullptr;
    for (QAction* action : {start_, wipe_, advance_})
        action->setEnabled(hasServer && down);
    for (QAction* action : {stop_, crash_, pause_})
        action->setEnabled(hasServer && !down);
    isolate_->setEnabled(hasServer);
    heal_->setEnabled(takesActs && !staged_->scene().cuts.empty());
    startAll_->setEnabled(takesActs);
    create_->setEnabled(staged_ && staged_->hasClient());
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
    const ElectionScene& scene = staged_->scene();
    const Sid sid = *view_.chosen();
    for (const auto& [other, server] : scene.servers) {
        if (other == sid) continue;
        const bool joined = scene.joined(sid, other);
        menu.addAction(joined ? tr("Cut the link to server %1").arg(other)
                              : tr("Restore the link to server %1").arg(other),
                       this, [this, sid, other, joined] {
                           if (staged_) staged_->setLinks({{sid, other}}, joined);
                       });
    }
}

void StageActs::openMenu(const QPoint& at) {
    auto* menu = new QMenu(&view_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addActions({start_, stop_, crash_, pause_, isolate_, wipe_, advance_});
    if (staged_ && staged_->takesActs() && view_.chosen()) listLinks(*menu->addMenu(tr("&Links")));
    menu->addSeparator();
    menu->addActions({heal_, startAll_, create_});
    menu->addSeparator();
    menu->addAction(tr("What is t&his?"), &view_, &DiagramView::explainSelection);
    menu->popup(at);
}

} // namespace viv
