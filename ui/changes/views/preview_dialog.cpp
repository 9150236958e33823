#include "ui/changes/views/preview_dialog.h"

#include "acts/forecast.h"
#include "acts/source_changes.h"
#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QCheckBox>
#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

// The path has its own column. An error that has the path as an argument is replaced by the text of its code.
QString reasonWithoutPath(const Failure& failure) {
    const bool namesPath = std::ranges::any_of(failure.error.detail.values(), [&](const zk::Sentence& value) {
        return value.isData() && value.text() == failure.path;
    });
    return fromCore(namesPath ? zk::Error{failure.error.code, {}}.sentence() : failure.error.sentence());
}

} // namespace

PreviewDialog::PreviewDialog(Session& session, std::vector<std::string> roots, Subtree::Known known,
                             BulkAct act, QWidget* parent)
    : QDialog(parent), act_(std::move(act)), session_(&session), known_(std::move(known)),
      what_(new QLabel(session.describe(act_.heading), this)), detail_(new QLabel(this)),
      list_(new Table(tr("Affected znodes"), {Path}, this)), rows_(new QStandardItemModel(this)),
      keep_(new QCheckBox(this)), overwrite_(new QCheckBox(this)), name_(new QLineEdit(this)),
      progress_(new MovingBar(this)), copy_(new QPushButton(this)),
      compare_(new QPushButton(tr("Com&pare\u2026"), this)), perform_(new QPushButton(this)),
      cancel_(new QPushButton(this)), retry_(new QPushButton(tr("&Retry"), this)) {
    setWindowTitle(act_.title);
    setAttribute(Qt::WA_DeleteOnClose);
    resize(act_.showsAcls ? 920 : 640, 440);
    if (!act_.source.isEmpty()) what_->setText(tr("%1 \u2192 %2").arg(act_.source, what_->text()));
    what_->setObjectName(QStringLiteral("heading"));
    what_->setFont(scaled(fixedFont(), 1.1));
    what_->setWordWrap(true);
    what_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    detail_->setWordWrap(true);
    detail_->setObjectName(QStringLiteral("detail"));
    list_->setObjectName(QStringLiteral("first"));
    list_->setModel(rows_);
    count(std::move(roots));
    keep_->setObjectName(QStringLiteral("keep"));
    keep_->setChecked(true);
    keep_->hide();
    connect(keep_, &QCheckBox::toggled, this, &PreviewDialog::refresh);
    overwrite_->setObjectName(QStringLiteral("overwrite"));
    overwrite_->setChecked(act_.writing && act_.writing->overwrites);
    overwrite_->hide();
    connect(overwrite_, &QCheckBox::toggled, this, [this](bool on) {
        act_.writing->overwrites = on;
        refresh();
    });
    name_->setObjectName(QStringLiteral("name"));
    name_->hide();
    if (act_.careful && !several()) {
        const std::string& root = subtree_->roots().front();
        askFor({fromUtf8(root == "/" ? root : root.substr(root.rfind('/') + 1))},
               tr("Type \"%1\" to confirm"));
    }
    connect(name_, &QLineEdit::textChanged, this, &PreviewDialog::refresh);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));
    auto* column = makeDialogColumn(*this);
    column->addWidget(what_);
    column->addWidget(detail_);
    column->addWidget(list_, 1);
    column->addWidget(keep_);
    column->addWidget(overwrite_);
    column->addWidget(name_);
    column->addWidget(progress_);
    column->addLayout(makeButtons());
    counters_ = new QCheckBox(this);
    counters_->setObjectName(QStringLiteral("counters"));
    counters_->setChecked(true);
    counters_->hide();
    addOption(counters_);
    connect(counters_, &QCheckBox::toggled, this, &PreviewDialog::refresh);
    refresh();
}

PreviewDialog::~PreviewDialog() {
    if (!session_ || subtree_->report().unverified == 0) return;
    subtree_->setParent(session_); // See recordAfterVerification().
    connect(subtree_, &Subtree::progressed, subtree_, &QObject::deleteLater);
}

void PreviewDialog::setAdvancesCounters(bool advances) {
    counters_->setChecked(advances);
}

void PreviewDialog::count(std::vector<std::string> paths) {
    subtree_ = known_.images ? new Subtree(*session_, std::move(paths), known_, this)
                             : new Subtree(*session_, std::move(paths), this);
    connect(subtree_, &Subtree::progressed, this, &PreviewDialog::refresh);
    QStringList columns{tr("Path"), tr("Size"), tr("Note")};
    if (act_.showsAcls) columns += tr("ACL to apply");
    rows_->clear();
    rows_->setHorizontalHeaderLabels(columns);
    list_->setAccessibleName(tr("Affected znodes"));
    list_->header()->resizeSection(Path, zoomed(act_.showsAcls ? 270 : 310));
    list_->header()->resizeSection(Size, zoomed(80));
    if (act_.showsAcls) list_->header()->resizeSection(Special, zoomed(280));
    copy_->setText(tr("&Copy as a script"));
    cancel_->setText(tr("Cancel"));
    retry_->hide();
}

// The znodes may have changed since the first plan, so the user sees and confirms a new one.
void PreviewDialog::retry() {
    if (!session_) return;
    doneBefore_ += subtree_->done();
    subtree_->disconnect(this);
    subtree_->deleteLater();
    begun_ = ended_ = false;
    kept_.reset();
    if (act_.writing) *act_.writing = {act_.writing->overwrites, {}};
    setWindowTitle(act_.title);
    count(subtree_->roots());
    for (QWidget* each : std::initializer_list<QWidget*>{list_, copy_, progress_})
        each->show();
    name_->clear();
    name_->setVisible(!typed_.isEmpty());
    refresh();
}

void PreviewDialog::replan(Subtree::Known known) {
    known_ = std::move(known);
    retry();
}

void PreviewDialog::showStatus(const QString& sentence, bool busy) {
    status_ = sentence;
    busy_ = busy;
    refresh();
}

void PreviewDialog::addOption(QWidget* option) {
    auto* column = static_cast<QVBoxLayout*>(layout());
    column->insertWidget(column->indexOf(name_), option);
    setTabOrder(options_.isEmpty() ? overwrite_ : options_.back(), option);
    options_ += option;
}

QHBoxLayout* PreviewDialog::makeButtons() {
    retry_->setObjectName(QStringLiteral("retry"));
    retry_->setAutoDefault(false);
    retry_->setToolTip(tr("Preview the operation again for the remaining znodes"));
    connect(retry_, &QPushButton::clicked, this, &PreviewDialog::retry);
    copy_->setIcon(icon(QStringLiteral("copy")));
    copy_->setAutoDefault(false);
    copy_->setObjectName(QStringLiteral("script"));
    perform_->setObjectName(QString::fromLatin1(act_.button));
    perform_->setProperty("danger", act_.dangerous);
    makePrimary(*perform_);
    perform_->setAutoDefault(false);
    cancel_->setObjectName(QStringLiteral("cancel"));
    cancel_->setAutoDefault(false);
    perform_->setDefault(!session_->isProduction() && !act_.careful); // Otherwise Enter does nothing.
    compare_->setAutoDefault(false);
    compare_->setObjectName(QStringLiteral("compare"));
    compare_->setToolTip(tr("Compare the selected znode with the version to be written"));
    compare_->hide();
    connect(compare_, &QPushButton::clicked, this, [this] {
        act_.compare(list_->currentIndex().siblingAtColumn(Path).data().toString().toStdString());
    });
    connect(list_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& row) {
                compare_->setEnabled(row.siblingAtColumn(Special).data(Qt::UserRole).toBool());
            });
    connect(copy_, &QPushButton::clicked, this, &PreviewDialog::copy);
    connect(perform_, &QPushButton::clicked, this, [this] {
        list_->setFocus(); // The focus must not pass to Stop, which a second Enter would press.
        confirm();
    });
    connect(cancel_, &QPushButton::clicked, this, &PreviewDialog::reject);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(copy_);
    buttons->addWidget(compare_);
    buttons->addStretch(1);
    buttons->addWidget(cancel_);
    buttons->addWidget(retry_);
    buttons->addWidget(perform_);
    setTabOrder(retry_, perform_);
    return buttons;
}

void PreviewDialog::askFor(const QStringList& words, const QString& sentence) {
    typed_ = words;
    name_->setPlaceholderText(sentence.arg(words.front()));
    name_->setAccessibleName(name_->placeholderText());
    if (name_->isHidden()) name_->setFocus();
    name_->show();
}

void PreviewDialog::perform() {
    if (!act_.act) return accept();
    if (begun_ || !session_) return;
    begun_ = true;
    if (!act_.memory || keep_->isChecked())
        kept_ = act_.memory ? std::make_shared<Kept>(act_.budget) : std::make_shared<Kept>();
    if (act_.operation) log_ = Journal::of(*session_).beginOperation(*act_.operation, act_.plan, kept_.get());
    Subtree::Act act = act_.act(kept_);
    act.advancesCounters = counters_->isChecked();
    subtree_->perform(std::move(act));
    refresh();
}

void PreviewDialog::refresh() {
    const Subtree::Stage stage = subtree_->stage();
    const bool named = !act_.careful || typed_.contains(name_->text());
    perform_->setEnabled(stage == Subtree::Stage::Counted && named && !busy_);
    for (QWidget* option : std::as_const(options_))
        option->setEnabled(stage <= Subtree::Stage::Counted);
    perform_->setVisible(stage <= Subtree::Stage::Counted);
    perform_->setText(act_.buttonText(int(subtree_->found())));
    switch (stage) {
    case Subtree::Stage::Counting:
        progress_->setRange(0, 0);
        detail_->setText(tr("Counting znodes: %1 so far.").arg(countText(subtree_->report().inspected)));
        break;
    case Subtree::Stage::Counted: showSurvey(); break;
    case Subtree::Stage::Working: showProgress(); break;
    default: end();
    }
}

void PreviewDialog::end() {
    if (std::exchange(ended_, true)) return;
    if (subtree_->report().unverified > 0) return recordAfterVerification();
    if (begun_ && act_.over) act_.over(*subtree_, kept_);
    Q_EMIT worked();
    // After the signal, so that a move starts the log of its second half before this one is deleted.
    if (session_) Journal::of(*session_).endOperation(std::exchange(log_, nullptr));
    if (subtree_->stage() == Subtree::Stage::Finished && subtree_->failures().empty() &&
        subtree_->kept() == 0)
        accept();
    else
        showReport();
}

// The operation was stopped without a connection. Its undo entry waits until the writes have been verified,
// even if the dialog is closed. If the console quits first, the operation's log remains for recovery.
void PreviewDialog::recordAfterVerification() {
    showReport();
    connect(subtree_, &Subtree::progressed, subtree_,
            [dialog = QPointer(this), subtree = subtree_, session = session_, over = act_.over, kept = kept_,
             log = std::exchange(log_, nullptr)] {
                if (over) over(*subtree, kept);
                if (dialog) Q_EMIT dialog->worked();
                if (session) Journal::of(*session).endOperation(log);
                if (dialog) dialog->showReport();
            });
    subtree_->verifyLater();
}

void PreviewDialog::showProgress() {
    const std::size_t past =
        subtree_->done() + subtree_->failed() + subtree_->kept() + subtree_->report().unknown;
    name_->hide();
    keep_->hide();
    overwrite_->hide();
    compare_->hide();
    copy_->hide();
    progress_->show();
    progress_->setRange(0, int(subtree_->found()));
    progress_->setValue(int(past));
    QStringList sentences{tr("%1 of %2 done.").arg(countText(past), countText(subtree_->found()))};
    if (subtree_->failed() > 0) sentences += tr("Failed: %1.").arg(countText(subtree_->failed()));
    if (subtree_->waiting())
        sentences += tr("The connection was lost. The operation resumes after reconnecting.");
    detail_->setText(oneAfterTheOther(sentences));
    cancel_->setText(tr("Stop"));
}

QString PreviewDialog::totalsText() const {
    const QString failed = countText(subtree_->failed());
    if (const SubtreeWriting* totals = act_.writing.get())
        return tr("Written: %1. Already up to date: %2. Skipped: %3. Failed: %4.")
            .arg(countText(totals->written), countText(totals->whole.size() - totals->written),
                 countText(totals->skipped), failed);
    QStringList sentences{
        tr("%1 of %2 done.").arg(countText(subtree_->done()), countText(subtree_->found()))};
    if (subtree_->failed() > 0) sentences += tr("Failed: %1.").arg(failed);
    if (subtree_->kept() > 0)
        sentences += tr("Skipped because a descendant failed: %1.").arg(countText(subtree_->kept()));
    return oneAfterTheOther(sentences);
}

void PreviewDialog::showReport() {
    setWindowTitle(tr("Result for %1").arg(act_.heading));
    progress_->hide();
    name_->hide();
    keep_->hide();
    overwrite_->hide();
    compare_->hide();
    cancel_->setText(tr("Close"));
    const Subtree::Stage stage = subtree_->stage();
    const Subtree::Report& report = subtree_->report();
    retry_->setVisible(act_.operation && report.unverified == 0 && stage != Subtree::Stage::TooMany);
    if (stage == Subtree::Stage::Failed || stage == Subtree::Stage::TooMany) {
        copy_->hide();
        list_->hide();
        return detail_->setText(stage == Subtree::Stage::Failed
                                    ? subtree_->problem()
                                    : tr("There are more than %1 znodes. Choose a smaller subtree.")
                                          .arg(countText(Subtree::kMaxFound)));
    }
    QStringList sentences;
    if (stage == Subtree::Stage::Cancelled && report.unverified == 0)
        sentences += report.sessionEnded
                         ? tr("The operation was stopped, because the session ended. The remaining znodes "
                              "were not changed.")
                         : tr("The operation was stopped. The remaining znodes were not changed.");
    sentences += totalsText();
    if (const std::size_t unknown = report.unknown + report.unverified; unknown > 0)
        sentences += tr("The result is unknown for %Ln znodes.", nullptr, int(unknown));
    if (report.unverified > 0)
        sentences += tr("The operation was stopped without a connection. After reconnecting, the console "
                        "checks the result and adds it to the undo history.");
    if (const std::size_t unfinished = subtree_->report().unfinished; unfinished > 0)
        sentences += fromCore(unfinishedWarning(unfinished));
    detail_->setText(oneAfterTheOther(sentences));
    rows_->clear();
    rows_->setHorizontalHeaderLabels({tr("Path"), tr("Reason")});
    for (const Failure& failure : subtree_->failures()) {
        auto* reason = new QStandardItem(reasonWithoutPath(failure));
        reason->setToolTip(failureSentence(failure));
        rows_->appendRow({new QStandardItem(fromUtf8(failure.path)), reason});
    }
    list_->setAccessibleName(tr("Failed znodes"));
    list_->header()->resizeSection(Path, zoomed(200));
    list_->setCurrentIndex(rows_->index(0, 0));
    copy_->setText(tr("&Copy the report"));
    copy_->setVisible(rows_->rowCount() > 0);
    if (session_ && report.unverified == 0 && act_.operation &&
        act_.operation->kind == Operation::Kind::Delete)
        showRemainder();
}

// The plan's numbers do not include the znodes that were created after it was shown.
void PreviewDialog::showRemainder() {
    const auto found = guarded(subtree_, [this, counted = subtree_](const zk::Result<Remainder>& remainder) {
        if (!remainder || counted != subtree_) return;
        detail_->setText(
            oneAfterTheOther({detail_->text(), tr("%Ln znodes remain.", nullptr, int(remainder->znodes))}));
    });
    session_->use([paths = roots(), found](zk::client::Client& client) {
        findRemainder(client, paths, std::make_shared<const Images>(), found);
    });
}

void PreviewDialog::copy() {
    QString text;
    for (const Failure& failure : subtree_->failures())
        text += failureSentence(failure) + QLatin1Char('\n');
    if (!ended_) text = script();
    QGuiApplication::clipboard()->setText(text);
}

// While it works, the first word to stop stops the work and leaves what was done to be read.
void PreviewDialog::reject() {
    if (subtree_->stage() == Subtree::Stage::Working) return subtree_->cancel();
    if (begun_ && !ended_) return refresh(); // it has ended just now: that is told first
    QDialog::reject();
}

} // namespace viv
