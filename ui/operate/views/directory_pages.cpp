#include "ui/operate/views/directory_pages.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/command.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/overflow_area.h"
#include "ui/common/views/style.h"
#include "ui/history/models/directory_text.h"
#include "ui/history/views/check_page.h"
#include "ui/history/views/directory_progress.h"
#include "ui/history/views/history_page.h"
#include "ui/operate/views/space_page.h"

#include <QDir>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

namespace viv {

static constexpr QSize kSmallestDirectoryPage(360, 120); // A page that needs more than it gets scrolls.
static constexpr int kWidestDirectoryName = 280, kDirectoryProgressWidth = 420;

DirectoryPages::DirectoryPages(OpenDirectory& directory, ConnectionTabs& connections, QWidget* parent)
    : QFrame(parent), directory_(directory), connections_(connections) {
    setObjectName(QStringLiteral("page"));
    auto* column = makeInnerColumn(this, 0);
    column->addLayout(makeHeader());
    column->addLayout(makeTabs());

    auto* hairline = new QFrame(this);
    hairline->setObjectName(QStringLiteral("hairline"));
    hairline->setFixedHeight(1);
    column->addWidget(hairline);

    stack_ = new QStackedWidget(this);
    stack_->addWidget(makeWaitingPage());
    column->addWidget(stack_, 1);

    connect(tabs_, &QTabBar::currentChanged, this, [this](int tab) { showPage(Page(tab)); });
    connect(&directory_, &OpenDirectory::progressChanged, this, &DirectoryPages::refresh);
    connect(&directory_, &OpenDirectory::aboutToChangeTree, this, &DirectoryPages::dropTreePages);
}

// The shortcut for finding a znode searches this directory instead of switching to a connection. The filter
// is on the window, because the focus may be outside this page.
bool DirectoryPages::eventFilter(QObject*, QEvent* event) {
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    const CommandAction* const goToPath = isKey && isVisible() ? findCommand(*this, "tree.path") : nullptr;
    const bool findsZnode =
        goToPath != nullptr &&
        goToPath->shortcuts().contains(QKeySequence(static_cast<QKeyEvent*>(event)->keyCombination()));
    if (!findsZnode) return false;

    event->accept();
    if (event->type() == QEvent::KeyPress) showHistory().search();
    return true;
}

QLayout* DirectoryPages::makeHeader() {
    name_ = new ElidedLabel(this);
    name_->setObjectName(QStringLiteral("directoryName"));
    name_->setFont(inBold(scaled(font(), 1.35)));
    name_->setMaximumWidth(kWidestDirectoryName);

    summary_ = new ElidedLabel(this);
    summary_->setObjectName(QStringLiteral("directorySummary"));
    summary_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // The name has priority.
    makeQuiet(*summary_);

    startLab_ = new QPushButton(tr("Start a lab from this point…"), this);
    startLab_->setObjectName(QStringLiteral("startLabFromPoint"));
    startLab_->setToolTip(tr("Create a lab that holds a copy of the tree at the chosen moment"));
    connect(startLab_, &QPushButton::clicked, this, [this] {
        if (directory_.tree()) Q_EMIT labRequested();
    });

    compare_ = new QPushButton(tr("Compare…"), this);
    compare_->setObjectName(QStringLiteral("comparePastTree"));
    compare_->setToolTip(tr("Compare the tree at the chosen moment with a connection"));
    connect(compare_, &QPushButton::clicked, this, [this] {
        if (directory_.session() == nullptr) return;
        const auto* history = static_cast<const HistoryPage*>(pages_[std::size_t(Page::History)].page);
        Q_EMIT compareRequested(history != nullptr ? history->selectedZnode() : "/");
    });

    auto* row = new QHBoxLayout;
    row->setContentsMargins(20, 10, 12, 2);
    row->setSpacing(8);
    row->addWidget(name_);
    row->addSpacing(4);
    row->addWidget(summary_, 1);
    row->addWidget(compare_);
    row->addWidget(startLab_);

    const auto addButton = [this, row](const QString& picture, const QString& tip) {
        auto* button = makeIconButton(picture, tip, this);
        button->setObjectName(picture + QStringLiteral("Directory"));
        row->addWidget(button);
        return button;
    };
    connect(addButton(QStringLiteral("refresh"), tr("Read the files again (F5)")), &QToolButton::clicked,
            &directory_, &OpenDirectory::reload);
    // The receiver destroys the button, so its click must have been handled first.
    connect(addButton(QStringLiteral("close"), tr("Close this data directory (Ctrl+W)")),
            &QToolButton::clicked, this, &DirectoryPages::closeRequested, Qt::QueuedConnection);
    return row;
}

QLayout* DirectoryPages::makeTabs() {
    tabs_ = new QTabBar(this);
    tabs_->setObjectName(QStringLiteral("operateTabs"));
    tabs_->setAccessibleName(tr("Pages of the data directory"));
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);

    const CommandSet set{*this, MenuSection::ViewPages, CommandContext::Visible, tr("Data directory")};
    for (const QString& title : {tr("History"), tr("Check"), tr("Space")}) {
        const int tab = tabs_->addTab(title);
        const QKeySequence keys(Qt::ALT | Qt::Key(Qt::Key_1 + tab));
        tabs_->setTabToolTip(tab, tr("%1 (%2)").arg(title, keys.toString(QKeySequence::NativeText)));
        set.add(QStringLiteral("directory.page%1").arg(tab + 1), title, nullptr, keys.toString(),
                [this, tab] {
                    showPage(Page(tab));
                    tabs_->setFocus(Qt::ShortcutFocusReason);
                });
    }
    set.add("directory.page4", tr("Compare"), nullptr, "Alt+4", [this] { compare_->click(); });

    moment_ = new ElidedLabel(this);
    moment_->setObjectName(QStringLiteral("directoryMoment"));
    moment_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    moment_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    makeQuiet(*moment_);

    auto* row = new QHBoxLayout;
    row->setContentsMargins(8, 0, 20, 0);
    row->addWidget(tabs_);
    row->addWidget(moment_, 1);
    return row;
}

QWidget* DirectoryPages::makeWaitingPage() {
    auto* waiting = new QWidget(this);
    progress_ = new DirectoryProgress(waiting);
    progress_->setFixedWidth(kDirectoryProgressWidth);

    cancelOrRetry_ = new QPushButton(waiting);
    cancelOrRetry_->setObjectName(QStringLiteral("cancelOrRetry"));
    connect(cancelOrRetry_, &QPushButton::clicked, this, [this] {
        if (directory_.progress())
            directory_.cancel();
        else
            directory_.reload();
    });

    auto* centred = new QHBoxLayout;
    centred->addStretch(1);
    centred->addWidget(progress_);
    centred->addStretch(1);

    auto* column = new QVBoxLayout(waiting);
    column->setSpacing(12);
    column->addStretch(2);
    column->addLayout(centred);
    column->addWidget(cancelOrRetry_, 0, Qt::AlignHCenter);
    column->addStretch(3);
    return waiting;
}

// Returns null if the page needs the logs or the tree, and they are not ready.
QWidget* DirectoryPages::makePage(Page page, QWidget* parent) {
    if (page == Page::History) {
        auto* made = new HistoryPage(directory_, parent);
        if (connections_.settings() != nullptr) made->follow(*connections_.settings());
        made->setViewChoices(connections_.viewChoices());
        connect(made, &HistoryPage::restoreRequested, this, &DirectoryPages::restoreRequested);
        connect(made, &HistoryPage::checkRequested, this, [this] { showPage(Page::Check); });
        return made;
    }

    if (page == Page::Check) {
        auto* made = new CheckPage(directory_, parent);
        connect(made, &CheckPage::openRequested, this, &DirectoryPages::openRequested);
        connect(made, &CheckPage::zxidRequested, this, [this](zk::Zxid zxid) {
            directory_.goTo(zxid);
            showHistory();
        });
        return made;
    }

    auto* made = new SpacePage(*directory_.session(), parent);
    connect(made, &SpacePage::znodeRequested, this,
            [this](const std::string& path) { showHistory().showZnode(path); });
    return made;
}

void DirectoryPages::dropTreePages() {
    delete std::exchange(pages_[std::size_t(Page::Space)], {}).area;
}

DirectoryPages::Page DirectoryPages::page() const {
    return Page(tabs_->currentIndex());
}

QWidget& DirectoryPages::currentPage() const {
    QWidget* const made = pages_[std::size_t(page())].page;
    return made != nullptr ? *made : *stack_->widget(0);
}

void DirectoryPages::showPage(Page page) {
    Made& made = pages_[std::size_t(page)];
    const bool lacksData = (page == Page::Check && !directory_.directory()) ||
                           (page == Page::Space && directory_.session() == nullptr);
    if (made.page == nullptr && !lacksData) {
        auto* area = new OverflowArea(kSmallestDirectoryPage, stack_);
        made.page = makePage(page, area->widget());
        area->setContent(made.page);
        stack_->addWidget(made.area = area);
    }

    tabs_->setCurrentIndex(int(page));
    stack_->setCurrentWidget(made.area != nullptr ? made.area : stack_->widget(0));
    // The History page shows the moment itself, and the check does not depend on it.
    const auto tree = page >= Page::Space ? directory_.tree() : nullptr;
    moment_->setText(
        tree ? oneAfterTheOther({tr("Tree at %1.").arg(pastMomentText(*tree)), inexactTreeWarning(*tree)})
             : QString());
}

HistoryPage& DirectoryPages::showHistory() {
    showPage(Page::History);
    return static_cast<HistoryPage&>(currentPage());
}

void DirectoryPages::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    window()->installEventFilter(this);
    refresh();
}

void DirectoryPages::refresh() {
    if (!isVisible()) return;
    name_->setText(directory_.name());
    const auto read = directory_.directory();
    summary_->setText(read ? directorySummary(*read) : QString());
    name_->setToolTip(QDir::toNativeSeparators(fromUtf8(
        read && !read->files().singleFile ? read->files().snapshotDirectory : directory_.location().path)));
    startLab_->setEnabled(directory_.tree() != nullptr);
    compare_->setEnabled(directory_.tree() != nullptr);
    progress_->setProgress(directory_.progress());
    progress_->setProblem(directory_.problem());
    cancelOrRetry_->setText(directory_.progress() ? tr("Cancel") : tr("&Retry"));
    showPage(page());
}

} // namespace viv
