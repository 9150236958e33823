#include "ui/history/views/history_page.h"

#include "inspect/moment.h"
#include "inspect/omissions.h"
#include "tree/path.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/history/models/directory_text.h"
#include "ui/history/models/history_moments.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/models/past_tree_model.h"
#include "ui/history/views/deleted_dialog.h"
#include "ui/history/views/past_tree_pane.h"
#include "ui/history/views/past_znode_pane.h"
#include "ui/history/views/timeline_chart.h"
#include "ui/history/views/transaction_panel.h"
#include "ui/tree/views/search_panel.h"
#include "ui/znode/views/value_editor.h"

#include <QDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

QToolButton* addHistoryToolButton(QWidget& bar, const char* name, const QString& tip) {
    auto* button = new QToolButton(&bar);
    button->setObjectName(QString::fromLatin1(name));
    button->setToolTip(tip);
    button->setAccessibleName(tip);
    bar.layout()->addWidget(button);
    return button;
}

// Returns a hidden strip that shows the label.
QWidget* makeHistoryNotice(QLabel& label, QWidget* parent) {
    auto* notice = new QFrame(parent);
    markAsBanner(*notice);
    label.setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* row = new QHBoxLayout(notice);
    row->setContentsMargins(12, 0, 12, 0);
    row->addWidget(&label, 1);
    notice->hide();
    return notice;
}

} // namespace

HistoryPage::HistoryPage(OpenDirectory& directory, QWidget* parent)
    : QWidget(parent), open_(directory), timeline_(new WriteTimeline(this)) {
    setObjectName(QStringLiteral("page"));
    setAttribute(Qt::WA_StyledBackground);
    toolBar_ = makeToolBar();

    momentProblem_ = new QLabel(this);
    momentProblem_->setObjectName(QStringLiteral("momentProblem"));
    makeProblemText(*momentProblem_);
    momentProblem_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    momentProblem_->setContentsMargins(12, 0, 12, 4);
    momentProblem_->hide();

    chart_ = new TimelineChart(*timeline_, this);
    chart_->setFixedHeight(2 * fontMetrics().height() + 28);
    makeNotices();
    makePanes();

    auto* column = makeInnerColumn(this, 0);
    for (QWidget* each :
         std::initializer_list<QWidget*>{toolBar_, momentProblem_, chart_, damageNotice_, accuracyNotice_})
        column->addWidget(each);
    column->addWidget(rows_, 1);

    connectPanes();
    for (const auto signal : {&OpenDirectory::directoryChanged, &OpenDirectory::zxidChanged})
        connect(&open_, signal, this, &HistoryPage::refresh);
    connect(&open_, &OpenDirectory::progressChanged, this, [this] {
        showNotices();
        updateRestore();
    });
    connect(&open_, &OpenDirectory::treeChanged, this, &HistoryPage::showNotices);
}

QWidget* HistoryPage::makeToolBar() {
    auto* bar = new QWidget(this);
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(12, 6, 12, 4);
    row->setSpacing(2);

    auto* deleted = new QPushButton(icon(QStringLiteral("trash")), tr("Find &deleted znodes…"), bar);
    deleted->setObjectName(QStringLiteral("findDeleted"));
    connect(deleted, &QPushButton::clicked, this, [this] { findDeleted(); });
    row->addWidget(deleted);
    row->addSpacing(4);

    QToolButton* const find =
        addHistoryToolButton(*bar, "searchPast", tr("Search the names and values at this moment"));
    find->setIcon(icon(QStringLiteral("search")));
    connect(find, &QToolButton::clicked, this, &HistoryPage::search);

    row->addStretch(1);
    addMomentControls(*bar);
    row->addSpacing(12);
    addZoomControls(*bar);
    return bar;
}

void HistoryPage::addMomentControls(QWidget& bar) {
    auto* label = new QLabel(tr("&Go to"), &bar);
    label->setContentsMargins(8, 0, 6, 0);
    makeQuiet(*label);

    moment_ = new QLineEdit(&bar);
    moment_->setObjectName(QStringLiteral("moment"));
    moment_->setAccessibleName(tr("Time or zxid"));
    moment_->setPlaceholderText(moment_->accessibleName());
    moment_->setToolTip(
        tr("Type a time, such as 20:14 or 2026-03-01 20:14:07,\nor a zxid, such as 0x700000012 "
           "or 7.18. Then press Enter."));
    moment_->setFont(fixedFont());
    followZoom(*moment_, [this] {
        moment_->setFixedWidth(QFontMetrics(fixedFont()).horizontalAdvance(fullTimeText({})) + 28);
    });
    label->setBuddy(moment_);

    connect(moment_, &QLineEdit::returnPressed, this, &HistoryPage::goToTypedMoment);
    connect(moment_, &QLineEdit::textEdited, this, [this] { momentProblem_->hide(); });
    bar.layout()->addWidget(label);
    bar.layout()->addWidget(moment_);

    for (const bool forward : {false, true}) {
        QToolButton* const step =
            addHistoryToolButton(bar, forward ? "nextTransaction" : "previousTransaction",
                                 forward ? tr("Next transaction") : tr("Previous transaction"));
        step->setIcon(icon(forward ? QStringLiteral("forward") : QStringLiteral("back")));
        connect(step, &QToolButton::clicked, this,
                [this, forward] { open_.goTo(adjacentZxid(*open_.directory(), open_.zxid(), forward)); });
    }

    QToolButton* const latest = addHistoryToolButton(bar, "latestMoment", tr("Go to the latest state"));
    latest->setText(tr("Latest"));
    connect(latest, &QToolButton::clicked, &open_, &OpenDirectory::goToLatest);
}

void HistoryPage::addZoomControls(QWidget& bar) {
    QToolButton* const out = addHistoryToolButton(bar, "zoomOut", tr("Zoom out"));
    out->setText(QStringLiteral("\u2212"));
    connect(out, &QToolButton::clicked, this, [this] { chart_->zoom(0.25); });

    QToolButton* const in = addHistoryToolButton(bar, "zoomIn", tr("Zoom in"));
    in->setText(QStringLiteral("+"));
    connect(in, &QToolButton::clicked, this, [this] { chart_->zoom(4); });

    QToolButton* const all = addHistoryToolButton(bar, "zoomAll", tr("Show the whole timeline"));
    all->setText(tr("Show all"));
    connect(all, &QToolButton::clicked, timeline_, &WriteTimeline::showAll);

    const auto enable = [this, out, in, all] {
        in->setEnabled(timeline_->hasRange());
        out->setEnabled(timeline_->isZoomed());
        all->setEnabled(timeline_->isZoomed());
    };
    connect(timeline_, &WriteTimeline::changed, this, enable);
    enable();
}

void HistoryPage::makeNotices() {
    damage_ = new ElidedLabel(this);
    damage_->setObjectName(QStringLiteral("historyDamage"));
    damageNotice_ = makeHistoryNotice(*damage_, this);
    auto* check = new QPushButton(tr("Check the files"), damageNotice_);
    check->setObjectName(QStringLiteral("checkFiles"));
    makeLink(*check);
    connect(check, &QPushButton::clicked, this, &HistoryPage::checkRequested);
    damageNotice_->layout()->addWidget(check);
    accuracy_ = new QLabel(this);
    accuracy_->setObjectName(QStringLiteral("historyAccuracy"));
    accuracy_->setWordWrap(true);
    accuracy_->setContentsMargins(0, 4, 0, 4);
    accuracyNotice_ = makeHistoryNotice(*accuracy_, this);
}

void HistoryPage::makePanes() {
    rows_ = new QSplitter(Qt::Vertical, this);
    auto* columns = new QSplitter(Qt::Horizontal, rows_);
    tree_ = new PastTreePane(open_, columns);
    znode_ = new PastZnodePane(open_, columns);
    transactions_ = new TransactionPanel(open_, rows_);
    for (QSplitter* splitter : {rows_, columns}) {
        splitter->setHandleWidth(1);
        splitter->setChildrenCollapsible(false);
    }
    // These are proportions, because the splitters are smaller.
    columns->setSizes({3300, 6700});
    rows_->setSizes({6200, 3800});
    rows_->lower(); // Makes the transaction filter the first line edit, which Ctrl+F focuses.
}

void HistoryPage::connectPanes() {
    connect(chart_, &TimelineChart::momentChosen, &open_, &OpenDirectory::goTo);
    connect(chart_, &TimelineChart::burstChosen, this, &HistoryPage::offerRestore);

    connect(tree_, &PastTreePane::selectedChanged, this, [this] {
        znode_->open(tree_->selected());
        updateRestore();
    });
    connect(&tree_->model(), &PastTreeModel::laterChangesFound, this, &HistoryPage::updateRestore);
    connect(&tree_->model(), &PastTreeModel::modelReset, this, &HistoryPage::updateRestore);

    const auto restore = [this](const std::string& path) {
        if (open_.tree()) Q_EMIT restoreRequested(path);
    };
    connect(tree_, &PastTreePane::restoreRequested, this, restore);
    connect(znode_, &PastZnodePane::restoreRequested, this, restore);

    connect(tree_, &PastTreePane::transactionsRequested, this, [this](const std::string& path) {
        transactions_->setCondition(QStringLiteral("path"), fromUtf8(path));
    });
    connect(znode_, &PastZnodePane::sessionRequested, this, [this](zk::SessionId session) {
        transactions_->setCondition(QStringLiteral("session"), fromUtf8(zk::hex(session)));
    });

    connect(znode_, &PastZnodePane::znodeRequested, this, &HistoryPage::showZnode);
    connect(znode_, &PastZnodePane::treeRequested, this, &HistoryPage::goTo);
    connect(transactions_, &TransactionPanel::treeRequested, this, &HistoryPage::goTo);
}

void HistoryPage::follow(Settings& settings) {
    znode_->editor().follow(settings);
}

void HistoryPage::setViewChoices(ViewChoices* choices) {
    znode_->setViewChoices(choices);
}

void HistoryPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void HistoryPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const int line = fontMetrics().height();
    chart_->setFixedHeight(std::clamp(height() / 7, 2 * line + 28, 2 * line + 70));
}

void HistoryPage::refresh() {
    if (!isVisible()) return;
    toolBar_->setEnabled(open_.directory() != nullptr);
    timeline_->setDirectory(open_.directory());
    showMoment();
    showNotices();
    updateRestore();
}

void HistoryPage::showMoment() {
    const auto files = open_.directory();
    if (!files) return;
    chart_->setMoment(open_.zxid());
    const auto time = timeOfZxid(*files, open_.zxid());
    moment_->setText(time ? fullTimeText(*time) : zxidText(open_.zxid()));
    momentProblem_->hide();
}

void HistoryPage::showNotices() {
    const auto files = open_.directory();
    if (!isVisible() || !files) return;

    QStringList faults;
    if (const auto noLogs = zk::inspect::missingLogs(files->files()); noLogs && !files->files().singleFile)
        faults += fromCore(noLogs->reason);
    if (!files->gaps().empty()) faults += tr("The logs have %Ln gaps.", nullptr, int(files->gaps().size()));
    if (files->damage().size() > 1)
        faults += tr("%Ln parts of the logs cannot be read.", nullptr, int(files->damage().size()));
    if (!files->damage().empty()) faults += fromCore(files->damage().front().text);
    damage_->setText(oneAfterTheOther(faults));
    damageNotice_->setVisible(!faults.isEmpty());

    // While the next tree is built, the notice stays, so that the page does not jump twice.
    if (open_.progress()) return;
    const auto past = open_.tree();
    accuracy_->setText(past ? inexactTreeWarning(*past) : QString());
    accuracyNotice_->setVisible(!accuracy_->text().isEmpty());
}

void HistoryPage::goToTypedMoment() {
    // The field shows only whole seconds, so its unchanged text could mean an earlier transaction.
    if (!open_.directory() || !moment_->isModified()) return;
    const auto zxid = zk::inspect::parseMoment(moment_->text().toStdString(), *open_.directory());
    if (!zxid) {
        momentProblem_->setText(fromCore(zxid.error().sentence()));
        return momentProblem_->show();
    }
    open_.goTo(*zxid);
    showMoment();
}

void HistoryPage::goTo(zk::Zxid zxid, const std::string& path) {
    open_.goTo(zxid);
    showZnode(path);
}

void HistoryPage::showZnode(const std::string& path) {
    if (zk::tree::isValidPath(path)) tree_->select(path);
}

std::string HistoryPage::selectedZnode() const {
    return tree_->model().nearestExisting(tree_->selected());
}

void HistoryPage::offerRestore(zk::Zxid zxid, const std::string& path) {
    open_.goTo(zxid);
    if (!zk::tree::isValidPath(path)) return;
    offeredRoot_ = path;
    tree_->select(path, true);
    updateRestore();
}

// If the znode is deleted later along with its ancestors, the user most likely wants all of them back.
void HistoryPage::updateRestore() {
    const PastTreeModel& model = tree_->model();
    const std::string root = model.deletedRootOf(tree_->selected(), offeredRoot_);
    znode_->setRestore(root, errorText(model.checkRestorable(root)));
    if (model.isAttached() && std::exchange(focusRestore_, false) && znode_->restoreButton().isEnabled())
        znode_->restoreButton().setFocus(Qt::OtherFocusReason);
}

void HistoryPage::findDeleted(const QString& text) {
    auto* dialog = new DeletedDialog(open_, text, this);
    connect(dialog, &DeletedDialog::chosen, this, [this](zk::Zxid zxid, const std::string& path) {
        offerRestore(zxid, path);
        focusRestore_ = true;
        updateRestore();
    });
    dialog->open();
}

// The results belong to one tree, so the search closes when the moment changes.
void HistoryPage::search() {
    if (open_.session() == nullptr) return;

    if (search_ == nullptr) {
        search_ = new QDialog(this);
        search_->setObjectName(QStringLiteral("pastSearch"));
        search_->setWindowTitle(tr("Search the tree at %1").arg(zxidText(open_.zxid())));
        search_->resize(QSize(zoomed(1040), zoomed(400)).boundedTo(window()->size()));

        auto* panel = new SearchPanel(search_);
        // Enter in the search field already starts the search.
        for (QPushButton* const button : panel->findChildren<QPushButton*>())
            button->setAutoDefault(false);
        auto* column = new QVBoxLayout(search_);
        column->setContentsMargins(4, 8, 4, 8);
        column->addWidget(panel);

        connect(panel, &SearchPanel::opened, this,
                [this](Session*, const std::string& path) { showZnode(path); });
        connect(
            &open_, &OpenDirectory::aboutToChangeTree, this,
            [this] { delete std::exchange(search_, nullptr); }, Qt::SingleShotConnection);
    }

    search_->show();
    search_->activateWindow();
    ZnodeEdits::of(*open_.session()).setChoices(znode_->viewChoices());
    search_->findChild<SearchPanel*>()->prepare(open_.session(), "/");
}

} // namespace viv
