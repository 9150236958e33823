#include "ui/window/views/main_window.h"

#include "base/assert.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/style.h"
#include "ui/common/views/tab_order.h"
#include "ui/window/views/command_registry.h"

#include <QApplication>
#include <QCloseEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolButton>

namespace viv {

MainWindow::MainWindow(Settings& settings)
    : registry_(new CommandRegistry(*this, settings)), place_(new QStackedWidget(this)),
      notices_(new NoticeBar(this)) {
    setWindowTitle(tr("Vivarium"));
    setWindowIcon(applicationIcon());
    resize(1280, 800);
    auto* busyPage = new QWidget(this);
    busy_ = new QLabel(busyPage);
    busy_->setAlignment(Qt::AlignCenter);
    auto* moving = new MovingBar(busyPage);
    moving->setRange(0, 0);
    moving->setTextVisible(false);
    moving->setFixedWidth(240);
    moving->setAccessibleName(tr("In progress"));
    auto* busyColumn = new QVBoxLayout(busyPage);
    busyColumn->setSpacing(12);
    busyColumn->addStretch(1);
    busyColumn->addWidget(busy_);
    busyColumn->addWidget(moving, 0, Qt::AlignHCenter);
    busyColumn->addStretch(1);
    place_->addWidget(busyPage);

    connect(registry_, &CommandRegistry::conflictFound, this, &MainWindow::say);
    addCommands();
    addZoomCommands(settings);
    makeMenuBar();
    auto* whole = new QWidget(this);
    column_ = makeInnerColumn(whole, 0);
    column_->addWidget(makeToolbar());
    column_->addWidget(place_, 1);
    column_->addWidget(notices_); // below: what somebody is about to click on stays where it is
    setCentralWidget(whole);
    statusBar()->setSizeGripEnabled(false);
    qApp->installEventFilter(this);
}

QWidget* MainWindow::makeToolbar() {
    auto* bar = new QFrame(this);
    bar->setObjectName(QStringLiteral("toolbar"));
    auto* search = new QPushButton(tr("Search commands"), bar);
    search->setObjectName(QStringLiteral("searchCommands"));
    search->setFocusPolicy(Qt::TabFocus);
    connect(search, &QPushButton::clicked, palette_, &QAction::trigger);
    auto* keys = new QLabel(search);
    makeQuiet(*keys);
    makeInnerRow(search, 0)->addWidget(keys, 0, Qt::AlignRight);
    const auto showKeys = [this, keys] {
        keys->setText(palette_->shortcut().toString(QKeySequence::NativeText));
    };
    connect(palette_, &QAction::changed, keys, showKeys);
    showKeys();
    auto* switches = new QWidget(bar);
    switches->setObjectName(QStringLiteral("workspaces"));
    switch_ = makeInnerRow(switches, 4);
    auto* tools = new QWidget(bar);
    tools_ = makeInnerRow(tools, 0);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(12, 2, 12, 6);
    row->setSpacing(16);
    row->addWidget(switches, 0, Qt::AlignTop);
    row->addWidget(tools, 1);
    row->addWidget(search, 0, Qt::AlignTop);
    return bar;
}

void MainWindow::addWorkspace(Workspace& workspace, const char* id, const QString& title, const char* keys) {
    addWorkspace([&workspace]() -> Workspace& { return workspace; }, id, title, keys);
    workspaceOf(workspaces_.back());
}

void MainWindow::addWorkspace(std::function<Workspace&()> create, const char* id, const QString& title,
                              const char* keys) {
    const std::size_t index = workspaces_.size();
    CommandAction* command = addCommand(
        *this, {.id = id,
                .text = title,
                .keys = keys,
                .section = MenuSection::ViewWorkspaces,
                .checked = [this, index] { return current_ == index; },
                .run = [this, index] { showWorkspace(&workspaceOf(workspaces_[index]).content()); }});
    command->setToolTip(tr("%1 (%2)").arg(title, command->shortcut().toString(QKeySequence::NativeText)));
    auto* button = new QToolButton(this);
    button->setDefaultAction(command);
    button->setAccessibleName(title);
    switch_->addWidget(button);
    workspaces_.push_back({std::move(create), command});
}

Workspace& MainWindow::workspaceOf(Entry& entry) {
    if (entry.page != nullptr) return *entry.page;
    entry.page = &entry.create();

    // A page may become a window of its own. A stack would still resize it then, and end its full screen.
    // The default workspace scrolls its parts separately.
    QWidget* const content = &entry.page->content();
    const bool isDefault = &entry == &workspaces_.front();
    entry.frame = isDefault ? content : new OverflowArea(content, kSmallestPage, place_);
    place_->addWidget(entry.frame);
    if (entry.page->toolBar() != nullptr) tools_->addWidget(entry.page->toolBar());

    showPlace();
    return *entry.page;
}

Workspace& MainWindow::workspaceWithId(const char* id) {
    const auto found = std::ranges::find_if(
        workspaces_, [id](const Entry& entry) { return entry.command->id == QLatin1String(id); });
    ZK_ASSERT(found != workspaces_.end());
    return workspaceOf(*found);
}

void MainWindow::createWorkspaces() {
    for (Entry& entry : workspaces_)
        workspaceOf(entry).createPages();
}

void MainWindow::showWorkspace(QWidget* page) {
    current_ = 0;
    for (std::size_t index = 0; index < workspaces_.size(); ++index)
        if (Workspace* const each = workspaces_[index].page; each != nullptr && &each->content() == page)
            current_ = index;
    showPlace();
    Q_EMIT workspaceChanged();
}

void MainWindow::showPlace() {
    const bool busy = !busy_->text().isEmpty();
    place_->setCurrentWidget(busy ? place_->widget(0) : workspaces_[current_].frame);
    for (const Entry& entry : workspaces_) {
        entry.command->refresh();
        if (entry.page != nullptr && entry.page->toolBar() != nullptr)
            entry.page->toolBar()->setVisible(entry.command->isChecked() && !busy);
    }
}

void MainWindow::perform(Workspace::Request request) {
    if (!workspaces_[current_].page->perform(request)) workspaces_.front().page->perform(request);
}

void MainWindow::addBar(QWidget* bar) {
    column_->insertWidget(column_->indexOf(notices_), bar);
}

void MainWindow::fitInto(const QSize& room) {
    constexpr int kTitleBar = 40;                   // pixels that the desktop may put above a window
    if (windowState() != Qt::WindowNoState) return; // maximised, as it was left
    resize(size().boundedTo(room - QSize(0, kTitleBar)));
}

void MainWindow::showBusy(const QString& sentence) {
    busy_->setText(sentence);
    showPlace();
}

Notice* MainWindow::say(const QString& sentence) {
    return notices_->say(sentence);
}

// Text fields know Ctrl+K as "delete to the end of the line"; here it opens the palette wherever one types.
bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride &&
        QKeySequence(static_cast<QKeyEvent*>(event)->keyCombination()) == palette_->shortcut()) {
        event->ignore();
        return true;
    }
    return QMainWindow::eventFilter(watched, event);
}

bool MainWindow::focusNextPrevChild(bool next) {
    return moveFocusInReadingOrder(*this, next) || QMainWindow::focusNextPrevChild(next);
}

void MainWindow::closeEvent(QCloseEvent* event) {
    if (mayClose_) return event->accept();
    event->ignore();
    Q_EMIT closeAsked();
}

} // namespace viv
