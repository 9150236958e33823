#include "ui/operate/views/compare_page.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/operate/models/compare_review.h"
#include "ui/operate/views/compare_details.h"
#include "ui/operate/views/compare_form.h"
#include "ui/operate/views/compare_list.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

ComparePage::ComparePage(Session& left, ConnectionTabs& tabs, QWidget* parent)
    : QWidget(parent), tabs_(tabs), model_(new DifferenceModel(this)),
      form_(new CompareForm(left, tabs, this)), status_(new QLabel(this)), progress_(new MovingBar(this)) {
    status_->setObjectName(QStringLiteral("comparisonStatus"));
    status_->setWordWrap(true);
    makeQuiet(*status_);
    progress_->setAccessibleName(tr("Progress"));
    progress_->setRange(0, 0);
    progress_->setTextVisible(false);
    progress_->setFixedWidth(100);
    auto* statusRow = new QHBoxLayout;
    statusRow->addWidget(status_, 1);
    statusRow->addWidget(progress_);

    auto* splitter = new QSplitter(Qt::Horizontal, this);
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    list_ = new CompareList(*model_, splitter);
    details_ = new CompareDetails(tabs.viewChoices(), splitter);
    splitter->setSizes({400, 620});

    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 12);
    column->setSpacing(8);
    column->addWidget(form_);
    column->addLayout(statusRow);
    column->addWidget(splitter, 1);
    column->addLayout(makeActions());
    makeMessageBar();
    column->addWidget(messageBar_);

    connect(form_, &CompareForm::compareRequested, this, [this](const ComparisonJob::Request& request) {
        showMessage({});
        start(request, {});
    });
    connect(form_, &CompareForm::cancelRequested, this, &ComparePage::cancel);
    connect(form_, &CompareForm::inputRejected, this,
            [this](const QString& problem) { showMessage(problem); });
    connect(model_, &DifferenceModel::selectionChanged, this, &ComparePage::showActions);
    connect(list_, &CompareList::currentChanged, this, [this] {
        const Difference* current = list_->current();
        if (current != nullptr)
            details_->showDifference(*comparison_, *current);
        else
            details_->clear();
    });
    connect(details_, &CompareDetails::znodeRequested, this, &ComparePage::znodeRequested);
    discard(tr("Choose two subtrees and click Compare. The znodes whose values or ACLs differ appear here."));
}

void ComparePage::setLeftIsPast(const QString& warning) {
    pastWarning_ = warning;
}

QHBoxLayout* ComparePage::makeActions() {
    const auto add = [this](const char* name, void (ComparePage::*action)(WhichSide), WhichSide side) {
        auto* button = new QPushButton(this);
        button->setObjectName(QString::fromLatin1(name));
        connect(button, &QPushButton::clicked, this, [this, action, side] {
            list_->setFocus(); // The button is about to be disabled.
            (this->*action)(side);
        });
        return button;
    };

    copy_.left = add("copyToLeft", &ComparePage::copyTo, WhichSide::Left);
    copy_.right = add("copyToRight", &ComparePage::copyTo, WhichSide::Right);
    delete_.left = add("deleteOnLeft", &ComparePage::deleteOn, WhichSide::Left);
    delete_.right = add("deleteOnRight", &ComparePage::deleteOn, WhichSide::Right);

    auto* row = new QHBoxLayout;
    row->addWidget(copy_.left);
    row->addWidget(copy_.right);
    row->addStretch(1);
    row->addWidget(delete_.left);
    row->addWidget(delete_.right);
    return row;
}

void ComparePage::makeMessageBar() {
    messageBar_ = new QFrame(this);
    messageBar_->setObjectName(QStringLiteral("quietMessage")); // For the style sheet.
    message_ = new QLabel(messageBar_);
    message_->setObjectName(QStringLiteral("comparisonMessage"));
    message_->setWordWrap(true);

    undo_ = new QPushButton(icon(QStringLiteral("undo")), tr("&Undo…"), messageBar_);
    undo_->setObjectName(QStringLiteral("undoApplied"));
    connect(undo_, &QPushButton::clicked, this, [this] {
        if (undoable_) undoable_->undo(0);
    });

    auto* dismiss = makeIconButton(QStringLiteral("close"), tr("Dismiss the message"), messageBar_);
    connect(dismiss, &QToolButton::clicked, this, [this] { showMessage({}); });

    auto* row = new QHBoxLayout(messageBar_);
    row->setContentsMargins(12, 4, 4, 4);
    row->addWidget(message_, 1);
    row->addWidget(undo_);
    row->addWidget(dismiss);
    messageBar_->hide();
}

void ComparePage::start(const ComparisonJob::Request& request, std::vector<Difference> checked) {
    discard(tr("Comparing…"));
    checkedBefore_ = std::move(checked);
    comparison_ = new ComparisonJob(request, this);
    request_ = comparison_->request();

    connect(comparison_, &ComparisonJob::progressed, this, &ComparePage::showStatus);
    connect(comparison_, &ComparisonJob::finished, this, [this](std::vector<Difference>& differences) {
        list_->setEmptyText(fromCore(comparison_->counts().verdict().summary()));
        model_->setDifferences(std::move(differences), std::exchange(checkedBefore_, {}));
        showStatus();
    });
    connect(comparison_, &ComparisonJob::failed, this, [this](const QString& problem) {
        discard(tr("There is no result."));
        status_->setText(problem);
        markAsProblem(*status_, true);
    });

    for (const WhichSide side : kBothSides)
        if (Session* session = comparison_->session(side)) watch(*session);
    showStatus();
}

void ComparePage::watch(Session& session) {
    const Journal* journal = &Journal::of(session);
    connect(&session, &Session::statusChanged, this, &ComparePage::showProgress, Qt::UniqueConnection);
    connect(&session, &Session::lockChanged, this, &ComparePage::showActions, Qt::UniqueConnection);
    connect(journal, &Journal::entered, this, &ComparePage::takeChange, Qt::UniqueConnection);
    connect(journal, &Journal::undone, this, &ComparePage::takeUndoResult, Qt::UniqueConnection);
    connect(journal, &Journal::refused, this, &ComparePage::takeUndoResult, Qt::UniqueConnection);
}

void ComparePage::cancel() {
    request_.reset();
    discard(tr("The comparison was cancelled."));
}

void ComparePage::discard(const QString& emptyText) {
    if (comparison_ != nullptr) {
        comparison_->disconnect(this);
        std::exchange(comparison_, nullptr)->deleteLater(); // This may be called from one of its signals.
    }
    checkedBefore_.clear();
    outdated_ = false;
    list_->setEmptyText(emptyText);
    model_->setDifferences({});
    showStatus();
    showActions();
}

void ComparePage::showStatus() {
    const bool comparing = comparison_ != nullptr && comparison_->isRunning();
    form_->setRunning(comparing);
    progress_->setVisible(comparing);
    markAsProblem(*status_, false);
    details_->setVisible(!model_->differences().empty());
    if (comparing) return showProgress();
    status_->setText(comparison_ != nullptr ? resultText() : QString());
}

void ComparePage::showProgress() {
    if (comparison_ == nullptr || !comparison_->isRunning()) return;
    const CompareResult& counts = comparison_->counts();
    QStringList sentences{tr("Znodes compared so far: %1. Differences: %2.")
                              .arg(countText(counts.compared), countText(counts.differing))};
    for (const WhichSide side : kBothSides)
        if (const Session* session = comparison_->session(side); session != nullptr && !session->connected())
            sentences += tr("Waiting for the connection “%1”.").arg(session->name());
    sentences.removeDuplicates();
    status_->setText(oneAfterTheOther(sentences));
}

QString ComparePage::resultText() const {
    const CompareResult& counts = comparison_->counts();
    const std::vector<Difference>& differences = model_->differences();
    const CompareScope& scope = comparison_->scope();

    QStringList sentences{tr("Compared %1 with %2. Znodes: %3. Differences: %4.")
                              .arg(comparison_->describe(WhichSide::Left, ""),
                                   comparison_->describe(WhichSide::Right, ""), countText(counts.compared),
                                   countText(counts.differing))};
    if (counts.differing > differences.size())
        sentences += tr("Only the first %1 are listed.").arg(countText(differences.size()));

    for (const WhichSide side : kBothSides) {
        const bool rootIsMissing = !differences.empty() && differences[0].path.empty() &&
                                   differences[0].kind == onlyOn(otherSide(side));
        if (rootIsMissing) sentences += tr("%1 does not exist.").arg(comparison_->describe(side, ""));

        const std::string& other = scope.roots[otherSide(side)];
        if (scope.sameTree && zk::tree::isAtOrBelow(other, scope.roots[side]) && scope.excludes(side, other))
            sentences +=
                tr("%1 is not compared as a part of %2.").arg(fromUtf8(other), fromUtf8(scope.roots[side]));
    }

    const zk::Verdict verdict = counts.verdict();
    for (const zk::Verdict::Omission& omission : verdict.omissions())
        sentences += fromCore(omission.reason);
    if (outdated_) sentences += tr("You have changed znodes since then, so the result may be out of date.");
    return oneAfterTheOther(sentences);
}

void ComparePage::showActions() {
    using Kind = Difference::Kind;
    const int changed =
        model_->selected(Kind::Value) + model_->selected(Kind::Acl) + model_->selected(Kind::ValueAndAcl);

    for (const WhichSide side : kBothSides) {
        const bool left = side == WhichSide::Left;
        const Session* session = comparison_ != nullptr ? comparison_->session(side) : nullptr;
        QString obstacle;
        if (comparison_ != nullptr && session == nullptr) obstacle = tr("An export file cannot be changed.");
        if (session != nullptr && session->readOnly())
            obstacle =
                tr("The connection “%1” is read-only. Unlock it to make changes.").arg(session->name());

        const auto update = [&](QPushButton& button, int count, const QString& label, const QString& help) {
            button.setText(label.arg(countText(std::size_t(count))));
            button.setEnabled(count > 0 && obstacle.isEmpty());
            button.setVisible(!model_->differences().empty() && !(left && pastWarning_));
            button.setToolTip(obstacle.isEmpty() ? help : obstacle);
        };

        update(*copy_[side], changed + model_->selected(onlyOn(otherSide(side))),
               left ? tr("Copy to l&eft (%1)…") : tr("Copy to r&ight (%1)…"),
               tr("Create or overwrite the selected znodes on that side. Nothing is deleted."));
        update(*delete_[side], model_->selected(onlyOn(side)),
               left ? tr("Delete on left (%1)…") : tr("Delete on right (%1)…"),
               tr("Delete the selected znodes that exist only on that side."));
    }
}

void ComparePage::showMessage(const QString& text, Journal* undoable) {
    undoable_ = undoable;
    message_->setText(text);
    undo_->setVisible(undoable != nullptr);
    messageBar_->setVisible(!text.isEmpty());
}

// The window reports only the changes of the connection in front, so the page reports those of both sides.
void ComparePage::takeChange(const QString& what) {
    auto* journal = static_cast<Journal*>(sender());
    const Session* const session = &journal->session();
    const bool involved = request_ && request_->sessions.left &&
                          (request_->sessions.right || !request_->file.isEmpty()) &&
                          (request_->sessions.left == session || request_->sessions.right == session);
    if (!isVisible()) {
        showMessage({});
        outdated_ = outdated_ || involved;
        if (comparison_ != nullptr) showStatus();
        return;
    }
    showMessage(session->describe(what), journal->newest() == 0 ? journal : nullptr);
    if (involved) start(*request_, model_->differences().empty() ? checkedBefore_ : model_->checked());
}

void ComparePage::takeUndoResult(const QString& sentence) {
    if (isVisible()) showMessage(sentence);
}

NodeTree* ComparePage::writableTree(WhichSide side) const {
    const Session* session = comparison_->session(side);
    if (session == nullptr || session->readOnly()) return nullptr;
    for (Browser* browser : tabs_.browsers())
        if (browser->session() == session) return &browser->tree();
    return nullptr;
}

void ComparePage::copyTo(WhichSide target) {
    CopySelection selection =
        selectForCopy(comparison_->scope(), model_->differences(), model_->selection(), target);
    if (selection.paths.empty())
        return showMessage(
            tr("Nothing was copied. Znodes cannot be copied to or from /zookeeper, or into the "
               "subtree that is being copied."));
    showMessage({});
    NodeTree* tree = writableTree(target);
    if (tree == nullptr) return showMessage(tr("Nothing was copied, because the connection is read-only."));

    QStringList notes{pastWarning_.value_or(QString())};
    if (selection.parents > 0)
        notes += tr("%Ln parent znodes are copied too, because they are missing at the destination.", nullptr,
                    int(selection.parents));
    if (selection.refused > 0)
        notes +=
            tr("%Ln selected znodes are skipped, because they belong to /zookeeper or would overwrite the "
               "source.",
               nullptr, int(selection.refused));

    auto review = std::make_unique<CompareReview>(*comparison_, target, std::move(selection));
    review->editRequest().notes = notes;
    offerUndoInFront(*openWritingReview(*tree, std::move(review)));
}

void ComparePage::deleteOn(WhichSide side) {
    NodeTree* tree = writableTree(side);
    if (tree == nullptr) return;
    DeletionSelection selection =
        selectForDeletion(comparison_->scope(), model_->differences(), model_->selection(), side);
    showMessage(selection.refused == 0
                    ? QString()
                    : tr("%Ln selected znodes cannot be deleted, because they have descendants that are not "
                         "selected, or are reserved.",
                         nullptr, int(selection.refused)));
    if (!selection.znodes.empty())
        offerUndoInFront(*openReview(*tree, exactDeletionRequest(selection.znodes)));
}

// The user gave the command with another tab in front, so Ctrl+Z there must undo it.
void ComparePage::offerUndoInFront(const ReviewDialog& dialog) {
    Browser* const front = &tabs_.current();
    connect(&dialog.review(), &Review::worked, front, [front, review = &dialog.review()] {
        if (review->performed() > 0) front->adoptLatestChangeOf(*review->session());
    });
}

} // namespace viv
