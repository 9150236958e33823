#include "ui/classroom/views/time_bar.h"

#include "ui/bridge/text.h"
#include "ui/classroom/views/note_line.h"
#include "ui/classroom/views/replay_menu.h"
#include "ui/classroom/views/stage_list.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/replay/models/protocol_text.h"

#include <QAction>
#include <QHBoxLayout>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>
#include <QToolTip>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <functional>
#include <set>

namespace viv {

using zk::trace::ServerState;
using zk::trace::StateChanged;

namespace {
constexpr double kEdge = 10, kGroove = 5, kMarksApart = 16;
constexpr double kFlag = 8;    // The width of a note's flag, and the tolerance for hitting it.
constexpr int kShares = 10000; // The slider's resolution.
constexpr int kControlSpacing = 4;
constexpr int kLabelledBarWidth = 1150; // From this width on, the buttons that move playback have labels.

// Describes an ending by its origin and its outcome.
QString endingLabel(const Endings::Ending& ending, const ElectionScene& last, Instant start) {
    const Prediction outcome = last.predict();
    const QString leader = outcome.kind == Prediction::Kind::HasLeader
                               ? TimeBar::tr("leader: server %1").arg(nameOf(last, outcome.leader))
                               : TimeBar::tr("no leader");
    if (!ending.forkedAt) return TimeBar::tr("Ending %1 (original, %2)").arg(ending.number).arg(leader);
    return TimeBar::tr("Ending %1 (forked at %2, %3)")
        .arg(ending.number)
        .arg(ProtocolText::time(std::max(Duration(0), *ending.forkedAt - start)), leader);
}
} // namespace

// --- Scrubber ---

Scrubber::Scrubber(QWidget* parent) : QAbstractSlider(parent) {
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Time"));
    setRange(0, kShares);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void Scrubber::show(ClassroomEnsemble* ensemble) {
    if (ensemble_) ensemble_->playback().disconnect(this);
    ensemble_ = ensemble;
    if (ensemble != nullptr)
        connect(&ensemble->playback(), &Playback::moved, this, [this] {
            setValue(int(shareOf(ensemble_->playback().moment()) * kShares));
            update();
        });
    update();
}

QRectF Scrubber::groove() const {
    return {kEdge, height() - 14.0, width() - 2 * kEdge, kGroove};
}

double Scrubber::shareOf(Instant moment) const {
    const EventAxis& axis = ensemble_->recording().axis();
    const double whole = axis.at(ensemble_->playback().seen());
    return whole == 0 ? 0 : axis.at(moment) / whole;
}

double Scrubber::xOf(Instant moment) const {
    return groove().left() + groove().width() * shareOf(moment);
}

const Recording::Note* Scrubber::noteAt(double x) const {
    const Recording::Note* found = nullptr;
    double nearest = kFlag;
    if (ensemble_)
        for (const Recording::Note& note : ensemble_->recording().notes())
            if (const double apart = std::abs(xOf(note.at) + kFlag / 2 - x); apart < nearest) {
                nearest = apart;
                found = &note;
            }
    return found;
}

void Scrubber::seekToPosition(double x) {
    if (!ensemble_) return;
    const EventAxis& axis = ensemble_->recording().axis();
    const double share = std::clamp((x - groove().left()) / groove().width(), 0.0, 1.0);
    const Instant end = ensemble_->playback().seen();
    ensemble_->playback().seek(share == 1 ? end : std::min(end, axis.momentAt(axis.at(end) * share)));
}

// Marks each time a server starts, stops or crashes, and adds the server's ID if there is room.
void Scrubber::drawMarks(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    const Recording& recording = ensemble_->recording();
    struct Mark {
        double x;
        std::optional<Sid> sid;
        ServerState state;
    };

    std::vector<Mark> marks;
    for (const auto& [key, changes] : recording.changes()) {
        bool down = true;
        for (const std::size_t each : changes) {
            const zk::trace::Event& event = recording.events()[each];
            const ServerState state = event.as<StateChanged>()->state;
            const bool goes = !zk::ensemble::isRunning(state);
            if (goes != down && event.at <= ensemble_->playback().seen())
                marks.push_back({xOf(event.at), recording.firstScene().idOf(key), state});
            down = goes;
        }
    }
    std::ranges::sort(marks, {}, &Mark::x);

    painter.setFont(scaled(font(), 0.82));
    double free = 0;
    for (const Mark& mark : marks) {
        const bool crashed = mark.state == ServerState::Crashed;
        painter.setPen(QPen(crashed ? theme.crashed : theme.quiet, 1.5));
        painter.drawLine(QPointF(mark.x, groove().top() - 7), QPointF(mark.x, groove().top() - 2));
        if (mark.x < free || !mark.sid) continue;

        painter.drawText(QRectF(mark.x - 15, 0, 30, groove().top() - 7), Qt::AlignHCenter | Qt::AlignBottom,
                         QString::number(*mark.sid));
        free = mark.x + kMarksApart;
    }
}

// Draws a flag for each note, below the server IDs.
void Scrubber::drawNotes(QPainter& painter) const {
    const Theme& theme = themeOf(*this);
    for (const Recording::Note& note : ensemble_->recording().notes()) {
        const double x = xOf(note.at), top = groove().top() - 12, low = top + 8;
        const QPointF flag[] = {{x, top}, {x + kFlag, top + 4}, {x, low}};
        painter.setPen(QPen(theme.accent, 1.5));
        painter.drawLine(QPointF(x, top), QPointF(x, groove().bottom()));
        painter.setBrush(theme.accent);
        painter.drawPolygon(flag, 3);
    }
}

void Scrubber::paintEvent(QPaintEvent*) {
    const Theme& theme = themeOf(*this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);

    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.line);
    painter.drawRoundedRect(groove(), kGroove / 2, kGroove / 2);
    if (!ensemble_) return;

    const double x = xOf(ensemble_->playback().moment());
    QRectF passed = groove();
    passed.setRight(std::max(passed.left(), x));
    painter.setBrush(theme.accent);
    painter.drawRoundedRect(passed, kGroove / 2, kGroove / 2);

    drawMarks(painter);
    drawNotes(painter);

    painter.setPen(hasFocus() ? QPen(theme.text, 2) : QPen(Qt::NoPen));
    painter.setBrush(theme.accent);
    painter.drawEllipse(QPointF(x, groove().center().y()), 7, 7);
}

void Scrubber::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    const bool isAbove = event->position().y() < groove().top() - 3;
    if (const Recording::Note* const note = isAbove ? noteAt(event->position().x()) : nullptr)
        ensemble_->playback().seek(note->at);
    else
        seekToPosition(event->position().x());
}

bool Scrubber::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) return QAbstractSlider::event(event);
    const auto* const help = static_cast<QHelpEvent*>(event);
    const Recording::Note* const note = noteAt(help->pos().x());
    if (note == nullptr)
        QToolTip::hideText();
    else
        QToolTip::showText(help->globalPos(), fromUtf8(note->text), this);
    return true;
}

void Scrubber::mouseMoveEvent(QMouseEvent* event) {
    if (event->buttons() & Qt::LeftButton) seekToPosition(event->position().x());
}

void Scrubber::keyPressEvent(QKeyEvent* event) {
    if (!ensemble_) return QAbstractSlider::keyPressEvent(event);
    Playback& playback = ensemble_->playback();
    switch (event->key()) {
    case Qt::Key_Left: return playback.step(Playback::Step::Message, false);
    case Qt::Key_Right: return playback.step(Playback::Step::Message, true);
    case Qt::Key_Home: return playback.seek(ensemble_->recording().start());
    case Qt::Key_End: return playback.seek(playback.seen());
    default: QAbstractSlider::keyPressEvent(event);
    }
}

// --- TimeBar ---

// A label that never shrinks. Its fixed size avoids jitter and a new layout on every frame.
class TimeBar::Clock : public QLabel {
  public:
    using QLabel::QLabel;
    void setTime(const QString& time) {
        setText(time);
        setFixedSize(sizeHint().expandedTo(minimumSize()));
    }

  protected:
    void changeEvent(QEvent* event) override {
        QLabel::changeEvent(event);
        if (event->type() != QEvent::FontChange) return;
        setMinimumSize(0, 0); // The old minimum was for the previous font.
        setTime(text());
    }
};

TimeBar::TimeBar(QWidget* parent)
    : QWidget(parent), notes_(new NoteLine(this)), replays_(new ReplayMenu(this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 2, 12, 4);
    column->setSpacing(4);
    column->addWidget(notes_);

    auto* row = new QHBoxLayout;
    row->setSpacing(kControlSpacing);
    column->addLayout(row);
    const auto add = [&](const QString& icon, const QString& text, std::function<void()> act) {
        QToolButton* made = button(icon, text, std::move(act));
        row->addWidget(made);
        return made;
    };

    toStart_ = add(QStringLiteral("to-start"), {}, [this] { rewind(); });
    back_ = add(QStringLiteral("step-back"), tr("Step back (Page up)"), [this] { step(false); });
    back_->setText(tr("Previous"));
    play_ = add(QStringLiteral("play"), tr("Play or pause (Space)"), [this] { playOrPause(); });
    forward_ = add(QStringLiteral("step-forward"), tr("Step forward (Page down)"), [this] { step(true); });
    forward_->setText(tr("Next"));

    scrubber_ = new Scrubber(this);
    row->addSpacing(8);
    row->addWidget(scrubber_, 1);
    stages_ = new StageList(this);
    row->addWidget(stages_, 1);
    addSkipLabel();

    time_ = new Clock(this);
    time_->setFont(fixedFont());
    time_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    row->addWidget(time_);
    row->addSpacing(8);
    row->addWidget(replays_);
    setTabOrder(scrubber_, replays_);

    add(QStringLiteral("bookmark"), tr("Add a note at the playback position (Alt+N)"),
        [this] { notes_->write(); });
    addEndings(*row);
    addMore(*row);
    addKeys(parent != nullptr ? *parent : *this);
    show(nullptr);
}

// The label covers a corner of the slider, so that the other controls do not move when it appears.
void TimeBar::addSkipLabel() {
    skipping_ = new QLabel(tr("Skipping idle time"), scrubber_);
    skipping_->setObjectName(QStringLiteral("skipping"));
    skipping_->setAttribute(Qt::WA_TransparentForMouseEvents);
    skipping_->setAutoFillBackground(true);
    skipping_->setBackgroundRole(QPalette::Base);
    makeCaption(*skipping_);
    auto* corner = new QHBoxLayout(scrubber_);
    corner->setContentsMargins(0, 0, 0, 0);
    corner->addWidget(skipping_, 0, Qt::AlignTop | Qt::AlignRight);
}

void TimeBar::addEndings(QHBoxLayout& row) {
    fork_ = new QPushButton(tr("&Fork"), this);
    fork_->setObjectName(QStringLiteral("fork"));
    fork_->setToolTip(tr("Keep this ending and try another from the playback position (Alt+F)"));
    connect(fork_, &QPushButton::clicked, this, [this] {
        if (ensemble_) ensemble_->fork();
    });

    endings_ = new QPushButton(this);
    endings_->setObjectName(QStringLiteral("endings"));
    endings_->setToolTip(tr("Switch to another ending, or compare with it"));
    makeMenuButton(*endings_);
    endings_->setMenu(new QMenu(endings_));
    connect(endings_->menu(), &QMenu::aboutToShow, this, &TimeBar::listEndings);

    for (QPushButton* each : {fork_, endings_}) {
        each->setFocusPolicy(Qt::TabFocus);
        row.addWidget(each);
    }
}

void TimeBar::listEndings() {
    QMenu& menu = *endings_->menu();
    menu.clear();
    if (!ensemble_) return;

    const Endings& endings = ensemble_->endings();
    const Recording& recording = ensemble_->recording();
    for (const Endings::Ending& ending : endings.all()) {
        const bool isCurrent = &ending == &endings.current();
        const ElectionScene& last =
            isCurrent ? recording.sceneAt(ensemble_->playback().seen()) : ending.saved.contents.last;
        QAction* const action = menu.addAction(endingLabel(ending, last, recording.start()), this,
                                               [this, number = ending.number] {
                                                   if (ensemble_) ensemble_->switchToEnding(number);
                                               });
        action->setCheckable(true);
        action->setChecked(isCurrent);
    }

    menu.addSeparator();
    for (const Endings::Ending& ending : endings.all())
        if (&ending != &endings.current())
            menu.addAction(tr("Compare with ending %1").arg(ending.number), this,
                           [this, number = ending.number] { Q_EMIT comparisonRequested(number); });
}

void TimeBar::announceFork(int previous, int removed) {
    QStringList sentences{tr("Started ending %1. You can switch back to ending %2 in the time bar.")
                              .arg(ensemble_->endings().current().number)
                              .arg(previous)};
    if (removed != 0)
        sentences +=
            tr("Ending %1 was removed, because at most %2 are kept.").arg(removed).arg(Endings::kMaxEndings);
    Q_EMIT forked(oneAfterTheOther(sentences));
}

int TimeBar::optionalWidth() const {
    return toStart_->sizeHint().width() + kControlSpacing;
}

QSize TimeBar::minimumSizeHint() const {
    return QWidget::minimumSizeHint() - QSize(toStart_->isHidden() ? 0 : optionalWidth(), 0);
}

bool TimeBar::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) {
        const bool hasRoom = width() >= minimumSizeHint().width() + optionalWidth();
        toStart_->setVisible(hasRoom);
        const bool hasLabels = width() >= zoomed(kLabelledBarWidth);
        for (QToolButton* each : {back_, play_, forward_})
            each->setToolButtonStyle(hasLabels ? Qt::ToolButtonTextBesideIcon : Qt::ToolButtonIconOnly);
        // The buttons must not move when the label changes from Play to Pause.
        play_->setMinimumWidth(hasLabels ? std::max(play_->minimumWidth(), play_->sizeHint().width()) : 0);
    }
    return QWidget::event(event);
}

void TimeBar::addMore(QHBoxLayout& row) {
    QPushButton* const button = appendButton(row, tr("More"), "playbackMore");
    button->setFocusPolicy(Qt::TabFocus);
    more_ = new QMenu(button);
    button->setMenu(more_);
    makeMenuButton(*button);

    QMenu* const steps = more_->addMenu(tr("Stepping mode"));
    connect(steps, &QMenu::aboutToShow, this, [this, steps] { listSteps(*steps); });
    QMenu* const speeds = more_->addMenu(tr("Speed"));
    speeds->setObjectName(QStringLiteral("speeds"));
    connect(speeds, &QMenu::aboutToShow, this, [this, speeds] { listSpeeds(*speeds); });
}

static void addPlaybackChoice(QMenu& menu, const QString& text, bool checked, std::function<void()> choose) {
    QAction* const action = menu.addAction(text, &menu, std::move(choose));
    action->setCheckable(true);
    action->setChecked(checked);
}

void TimeBar::listSteps(QMenu& menu) {
    using enum Playback::Step;
    menu.clear();
    for (const auto& [each, text] :
         {std::pair(Caption, tr("Step by caption")), std::pair(Round, tr("Step by round")),
          std::pair(State, tr("Step by state")), std::pair(Message, tr("Step by message"))})
        addPlaybackChoice(menu, text, each == step_, [this, chosen = each] { step_ = chosen; });
}

// A lesson can use any speed, so the menu gets an entry for it if necessary.
void TimeBar::listSpeeds(QMenu& menu) {
    using enum Playback::Pace;
    menu.clear();
    if (!ensemble_) return;

    const QPointer<Playback> playback = &ensemble_->playback();
    for (const auto& [each, text] :
         {std::pair(Manual, tr("Wait for me")), std::pair(Reading, tr("Automatic"))})
        addPlaybackChoice(menu, text, each == playback->pace(), [playback, pace = each] {
            if (playback) playback->setPace(pace);
        });
    menu.addSeparator();

    std::set<double, std::greater<>> all(Playback::speeds().begin(), Playback::speeds().end());
    all.insert(playback->slowness());
    for (const double each : all) {
        const bool isCurrent = playback->pace() == Continuous && each == playback->slowness();
        addPlaybackChoice(menu, ProtocolText::speed(each), isCurrent, [playback, each] {
            if (playback) playback->setSlowness(each);
        });
    }
}

void TimeBar::addKeys(QWidget& place) {
    const CommandSet set{place, MenuSection::ViewPages, CommandContext::Focus, tr("Classroom")};
    set.add("classroom.addNote", tr("Add a note"), "bookmark", "Alt+N", [this] {
        Q_EMIT noteRequested();
        notes_->write();
    });
    set.add("classroom.nextNote", tr("Next note"), nullptr, "Alt+PgDown", [this] { notes_->go(true); });
    set.add("classroom.previousNote", tr("Previous note"), nullptr, "Alt+PgUp",
            [this] { notes_->go(false); });
    CommandSet{place, set.section, CommandContext::Visible, set.group}.addButton(*fork_, "classroom.fork",
                                                                                 tr("Fork"));
}

QToolButton* TimeBar::button(const QString& name, const QString& text, std::function<void()> act) {
    auto* made = new QToolButton(this);
    made->setIcon(icon(name));
    made->setIconSize({20, 20});
    describeButton(*made, text);
    made->setFocusPolicy(Qt::TabFocus);
    connect(made, &QToolButton::clicked, this, std::move(act));
    return made;
}

void TimeBar::show(ClassroomEnsemble* ensemble) {
    if (ensemble_) {
        ensemble_->playback().disconnect(this);
        ensemble_->disconnect(this);
    }

    ensemble_ = ensemble;
    scrubber_->show(ensemble);
    notes_->show(ensemble);
    replays_->setEnsemble(ensemble);
    setEnabled(ensemble != nullptr);

    if (ensemble != nullptr) {
        connect(&ensemble->playback(), &Playback::changed, this, &TimeBar::refresh);
        connect(&ensemble->playback(), &Playback::moved, this, &TimeBar::refreshTime);
        connect(&ensemble->playback(), &Playback::skippingChanged, this, &TimeBar::refresh);
        connect(ensemble, &ClassroomEnsemble::endingChanged, this, &TimeBar::refresh);
        connect(ensemble, &ClassroomEnsemble::forked, this, &TimeBar::announceFork);
    }
    refresh();
}

void TimeBar::refresh() {
    const bool plays = ensemble_ && ensemble_->playback().isPlaying();
    play_->setIcon(icon(plays ? QStringLiteral("pause") : QStringLiteral("play")));
    play_->setText(plays ? tr("Pause") : tr("Play"));

    const bool showsStages = ensemble_ && ensemble_->playback().replayStep() != nullptr;
    if (showsStages && scrubber_->hasFocus()) forward_->setFocus();
    scrubber_->setVisible(!showsStages);
    time_->setVisible(!showsStages);
    stages_->setVisible(showsStages);
    describeButton(*toStart_, showsStages ? tr("Restart this replay") : tr("Go to the start (Home)"));
    stages_->display(ensemble_ ? &ensemble_->playback() : nullptr);
    play_->setEnabled(!showsStages || ensemble_->playback().pace() != Playback::Pace::Manual);

    // Lessons play their simulations continuously, without replays.
    const bool isContinuousSimulation =
        ensemble_ && ensemble_->isSimulated() && ensemble_->playback().pace() == Playback::Pace::Continuous;
    replays_->setVisible(ensemble_ && !ensemble_->isPolled() && !isContinuousSimulation);
    skipping_->setVisible(ensemble_ && ensemble_->playback().isSkipping());

    fork_->setVisible(ensemble_ && ensemble_->offersForks());
    endings_->setVisible(ensemble_ && ensemble_->endings().all().size() > 1);
    if (ensemble_) {
        endings_->setText(tr("Ending %1").arg(ensemble_->endings().current().number));
        const Playback::Pace pace = ensemble_->playback().pace();
        if (std::exchange(shownPace_, pace) != pace)
            step_ = pace == Playback::Pace::Continuous ? Playback::Step::Message : Playback::Step::Caption;
    }
    refreshTime();
}

void TimeBar::refreshTime() {
    const Duration since =
        ensemble_ ? ensemble_->playback().moment() - ensemble_->recording().start() : Duration(0);
    time_->setTime(ProtocolText::time(since));
}

// Goes to the start of what the bar shows, which is either one replay or the whole recording.
void TimeBar::rewind() {
    Playback& playback = ensemble_->playback();
    if (playback.replayStep() != nullptr)
        playback.playFrom(playback.replay()->steps.front());
    else
        playback.seek(ensemble_->recording().start());
}

void TimeBar::playOrPause() {
    if (!ensemble_) return;
    if (!play_->isEnabled()) return step(true); // The step is waiting for the user.
    if (ensemble_->playback().isPlaying())
        ensemble_->playback().pause();
    else
        ensemble_->playback().play();
}

void TimeBar::step(bool forwards) {
    if (ensemble_) ensemble_->playback().step(step_, forwards);
}

} // namespace viv
