#include "ui/classroom/views/exercise_bar.h"

#include "lesson/attempt_file.h"
#include "lesson/exercise.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/bridge/write_file.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/faults/views/partition_dialog.h"
#include "ui/lessons/models/built_in_lessons.h"
#include "ui/lessons/models/lesson_exercise.h"
#include "ui/slides/models/turn_text.h"
#include "ui/slides/views/diagram_view.h"

#include <QAction>
#include <QActionGroup>
#include <QContextMenuEvent>
#include <QFileDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPushButton>

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

namespace viv {

namespace {

using ExerciseAction = zk::lesson::Action;

QRect widgetRectOf(const DiagramView& view, const FrameItem& item) {
    return {view.toWidget(item.bounds.topLeft()), view.toWidget(item.bounds.bottomRight())};
}

bool isClientAction(const ExerciseAction& action) {
    return std::holds_alternative<ExerciseAction::ByClient>(action.what) ||
           std::holds_alternative<ExerciseAction::OnClient>(action.what);
}

// Real servers have only the current election algorithm, and their clients cannot be paused.
bool worksOnRealServers(const zk::lesson::Lesson& lesson) {
    const auto pausesClient = [&](const std::string& line) {
        const auto action = zk::lesson::parseAction(line, lesson.seats);
        return action && std::holds_alternative<ExerciseAction::OnClient>(action->what);
    };
    return !lesson.olderElection && std::ranges::none_of(lesson.exercise.value().allowed, pausesClient);
}

} // namespace

ExerciseBar::ExerciseBar(ClassroomModel& model, DiagramView& view, QWidget& page)
    : QWidget(&page), model_(model), view_(view), status_(new ElidedLabel(this)),
      hint_(new QPushButton(tr("Hint"), &view)), serverKeys_(new QActionGroup(this)) {
    hint_->setObjectName(QStringLiteral("exerciseHint"));
    hint_->setFocusPolicy(Qt::TabFocus);
    connect(hint_, &QPushButton::clicked, this, [this] {
        if (attempt_) attempt_->showNextHint();
    });

    addButtons();
    makeMoreMenu();
    addShortcuts(page);
    view.installEventFilter(this);
    connect(&model, &ClassroomModel::lessonChanged, this, &ExerciseBar::follow);
    follow();
}

void ExerciseBar::addButtons() {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(20, 2, 20, 8);
    row->setSpacing(6);
    const auto add = [this, row](const QString& text, const char* name, auto run) {
        QPushButton* const button = appendButton(*row, text, name);
        button->setFocusPolicy(Qt::TabFocus); // A click must not take the keyboard away from the slide.
        connect(button, &QPushButton::clicked, this, [this, run] {
            if (attempt_) run();
        });
        return button;
    };

    undo_ = add(tr("Undo"), "exerciseUndo", [this] { undo(); });
    restart_ = add(tr("Start again"), "exerciseRestart", [this] { startAgain(model_.attemptServers()); });

    status_->setObjectName(QStringLiteral("exerciseStatus"));
    makeQuiet(*status_);
    row->addSpacing(8);
    row->addWidget(status_, 1);

    write_ = add({}, "exerciseWrite", [] {});
    write_->setMenu(new QMenu(write_));
    makeMenuButton(*write_);
    connect(write_->menu(), &QMenu::aboutToShow, this, [this] { listChoices(*write_->menu(), true); });
    partition_ = add(tr("Partition…"), "exercisePartition", [this] { askToPartition(); });
    heal_ = add(tr("Restore all links"), "exerciseHeal", [this] { act("heal all"); });
    wait_ = add(tr("Wait a minute"), "exerciseWait", [this] { act(std::string(zk::lesson::kWait)); });
    wait_->setToolTip(tr("Let timeouts expire. Waiting does not count as an action."));

    save_ = add(tr("Save the attempt…"), "exerciseSave", [this] { askForFile(); });
    real_ = add(tr("Repeat this on real servers"), "exerciseReal", [this] { repeatOnRealServers(); });
    next_ = add({}, "exerciseNext", [this] { Q_EMIT nextLessonRequested(); });
    makePrimary(*next_);
    add(tr("Lessons…"), "exerciseLessons", [this] { Q_EMIT galleryRequested(); });
    more_ = add(tr("More"), "exerciseMore", [] {});
}

void ExerciseBar::makeMoreMenu() {
    auto* menu = new QMenu(more_);
    more_->setMenu(menu);
    makeMenuButton(*more_);

    QMenu* const servers = menu->addMenu(tr("Servers and links"));
    connect(servers, &QMenu::aboutToShow, this, [this, servers] { listChoices(*servers, false); });
    menu->addAction(save_->text(), this, &ExerciseBar::askForFile);
    realEntry_ = menu->addAction(real_->text(), this, &ExerciseBar::repeatOnRealServers);
    menu->addAction(tr("Start presentation mode"), this, &ExerciseBar::presentationRequested);
    menu->addAction(tr("Skip the exercise"), this, &ExerciseBar::nextLessonRequested);
}

void ExerciseBar::addShortcuts(QWidget& page) {
    const CommandSet set{*this, MenuSection::ViewPages, CommandContext::Visible, tr("Exercise")};
    set.add("exercise.undo", tr("Undo the last action"), nullptr, "Backspace", [this] { undo_->click(); });
    set.add("exercise.hint", tr("Show a hint"), nullptr, "H", [this] { hint_->click(); });
    set.add("exercise.save", save_->text(), "save", "S", [this] { save_->click(); });
    set.add("exercise.wait", wait_->text(), nullptr, "W", [this] { wait_->click(); });

    constexpr int kDigitKeys = 9;
    for (int sid = 1; sid <= kDigitKeys; ++sid) {
        auto* action = new QAction(tr("Server %1").arg(sid), serverKeys_);
        action->setShortcut(QKeySequence(Qt::Key_0 + sid));
        connect(action, &QAction::triggered, this, [this, sid] { toggleServer(sid); });
    }
    page.addActions(serverKeys_->actions());
}

// --- Following the attempt ---

void ExerciseBar::follow() {
    if (attempt_) attempt_->disconnect(this);
    LessonPlayback* const lesson = model_.lesson();
    attempt_ = lesson != nullptr && lesson->isAttempt() ? lesson : nullptr;

    serverKeys_->setEnabled(attempt_ != nullptr);
    setVisible(attempt_ != nullptr);
    if (!attempt_) return hint_->hide();

    if (abandoned_ && abandoned_->attempt.title != attempt_->lesson().title) abandoned_.reset();
    connect(attempt_, &LessonPlayback::changed, this, &ExerciseBar::refresh);
    refresh();
}

void ExerciseBar::refresh() {
    const zk::lesson::Lesson& lesson = attempt_->lesson();
    const zk::lesson::Exercise& exercise = lesson.exercise.value();
    const bool isSolved = attempt_->isSolved();
    const bool hasTurns = lesson.steps.size() > exercise.start.size();
    const bool offersReal =
        model_.attemptServers() == ClassroomModel::Servers::Simulated && worksOnRealServers(lesson);

    bool hasCommands = false, canHeal = false, onlyWrites = true;
    for (const ExerciseAction& action : choices()) {
        const auto* const request = std::get_if<ExerciseAction::ByClient>(&action.what);
        const bool writes = request != nullptr && zk::shell::writesZnodes(request->command.spec->verb);
        hasCommands = hasCommands || isClientAction(action);
        canHeal = canHeal || action.line == "heal all";
        onlyWrites = onlyWrites && (writes || !isClientAction(action));
    }

    // The focus must leave a button before it is hidden.
    for (const auto& [button, isShown] : {std::pair(hint_, exerciseOf(*attempt_).offersHint),
                                          {write_, !isSolved && hasCommands},
                                          {partition_, !isSolved && zk::lesson::allows(exercise, "split")},
                                          {heal_, !isSolved && canHeal},
                                          {wait_, !isSolved},
                                          {save_, isSolved},
                                          {real_, isSolved && offersReal},
                                          {next_, isSolved && !isHomework()}}) {
        if (!isShown && button->hasFocus()) view_.setFocus();
        button->setVisible(isShown);
    }

    makePrimary(*save_, isHomework());
    undo_->setEnabled(hasTurns || abandoned_);
    realEntry_->setVisible(offersReal);
    write_->setText(onlyWrites ? tr("Write") : tr("Clients"));
    next_->setText(endsCourse(lesson) ? tr("Finish the course") : tr("Next lesson"));
    status_->setText(statusText());
}

// A lesson file has no next lesson, and its attempt is meant to be handed in.
bool ExerciseBar::isHomework() const {
    return !builtInLessonIndex(attempt_->lesson());
}

QString ExerciseBar::statusText() const {
    if (attempt_->isSolved()) return {};
    if (model_.attemptServers() == ClassroomModel::Servers::Real && attempt_->isBusy())
        return tr("Waiting for the real servers…");

    const zk::lesson::Exercise& exercise = attempt_->lesson().exercise.value();
    const bool crashes = zk::lesson::allows(exercise, "crash"),
               starts = zk::lesson::allows(exercise, "start");
    if (crashes && starts) return tr("To crash or start a server, click it or type its number.");
    if (crashes) return tr("To crash a server, click it or type its number.");
    if (starts) return tr("To start a server, click it or type its number.");
    if (zk::lesson::allows(exercise, "split") || std::ranges::all_of(choices(), isClientAction)) return {};
    return tr("Right-click the diagram for the actions on servers and links.");
}

void ExerciseBar::placeHintButton() {
    const auto& items = view_.frame().items;
    const auto place = std::ranges::find(items, QStringLiteral("hint"), &FrameItem::key);
    if (place == items.end()) return;

    const QRect box = widgetRectOf(view_, *place);
    if (box == hint_->geometry()) return;
    QFont font = inBold(view_.font());
    font.setPixelSize(std::max(1, box.height() / 2));
    hint_->setFont(font);
    hint_->setGeometry(box);
}

// --- Actions ---

// The playback position may be earlier than the state that an action will find.
std::vector<ExerciseAction> ExerciseBar::choices() const {
    if (!attempt_) return {};
    const Recording& recording = model_.ensemble()->recording();
    return zk::lesson::availableActions(attempt_->lesson(), recording.sceneAt(recording.end()));
}

void ExerciseBar::listChoices(QMenu& menu, bool ofClients) {
    menu.clear();
    menu.setObjectName(QStringLiteral("lesson")); // Marks the menu's text as lesson content.
    for (const ExerciseAction& action : choices())
        if (isClientAction(action) == ofClients)
            menu.addAction(withoutKeys(actionText(action)), this, [this, line = action.line] { act(line); });
    if (menu.isEmpty()) menu.addAction(tr("No action is available"))->setEnabled(false);
}

void ExerciseBar::act(const std::string& line) {
    if (!attempt_) return;
    abandoned_.reset();
    if (const auto added = attempt_->act(line); !added) Q_EMIT failed(fromCore(added.error().sentence()));
}

void ExerciseBar::toggleServer(Sid sid) {
    const std::vector<ExerciseAction> available = choices();
    for (const char* kind : {"crash ", "start ", "stop "}) {
        const std::string line = kind + std::to_string(sid);
        if (std::ranges::count(available, line, &ExerciseAction::line) > 0) return act(line);
    }
}

void ExerciseBar::askToPartition() {
    const Recording& recording = model_.ensemble()->recording();
    const ElectionScene scene = recording.sceneAt(recording.end());
    auto* dialog = new PartitionDialog(scene.views(), {}, window());
    dialog->setEnsemble(scene.views(), cutsOf(scene));
    connect(dialog, &PartitionDialog::chosen, attempt_.data(), [this](const std::set<Sid>& side) {
        std::string line = "split";
        for (const Sid sid : side)
            line += " " + std::to_string(sid);
        act(line);
    });
    dialog->open();
}

void ExerciseBar::startAgain(ClassroomModel::Servers servers) {
    if (!zk::lesson::linesOf(attempt_->lesson()).empty())
        abandoned_ = {attempt_->lesson(), model_.attemptServers()};
    model_.attempt(zk::lesson::beginAttempt(attempt_->lesson()), servers);
}

// Plays the attempt again on new servers, without its last turn. If it has none, plays the abandoned one.
void ExerciseBar::undo() {
    zk::lesson::Lesson shorter = attempt_->lesson();
    if (!zk::lesson::linesOf(shorter).empty()) {
        // Real servers would repeat a wait by themselves.
        const bool isReal = model_.attemptServers() == ClassroomModel::Servers::Real;
        while (isReal && shorter.steps.back().actions.empty() && zk::lesson::linesOf(shorter).size() > 1)
            shorter.steps.pop_back();

        shorter.steps.pop_back();
        model_.attempt(std::move(shorter), model_.attemptServers());
    } else if (const auto abandoned = std::exchange(abandoned_, std::nullopt)) {
        model_.attempt(abandoned->attempt, abandoned->servers);
    }
}

void ExerciseBar::repeatOnRealServers() {
    if (attempt_) startAgain(ClassroomModel::Servers::Real);
}

void ExerciseBar::goForward() {
    if (!attempt_ || attempt_->isBusy()) return;
    if (!attempt_->isOver()) return attempt_->goForward();
    if (attempt_->isSolved() || (!isHomework() && zk::lesson::linesOf(attempt_->lesson()).empty())) finish();
}

void ExerciseBar::finish() {
    if (isHomework())
        askForFile();
    else
        Q_EMIT nextLessonRequested();
}

void ExerciseBar::askForFile() {
    auto* dialog = new QFileDialog(this, tr("Save the attempt"), {}, tr("Attempts (*.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("json"));
    dialog->selectFile(QStringLiteral("attempt.json"));
    connect(dialog, &QFileDialog::fileSelected, this, &ExerciseBar::save);
    dialog->open();
}

void ExerciseBar::save(const QString& file) {
    if (!attempt_) return;
    zk::lesson::SavedAttempt attempt{zk::lesson::linesOf(attempt_->lesson()), std::nullopt};
    if (model_.attemptServers() == ClassroomModel::Servers::Real)
        attempt.reportedGoals = attempt_->goalsMet();

    const auto written = writeFile(file, zk::lesson::attemptText(attempt_->lesson(), attempt));
    if (written)
        Q_EMIT saved(file);
    else
        Q_EMIT failed(errorText(written));
}

// The view's own clicks and menus would act on the servers without adding to the attempt.
bool ExerciseBar::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (!attempt_) return false;

    switch (event->type()) {
    case QEvent::Paint: placeHintButton(); return false;
    case QEvent::MouseButtonDblClick: return true;
    case QEvent::MouseButtonPress: {
        const auto& press = *static_cast<QMouseEvent*>(event);
        const auto& items = view_.frame().items;
        const auto clicked = std::ranges::find_if(items, [&](const FrameItem& item) {
            return item.role == FrameItem::Role::Server && item.server &&
                   widgetRectOf(view_, item).contains(press.position().toPoint());
        });
        if (clicked != items.end() && press.button() == Qt::LeftButton)
            toggleServer(model_.ensemble()->scene().idOf(clicked->server.value()).value());
        return true;
    }
    case QEvent::KeyPress: {
        if (static_cast<QKeyEvent*>(event)->matches(QKeySequence::Undo)) {
            undo_->click();
            return true;
        }

        const int key = static_cast<QKeyEvent*>(event)->key();
        if (key != Qt::Key_Return && key != Qt::Key_Enter) return false;
        if (attempt_->isSolved()) finish();
        return true;
    }
    case QEvent::ContextMenu: {
        QMenu& menu = makeContextMenu(*this);
        listChoices(menu, false);
        menu.popup(static_cast<QContextMenuEvent*>(event)->globalPos());
        return true;
    }
    default: return false;
    }
}

} // namespace viv
