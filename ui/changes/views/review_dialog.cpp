#include "ui/changes/views/review_dialog.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/views/review_differences.h"
#include "ui/changes/views/review_list.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/plain_text.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/connections/views/obstacle_bar.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QToolTip>

namespace viv {

static const char* applyButtonName(Review::Kind kind) {
    switch (kind) {
    case Review::Kind::Delete:
    case Review::Kind::UndoCreation: return "delete";
    case Review::Kind::SetAcl: return "applyBelow";
    case Review::Kind::Undo:
    case Review::Kind::UndoMove: return "undo";
    case Review::Kind::Download: return "download";
    case Review::Kind::Commit: return "commit";
    default: return "write";
    }
}

static constexpr std::array kOfferedAclRules{plan::AclRule::Protect, plan::AclRule::Reproduce,
                                             plan::AclRule::Parent};

static QString aclRuleText(plan::AclRule rule) {
    using enum plan::AclRule;
    switch (rule) {
    case Protect: return ReviewDialog::tr("Automatic");
    case PreferSource: return ReviewDialog::tr("Keep existing ACLs; new znodes prefer the source's");
    case PreferParent: return ReviewDialog::tr("Keep existing ACLs; new znodes prefer their parent's");
    case Parent: return ReviewDialog::tr("The parent's, for new znodes");
    case Reproduce: return ReviewDialog::tr("The source's, for all znodes");
    }
    return {};
}

// Returns a production connection that the review concerns, or null.
static const Session* productionOf(const Review& review) {
    for (const Session* session : {review.session(), review.secondSession()})
        if (session != nullptr && session->isProduction()) return session;
    return nullptr;
}

// Enter must not confirm a loss that the user may have overlooked, as after a stray Ctrl+Z.
static bool mayConfirmWithEnter(const Review& review) {
    const plan::Summary& summary = review.plan().summary;
    const Review::Kind kind = review.request().kind;
    if (kind == Review::Kind::Download) return summary.deletes == 0;
    if (review.request().isComparison) return false;

    const bool isProduction = review.session() == nullptr || productionOf(review) != nullptr;
    const bool movesOverZnodes = kind == Review::Kind::Move && summary.changes > 0;
    return !isProduction && !movesOverZnodes && kind != Review::Kind::UndoCreation;
}

// Once the widget has appeared, it keeps its space, so that the rows below it do not move back and forth.
static void showInStablePlace(QWidget& widget, bool visible) {
    QSizePolicy policy = widget.sizePolicy();
    policy.setRetainSizeWhenHidden(visible || policy.retainSizeWhenHidden());
    widget.setSizePolicy(policy);
    widget.setVisible(visible);
}

ReviewDialog::ReviewDialog(QWidget* parent) : QDialog(parent), band_(new ElidedLabel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    auto* column = makeDialogColumn(*this);
    column->setSpacing(8);
    band_->setObjectName(QStringLiteral("production")); // For the style sheet.
    column->setMenuBar(band_);
}

ReviewDialog::ReviewDialog(std::unique_ptr<Review> review, QWidget* parent) : ReviewDialog(parent) {
    connect(review.get(), &Review::succeeded, this, &QDialog::accept);
    setReview(std::move(review));

    focusList();
    if (review_->stage() == Review::Stage::Idle && !fields_.empty()) fields_.front()->setFocus();
}

void ReviewDialog::setReview(std::unique_ptr<Review> review) {
    const bool hadFocus = review_ != nullptr && body_->isAncestorOf(focusWidget());
    const QString filter = list_ != nullptr ? list_->filterText() : QString();
    if (review_ != nullptr) {
        review_->disconnect(this);
        review_->stop();
        for (QWidget* watched : watchedWidgets())
            watched->removeEventFilter(this);
        delete body_;
    }
    review_ = review.release();
    shownStage_ = Review::Stage::Idle;
    fields_.clear();
    options_.clear();

    body_ = new QWidget(this);
    auto* column = makeInnerColumn(body_, 8);
    addHeading(*column);

    // In a comparison, any click on a row can cause the first warning, which must not move the rows.
    const bool isComparison = review_->request().isComparison;
    if (!isComparison) addBanner(*column);
    list_ = new ReviewList(*review_, body_);
    if (isComparison) list_->setFilterText(filter);
    column->addWidget(list_, 1);
    if (isComparison) addBanner(*column);

    addNotes(*column);
    addOptions(*column, false);
    obstacle_ = new ObstacleBar(body_);
    column->addWidget(obstacle_);
    addButtons(*column);
    static_cast<QBoxLayout*>(layout())->addWidget(body_, 1);

    if (isVisible())
        list_->setCompact(false);
    else
        setCompact(review_->request().isSimple);
    for (QWidget* watched : watchedWidgets())
        watched->installEventFilter(this);

    review_->setParent(body_); // As the last child, it outlives the widgets that display it.
    connect(list_, &ReviewList::znodeRequested, this, &ReviewDialog::znodeRequested);
    connect(review_, &Review::changed, this, &ReviewDialog::refresh);
    review_->start();
    body_->show();
    if (hadFocus) focusList();
}

std::array<QWidget*, 3> ReviewDialog::watchedWidgets() const {
    return {&list_->table(), &list_->differences(), notesArea_};
}

void ReviewDialog::focusList() {
    list_->table().setFocus();
}

void ReviewDialog::addHeading(QBoxLayout& column) {
    heading_ = new ElidedLabel(body_);
    heading_->setObjectName(QStringLiteral("heading"));
    heading_->setFont(inBold(scaled(font(), 1.25)));
    source_ = new ElidedLabel(body_);
    source_->setObjectName(QStringLiteral("source"));
    makeQuiet(*source_);
    column.addWidget(heading_);
    column.addWidget(source_);

    auto* row = new QHBoxLayout;
    column.addLayout(row);
    for (const Review::Field& field : review_->fields()) {
        auto* label = new QLabel(field.label, body_);
        auto* line = fields_.emplace_back(new QLineEdit(field.text, body_));
        line->setObjectName(QLatin1String(field.name));
        line->setAccessibleName(withoutItsKey(field.label));
        line->setFont(fixedFont());
        label->setBuddy(line);
        row->addWidget(label);
        row->addWidget(line, 1);
        connect(line, &QLineEdit::textChanged, review_, field.set);
    }

    auto* rule = new QWidget(body_);
    auto* label = new QLabel(tr("&ACLs"), rule);
    acls_ = new QComboBox(rule);
    acls_->setObjectName(QStringLiteral("aclRule"));
    acls_->setAccessibleName(withoutItsKey(label->text()));
    acls_->setToolTip(tr("With “Automatic”, existing znodes keep their ACLs. A new znode keeps the ACL of a "
                         "protected source, and otherwise takes its parent's."));
    acls_->setMinimumWidth(zoomed(160));
    for (const plan::AclRule offered : kOfferedAclRules)
        acls_->addItem(aclRuleText(offered), int(offered));
    label->setBuddy(acls_);
    makeInnerRow(rule, 8)->addWidget(label);
    rule->layout()->addWidget(acls_);
    row->addWidget(rule);
    connect(acls_, &QComboBox::currentIndexChanged, this,
            [this](int index) { setAclRule(plan::AclRule(acls_->itemData(index).toInt())); });

    if (review_->request().isComparison) return; // It has these choices in a menu.
    addOptions(*row, true);
    row->addStretch();
}

void ReviewDialog::setAclRule(plan::AclRule rule) {
    plan::Choices choices = review_->plan().choices;
    choices.acls = rule;
    review_->model().setChoices(choices);
}

void ReviewDialog::fillOptionsMenu(QMenu& menu) {
    menu.clear();
    const auto add = [&](const QString& text, bool isChecked, bool isOffered,
                         const std::function<void(bool)>& set) {
        QAction* const action = menu.addAction(text);
        action->setCheckable(true);
        action->setChecked(isChecked);
        action->setEnabled(isOffered && shownStage_ == Review::Stage::Ready);
        connect(action, &QAction::triggered, review_, set);
        return action;
    };

    for (const Review::Option& option : review_->options())
        if (option.isAboveList)
            add(option.label, option.isChecked && !option.isPartial, option.isOffered, option.set)
                ->setObjectName(QLatin1String(option.name));

    menu.addSeparator();
    for (const plan::AclRule rule : kOfferedAclRules)
        add(tr("ACLs: %1").arg(aclRuleText(rule)), rule == review_->plan().choices.acls, true,
            [this, rule](bool) { setAclRule(rule); })
            ->setData(int(rule));
}

void ReviewDialog::addOptions(QBoxLayout& place, bool aboveList) {
    const std::vector<Review::Option> options = review_->options();
    for (std::size_t index = 0; index < options.size(); ++index) {
        if (options[index].isAboveList != aboveList) continue;

        auto* box = options_[index] = new QCheckBox(body_);
        box->setObjectName(QLatin1String(options[index].name));
        place.addWidget(box, 0, Qt::AlignLeft);
#if QT_VERSION >= QT_VERSION_CHECK(6, 7, 0)
        const auto changed = &QCheckBox::checkStateChanged;
#else
        const auto changed = &QCheckBox::stateChanged;
#endif
        connect(box, changed, this,
                [this, index](int state) { review_->options()[index].set(state != Qt::Unchecked); });
    }
}

void ReviewDialog::addBanner(QBoxLayout& column) {
    auto* frame = new QFrame(body_);
    markAsBanner(*frame);
    QWidget* const symbol = makeWarningIcon(zoomed(18), frame);
    banner_ = new QLabel(frame);
    banner_->setObjectName(QStringLiteral("banner"));
    banner_->setWordWrap(true);

    auto* row = new QHBoxLayout(frame);
    row->setContentsMargins(12, 4, 8, 4);
    row->addWidget(symbol);
    row->addWidget(banner_, 1);
    showWarnings_ = appendButton(*row, tr("Show"), "showWarnings");
    makeLink(*showWarnings_);
    row->addStrut(showWarnings_->sizeHint().height());

    frame->hide();
    connect(showWarnings_, &QPushButton::clicked, this, [this] {
        list_->showCategory(ReviewModel::Warnings);
        list_->table().setFocus();
    });
    column.addWidget(frame);
}

void ReviewDialog::addNotes(QBoxLayout& column) {
    notesArea_ = new QScrollArea(list_);
    notesArea_->setAccessibleName(tr("Notes"));
    notesArea_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    makeSeamless(*notesArea_);
    auto* content = new QWidget(notesArea_);
    auto* lines = makeInnerColumn(content, 4);
    for (const auto& [label, name] :
         {std::pair(&notes_, "detail"), {&otherAcls_, "otherAcls"}, {&details_, "foldedNotes"}}) {
        *label = new QLabel(content);
        (*label)->setObjectName(QLatin1String(name));
        (*label)->setWordWrap(true);
        (*label)->setAlignment(Qt::AlignTop);
    }

    auto* aclRow = new QHBoxLayout;
    lines->addWidget(notes_);
    lines->addLayout(aclRow);
    lines->addWidget(details_);
    aclRow->addWidget(otherAcls_, 1);
    otherAcls_->setAlignment(Qt::AlignVCenter);
    showOtherAcls_ = appendButton(*aclRow, tr("Show"), "showOtherAcls");
    makeLink(*showOtherAcls_);
    connect(showOtherAcls_, &QPushButton::clicked, this,
            [this] { list_->showCategory(ReviewModel::OtherAcl); });
    notesArea_->setWidget(content);
    list_->addBelowTable(*notesArea_);

    progress_ = new MovingBar(body_);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));
    column.addWidget(progress_);
}

void ReviewDialog::addButtons(QBoxLayout& column) {
    auto* row = new QHBoxLayout;
    column.addLayout(row);
    showDetails_ = appendButton(*row, {}, "showDetails");
    showDetails_->setCheckable(true);
    copy_ = appendButton(*row, {}, "script");
    assurance_ = new QLabel(body_);
    assurance_->setObjectName(QStringLiteral("assurance"));
    assurance_->setWordWrap(true);
    makeQuiet(*assurance_);
    row->addWidget(assurance_, 1);

    prompt_ = new QLabel(body_);
    typed_ = new QLineEdit(body_);
    typed_->setObjectName(QStringLiteral("name"));
    typed_->setFixedWidth(zoomed(80));
    row->addWidget(prompt_);
    row->addWidget(typed_);

    cancel_ = appendButton(*row, {}, "cancel");
    retry_ = appendButton(*row, tr("&Retry"), "retry");
    retry_->setToolTip(tr("Read the znodes again, and review what remains to be done"));
    apply_ = appendButton(*row, {}, applyButtonName(review_->request().kind));
    unlock_ = appendButton(*row, {}, "unlock");
    makeUnlockButton(*unlock_);

    connect(showDetails_, &QPushButton::toggled, this, &ReviewDialog::refresh);
    connect(typed_, &QLineEdit::textChanged, this, &ReviewDialog::showButtons);
    connect(copy_, &QPushButton::clicked, this, &ReviewDialog::copy);
    connect(cancel_, &QPushButton::clicked, this, &ReviewDialog::reject);
    for (const auto& [button, action] :
         {std::pair(retry_, &Review::start), {apply_, &Review::apply}, {unlock_, &Review::unlockAndApply}})
        connect(button, &QPushButton::clicked, this, [this, run = action] {
            list_->table().setFocus(); // The focus must not pass to Stop, which a second Enter would press.
            (review_->*run)();
        });
}

void ReviewDialog::setCompact(bool compact) {
    list_->setCompact(compact);

    const QRect available = screen()->availableGeometry();
    const QSize full = review_->request().isComparison ? QSize(1280, 720) : QSize(1160, 640);
    const QSize wanted = compact ? QSize(720, 370) : full;
    if (!isVisible()) return resize(wanted.boundedTo(available.size() * 0.92));

    QRect larger({}, (wanted * zoomFactor()).boundedTo(available.size() * 0.92));
    larger.moveCenter(available.center());
    setGeometry(larger);
}

void ReviewDialog::refresh() {
    if (std::exchange(shownStage_, review_->stage()) != review_->stage()) enterStage();
    const ReviewRequest& request = review_->request();
    const ReviewModel::Totals& totals = review_->model().totals();
    const Session* session = review_->session();
    if (list_->isCompact() && totals.listed[ReviewModel::All] + totals.listed[ReviewModel::OtherAcl] > 1)
        setCompact(false);

    const Session* const production = productionOf(*review_);
    band_->setVisible(production != nullptr);
    if (production != nullptr)
        band_->setText((production->readOnly() ? tr("PRODUCTION · %1 · locked") : tr("PRODUCTION · %1"))
                           .arg(production->name()));

    heading_->setVisible(!request.isComparison); // Its editable ends appear instead.
    if (session != nullptr && !request.isComparison) {
        heading_->setText(
            request.title.arg(session->describe(displayedName(rootsText(request.roots).toStdString()))));
        setWindowTitle(heading_->text());
    }
    source_->setText(
        (request.kind == Review::Kind::Download ? tr("To %1") : tr("From %1")).arg(request.source));
    source_->setVisible(!request.source.isEmpty() && !request.isComparison);

    // The outcome of an operation belongs in the banner, so that it cannot be overlooked.
    const bool isReady = shownStage_ == Review::Stage::Ready && session != nullptr;
    const bool hasEnded = shownStage_ == Review::Stage::Ended;
    const QString banner = reviewBannerText(*review_);
    QString notes = hasEnded ? QString() : review_->status();
    if (isReady) notes = reviewNotesText(*review_);
    banner_->setText(breakableText(banner));
    if (request.isComparison)
        banner_->parentWidget()->setVisible(!banner.isEmpty());
    else
        showInStablePlace(*banner_->parentWidget(), !banner.isEmpty());
    showWarnings_->setVisible(totals.listed[ReviewModel::Warnings] > 0 && !list_->isCompact());
    showNotes(notes);
    showDetails();

    const auto [done, total] = review_->progress();
    progress_->setVisible(!isReady && !hasEnded && shownStage_ != Review::Stage::Idle);
    progress_->setRange(0, total);
    progress_->setValue(done);

    obstacle_->setSession(hasEnded && !review_->canRetry() ? nullptr : review_->unavailableSession());
    showInputs();
    showAclRule();
    showButtons();
}

void ReviewDialog::showNotes(const QString& notes) {
    notes_->setText(breakableText(notes));
    notes_->setVisible(!notes.isEmpty());

    const std::size_t otherAcls = review_->model().totals().listed[ReviewModel::OtherAcl];
    otherAcls_->setText(Review::tr("%Ln znodes differ only in their ACL, which will not be changed.", nullptr,
                                   int(otherAcls)));
    otherAcls_->setVisible(otherAcls > 0);
    showOtherAcls_->setVisible(otherAcls > 0);
}

void ReviewDialog::enterStage() {
    if (shownStage_ == Review::Stage::Reading) typed_->clear();
    if (shownStage_ == Review::Stage::Ended) list_->showCategory(ReviewModel::All);

    if (shownStage_ == Review::Stage::Ready && review_->needsTypedCount() &&
        focusWidget() == &list_->table()) {
        typed_->show();
        typed_->setFocus();
    }
}

void ReviewDialog::showInputs() {
    const bool isEnabled = shownStage_ <= Review::Stage::Ready || review_->canRetry();

    const std::vector<Review::Field> fields = review_->fields();
    for (std::size_t index = 0; index < fields.size(); ++index) {
        const QSignalBlocker blocker(fields_[index]);
        if (fields_[index]->text() != fields[index].text) fields_[index]->setText(fields[index].text);
        fields_[index]->setEnabled(isEnabled);
    }

    const std::vector<Review::Option> options = review_->options();
    for (const auto& [index, box] : options_) {
        const QSignalBlocker blocker(box);
        if (box->hasFocus() && !options[index].isOffered) list_->table().setFocus();
        box->setText(options[index].label);
        const Qt::CheckState checked = options[index].isPartial ? Qt::PartiallyChecked : Qt::Checked;
        box->setCheckState(options[index].isChecked ? checked : Qt::Unchecked);
        box->setTristate(box->checkState() == Qt::PartiallyChecked);
        box->setVisible(options[index].isOffered);
        box->setEnabled(isEnabled);
    }
}

void ReviewDialog::showAclRule() {
    using enum ReviewRequest::Kind;
    const plan::Plan& shown = review_->plan();
    const Review::Kind kind = review_->request().kind;
    const bool copiesAcls = kind == Copy || kind == Move || kind == Import || kind == Restore;
    const bool isResumed = !review_->request().completionLabel.isEmpty(); // Its ACLs were chosen before.
    acls_->parentWidget()->setVisible(copiesAcls && !isResumed && !review_->request().isComparison &&
                                      !std::ranges::all_of(*shown.acls, plan::isOpen));
    acls_->setEnabled(shownStage_ == Review::Stage::Ready);

    // The shell's commands can start with a rule that is not offered otherwise.
    const QSignalBlocker blocker(acls_);
    const int rule = int(shown.choices.acls);
    if (acls_->findData(rule) < 0) acls_->addItem(aclRuleText(shown.choices.acls), rule);
    acls_->setCurrentIndex(acls_->findData(rule));
}

void ReviewDialog::showButtons() {
    const bool isReady = shownStage_ == Review::Stage::Ready, hasEnded = shownStage_ == Review::Stage::Ended;
    const Review::Kind kind = review_->request().kind;

    copy_->setText(hasEnded ? tr("&Copy the report") : tr("&Copy as a script"));
    copy_->setEnabled(hasEnded || (isReady && review_->count() > 0));
    copy_->setVisible(hasEnded || (showDetails_->isChecked() && kind != Review::Kind::Download));
    const auto* const differences = list_->findChild<ReviewDifferences*>();
    const QString linesWarning =
        isReady && differences != nullptr ? differences->chosenLinesWarning() : QString();
    assurance_->setText(isReady ? oneAfterTheOther({reviewFooterText(*review_), linesWarning}) : QString());
    const bool hasWarning = isReady && assurance_->text() != reviewAssuranceText(*review_);
    markAsProblem(*assurance_, hasWarning || review_->undoability() != Review::Undoability::Complete);

    const bool isBlocked = !review_->plan().transaction.empty() && !review_->model().dropped().empty();
    const bool asks = isReady && !isBlocked && review_->needsTypedCount();
    const QString number = QString::number(review_->count());
    prompt_->setText(tr("Type %1 to confirm").arg(number));
    prompt_->setVisible(asks);
    if (!asks && typed_->hasFocus()) list_->table().setFocus();
    typed_->setAccessibleName(prompt_->text());
    typed_->setVisible(asks);

    if (shownStage_ < Review::Stage::Applying)
        cancel_->setText(review_->request().isComparison ? tr("Close") : tr("Cancel"));
    else
        cancel_->setText(hasEnded || review_->isStopping() ? tr("Close") : tr("Stop"));
    retry_->setVisible(review_->canRetry());

    const bool isConfirmed =
        !asks || typed_->text() == number || typed_->text() == countText(review_->count());
    apply_->setText(applyButtonText(*review_));
    apply_->setShortcut(QKeySequence::mnemonic(operationButtonText(*review_)));
    for (QPushButton* button : {apply_, unlock_}) {
        const bool isOffered = button == &confirmButton();
        if (!isOffered && button->hasFocus()) list_->table().setFocus();
        button->setEnabled(isOffered && review_->canApply() && isConfirmed);
        button->setVisible(isOffered && shownStage_ < Review::Stage::Applying);
        button->setProperty("danger", kind == Review::Kind::Move || review_->plan().summary.deletes > 0);
        makePrimary(*button);
    }

    // Without a default button, Enter does nothing.
    apply_->setDefault(&confirmButton() == apply_ && !review_->needsCare() && mayConfirmWithEnter(*review_));
}

QPushButton& ReviewDialog::confirmButton() const {
    return review_->lockedSession() != nullptr ? *unlock_ : *apply_;
}

void ReviewDialog::showDetails() {
    const bool isReady = shownStage_ == Review::Stage::Ready && review_->session() != nullptr;
    const QString text = isReady ? reviewDetailsText(*review_) : QString();
    const int warnings = isReady ? int(reviewWarnings(*review_).size()) - 1 : 0;

    details_->setText(breakableText(text));
    details_->setVisible(showDetails_->isChecked() && !text.isEmpty());
    showDetails_->setText(warnings > 0 ? tr("De&tails (%Ln more warnings)", nullptr, warnings)
                                       : tr("De&tails"));
    if (text.isEmpty() && showDetails_->hasFocus()) list_->table().setFocus();
    showDetails_->setVisible(!text.isEmpty());
    fitNotes();
}

// Long notes scroll, so that they never push the list or the buttons off the screen.
void ReviewDialog::fitNotes() {
    const int needed = std::max(0, notesArea_->widget()->heightForWidth(notesArea_->width()));
    const bool scrolls = needed > height() / 4;

    // An automatic scroll bar would change the width, and thus the lines, in the middle of the layout.
    notesArea_->setVerticalScrollBarPolicy(scrolls ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff);
    notesArea_->setFixedHeight(std::min(needed, height() / 4));
    notesArea_->setFocusPolicy(scrolls ? Qt::TabFocus : Qt::NoFocus);
}

// The user can type the confirmation directly after selecting rows.
bool ReviewDialog::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && watched == notesArea_) {
        fitNotes();

        // A layout that is still in progress may overwrite the geometry of the labels.
        const auto layOutAgain = [this] {
            fitNotes();
            notesArea_->widget()->layout()->invalidate();
        };
        QMetaObject::invokeMethod(this, layOutAgain, Qt::QueuedConnection);
    }
    if (event->type() != QEvent::KeyPress || !typed_->isVisible())
        return QDialog::eventFilter(watched, event);

    const QString text = static_cast<QKeyEvent*>(event)->text();
    if (text.isEmpty() || !text.front().isDigit()) return false;
    typed_->setFocus();
    typed_->setText(text);
    return true;
}

void ReviewDialog::resizeEvent(QResizeEvent* event) {
    QDialog::resizeEvent(event);
    if (review_ != nullptr) fitNotes();
}

// Users press Enter to finish typing in a field, before they have seen the rows that result from it. The
// typed number is different, because it is the confirmation of those rows.
void ReviewDialog::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (!isEnter || qobject_cast<QLineEdit*>(focusWidget()) == nullptr) return QDialog::keyPressEvent(event);
    if (focusWidget() == typed_ && !event->isAutoRepeat()) confirmButton().click();
}

void ReviewDialog::copy() {
    if (shownStage_ != Review::Stage::Ended) {
        if (review_->plan().summary.deletes < review_->count())
            QToolTip::showText(copy_->mapToGlobal(QPoint()),
                               tr("The copied script contains any secrets in clear text."), copy_);
        return QGuiApplication::clipboard()->setText(review_->script());
    }

    const ReviewModel& rows = review_->model();
    QString text = review_->status() + u'\n';
    for (int row = 0; row < rows.rowCount(); ++row)
        text += rows.index(row, ReviewModel::PathColumn).data(kCopyRole).toString() + u'\t' +
                rows.index(row, ReviewModel::ValueColumn).data().toString() + u'\n';
    QGuiApplication::clipboard()->setText(text);
}

void ReviewDialog::reject() {
    if (review_->stop()) QDialog::reject();
}

} // namespace viv
