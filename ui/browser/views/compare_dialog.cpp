#include "ui/browser/views/compare_dialog.h"

#include "ui/browser/views/browser.h"
#include "ui/browser/views/compare_ends.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"

#include <QApplication>
#include <QBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QScreen>

namespace viv {

CompareDialog::CompareDialog(ConnectionTabs& tabs)
    : ReviewDialog(tabs.window()), tabs_(tabs), ends_(new CompareEnds(tabs, this)),
      resultRow_(new QWidget(this)), result_(new QLabel(resultRow_)) {
    setWindowFlags(Qt::Window); // A dialog would always cover the main window.
    setWindowTitle(tr("Compare"));
    addEnds();
    layout()->addWidget(resultRow_);

    auto* row = makeInnerRow(resultRow_, 8);
    row->addWidget(result_);
    QPushButton* const undo = appendButton(*row, tr("&Undo…"), "undoApplied");
    makeLink(*undo);
    row->addStretch();
    resultRow_->hide();
    connect(undo, &QPushButton::clicked, this, &CompareDialog::undoApplied);

    update_.setSingleShot(true);
    connect(&update_, &QTimer::timeout, this, &CompareDialog::updateRows);
    connect(this, &ReviewDialog::znodeRequested, this, &CompareDialog::browse);
    connect(ends_, &CompareEnds::compareRequested, this, &CompareDialog::compare);
    connect(ends_, &CompareEnds::edited, this, [this] { suspend(tr("Press Enter to compare.")); });
    connect(ends_, &CompareEnds::sourceClosed, this, [this] {
        if (!isBusy()) compare();
    });
}

void CompareDialog::addEnds() {
    auto* top = new QWidget(this);
    auto* row = makeInnerRow(top, 8);
    row->addWidget(ends_, 1);
    layout()->addWidget(top);

    QPushButton* const options = appendButton(*row, tr("Opt&ions"), "compareOptions");
    auto* menu = new QMenu(options);
    options->setMenu(menu);
    makeMenuButton(*options);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] { fillOptionsMenu(*menu); });
}

void CompareDialog::showFor(ConnectionTabs& tabs) {
    Browser& front = tabs.current();
    const std::string& path = front.tree().openPath();
    if (front.session() != nullptr)
        showFor(tabs, {.session = front.session(), .path = path.empty() ? "/" : path});
}

void CompareDialog::showFor(ConnectionTabs& tabs, const ComparisonSource& source) {
    CompareDialog* dialog = nullptr;
    for (CompareDialog* each : tabs.window()->findChildren<CompareDialog*>())
        if (each->isVisible()) dialog = each;

    if (dialog == nullptr || !dialog->isBusy()) {
        if (dialog == nullptr) dialog = new CompareDialog(tabs);
        dialog->ends_->startFrom(source);
        dialog->compare();

        if (dialog->review().stage() == Review::Stage::Idle)
            dialog->ends_->focusDestination();
        else
            dialog->focusList();
    }

    // Centred on a low main window, the title bar could be above the screen.
    if (!dialog->isVisible()) {
        const QRect screen = tabs.window()->screen()->availableGeometry();
        const QSize spare = (screen.size() - dialog->size()).expandedTo({0, 0});
        dialog->move(screen.topLeft() + QPoint(spare.width() / 2, spare.height() / 4));
    }
    dialog->show();
    dialog->bringToFront();
}

void CompareDialog::bringToFront() {
    raise();
    activateWindow();
}

CompareDialog::Ends CompareDialog::currentEnds() const {
    return {ends_->source(), ends_->destination(), ends_->destinationPath()};
}

bool CompareDialog::isBusy() const {
    return review().stage() == Review::Stage::Checking || review().stage() == Review::Stage::Applying;
}

void CompareDialog::compare() {
    Session* const destination = ends_->destination();
    if (destination == nullptr) return; // The current review reports that it has been closed.

    const std::optional<ComparisonSource> source = ends_->source();
    if (!source) return suspend(tr("The source has been closed. Choose another one."));
    display(comparisonOf(*source, *destination, ends_->destinationPath()));

    // The user can change either end in the window while the comparison is open.
    for (Session* end : {source->session, destination}) {
        if (end == nullptr || !tabs_.hasTab(end)) continue;
        tabs_.recordUse(end);
        connect(&Journal::of(*end), &Journal::entered, &review(), [this] { scheduleUpdate(); });
        connect(&Journal::of(*end), &Journal::undone, &review(), [this] {
            resultRow_->hide();
            scheduleUpdate();
        });
    }
}

// Rows that no longer belong to the displayed ends must not remain available.
void CompareDialog::suspend(const QString& status) {
    if (status == suspension_ || ends_->destination() == nullptr) return;

    resultRow_->hide(); // An end has been edited or closed.
    display(idleComparison(*ends_->destination(), status));
    suspension_ = status;
}

void CompareDialog::display(std::unique_ptr<Review> comparison) {
    update_.stop();
    suspension_.clear();
    if (currentEnds() != appliedEnds_) resultRow_->hide();
    if (hasReview()) comparison->supersede(review());

    connect(comparison.get(), &Review::changed, ends_, [this] { ends_->setEnabled(!isBusy()); });
    connect(comparison.get(), &Review::applyStarted, resultRow_, &QWidget::hide);
    connect(comparison.get(), &Review::worked, ends_, [this] { recordResult(); });
    connect(
        comparison.get(), &Review::succeeded, ends_,
        [this] {
            compare();
            focusList();
        },
        Qt::QueuedConnection);
    setReview(std::move(comparison));
}

void CompareDialog::recordResult() {
    Session* const destination = review().session();
    if (destination == nullptr || review().performed() == 0) return;

    for (Browser* browser : tabs_.browsers())
        if (browser->session() == destination) refreshParents(browser->tree(), review().request().roots);
    tabs_.current().adoptLatestChangeOf(*destination); // The user may press Ctrl+Z in the source's tab.

    // Each run has its own entry in the history. The text and the button both refer to that entry.
    const Journal& journal = Journal::of(*destination);
    const zk::undo::Change* const change = journal.change(journal.lastId());
    if (change == nullptr) return;

    applied_ = {destination, journal.lastId()};
    appliedEnds_ = currentEnds();
    result_->setText(tr("Applied %Ln changes.", nullptr, int(change->count)));
    resultRow_->show();
}

void CompareDialog::undoApplied() {
    if (!applied_.session) return;
    Journal& journal = Journal::of(*applied_.session);

    // The result of an incomplete run would otherwise remain, although it is no longer true.
    if (review().stage() == Review::Stage::Ended)
        connect(&journal, &Journal::undone, &review(), [this] {
            if (review().stage() == Review::Stage::Ended)
                QTimer::singleShot(0, this, &CompareDialog::compare);
        });
    journal.undo(journal.rowOf(applied_.id));

    // The review of the undo belongs to the main window, which would otherwise become active after it.
    if (const QWidget* undoReview = QApplication::activeModalWidget())
        connect(undoReview, &QObject::destroyed, this, &CompareDialog::bringToFront, Qt::QueuedConnection);
}

void CompareDialog::scheduleUpdate() {
    if (!isBusy()) update_.start();
}

// The result of a run stays visible.
void CompareDialog::updateRows() {
    const Review::Stage stage = review().stage();
    if (stage == Review::Stage::Reading || stage == Review::Stage::Ready) compare();
}

void CompareDialog::browse(const std::string& path) {
    if (review().session() == nullptr) return;

    tabs_.bringToFront(review().session());
    tabs_.current().tree().goExactly(path);
    tabs_.window()->raise();
    tabs_.window()->activateWindow();
}

} // namespace viv
