#include "ui/classroom/views/stage_acts.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/stage_view.h"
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

StageActs::StageActs(StageView& view, QWidget& page)
    : QWidget(&page), view_(view), page_(page), row_(new QHBoxLayout(this)), question_(new Question(&page)) {
    row_->setContentsMargins(0, 0, 0, 0);
    row_->setSpacing(2);
    const auto verb = [this](Verb what) { return [this, what](Sid sid) { staged_->act(what, sid); }; };
    start_ = add(QStringLiteral("play"), tr("&Start it"), QKeySequence(tr("Alt+S")), verb(Verb::Start));
    stop_ = add(QStringLiteral("stop"), tr("S&top it"), QKeySequence(tr("Alt+T")), verb(Verb::Stop));
    crash_ = add(QStringLiteral("crash"), tr("&Crash it, as kill -9 does"), QKeySequence(tr("Alt+X")),
                 verb(Verb::Crash));
    pause_ = add(QStringLiteral("pause"), tr("&Pause it, or let it go on"), QKeySequence(tr("Alt+P")),
                 [this](Sid sid) {
                     staged_->act(chosen()->state == ServerState::Paused ? Verb::Resume : Verb::Pause, sid);
                 });
    isolate_ = add(QStringLiteral("isolate"), tr("Cut it &off from all others, or join it again"),
                   QKeySequence(tr("Alt+O")), [this](Sid sid) { staged_->isolate(sid, !isCutOff()); });
    wipe_ = add(QStringLiteral("trash"), tr("&Wipe its disk"), QKeySequence(tr("Alt+W")),
                [this](Sid sid) { wipe(sid); });
    advance_ = add(QStringLiteral("advance"), tr("Give it a n&ewer zxid than all others"),
                   QKeySequence(tr("Alt+E")), verb(Verb::Advance));
    row_->addSpacing(12);
    heal_ = add(QStringLiteral("heal"), tr("&Join all links again"), QKeySequence(tr("Alt+J")),
                [this](Sid) { staged_->healAll(); });
    startAll_ = add(QStringLiteral("lab"), tr("Start &all servers"), QKeySequence(tr("Alt+A")),
                    [this](Sid) { staged_->actOnAll(Verb::Start); });
    create_ = add(QStringLiteral("add"), tr("Create a &znode"), QKeySequence(tr("Alt+Z")),
                  [this](Sid) { staged_->createZnode(); });
    connect(&view_, &StageView::choiceChanged, this, &StageActs::refresh);
    connect(&view_, &StageView::menuAsked, this, &StageActs::openMenu);
    refresh();
}

QAction* StageActs::add(const QString& name, const QString& text, const QKeySequence& key,
                        std::function<void(Sid)> act) {
    auto* action = new QAction(icon(name), text, this);
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    const QString plain = withoutItsKey(text);
    action->setToolTip(tr("%1 (%2)").arg(plain, key.toString(QKeySequence::NativeText)));
    connect(action, &QAction::triggered, this, [this, act = std::move(act)] {
        if (staged_) act(view_.chosen().value_or(0));
    });
    page_.addAction(action);
    auto* button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setAccessibleName(plain);
    button->setIconSize({20, 20});
    button->setFocusPolicy(Qt::TabFocus);
    row_->addWidget(button);
    return action;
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

// What can be done at the moment that is shown.
void StageActs::refresh() {
    const SceneServer* const server = chosen();
    const bool down = server != nullptr && !zk::ensemble::isRunning(server->state);
    const auto offer = [&](QAction* action, Verb verb, bool now) {
        action->setEnabled(server != nullptr && now && staged_->offers(verb));
    };
    offer(start_, Verb::Start, down);
    offer(stop_, Verb::Stop, !down);
    offer(crash_, Verb::Crash, !down);
    offer(pause_, Verb::Pause, !down);
    offer(wipe_, Verb::Wipe, down);
    offer(advance_, Verb::Advance, down);
    isolate_->setEnabled(server != nullptr && staged_->takesActs());
    heal_->setEnabled(staged_ && staged_->takesActs() && !staged_->scene().cuts.empty());
    startAll_->setEnabled(staged_ && staged_->offers(Verb::Start));
    create_->setEnabled(staged_ && staged_->hasClient());
}

// In a lab that is somebody's data. A simulated ensemble can go back to before.
void StageActs::wipe(Sid sid) {
    if (staged_->isSimulated()) return staged_->act(Verb::Wipe, sid);
    const auto act = [this, sid, of = staged_] {
        if (of && of == staged_) of->act(Verb::Wipe, sid);
    };
    question_->ask(
        tr("Wipe the disk of server %1? What the others have it takes from them when it starts; what "
           "only it has is lost.")
            .arg(sid),
        tr("W&ipe it"), act, Question::Focus::Takes);
}

// Each other server, whose link can be cut or joined.
void StageActs::listLinks(QMenu& menu) {
    const ElectionScene& scene = staged_->scene();
    const Sid sid = *view_.chosen();
    for (const auto& [other, server] : scene.servers) {
        if (other == sid) continue;
        const bool joined = scene.joined(sid, other);
        menu.addAction(joined ? tr("Cut the link to %1").arg(other)
                              : tr("Join the link to %1 again").arg(other),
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
    menu->addAction(tr("What is t&his?"), &view_, &StageView::explainAsked);
    menu->popup(at);
}

} // namespace viv
