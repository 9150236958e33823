#include "ui/changes/views/preview_dialog.h"

#include "acts/forecast.h"
#include "acts/source_changes.h"
#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/znode/models/acl_model.h"
#include "ui/znode/models/stat_model.h"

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

enum Column { Path, Size, Special, AppliedAcl };

QString specialOf(const Subtree::Found& one) {
    QStringList words;
    if (one.session != 0 && one.obstacle == Subtree::Obstacle::None) words += PreviewDialog::tr("ephemeral");
    if (one.isProtected) words += PreviewDialog::tr("protected: children unknown");
    switch (one.obstacle) {
    case Subtree::Obstacle::None: break;
    case Subtree::Obstacle::ThereAgain: words += PreviewDialog::tr("skipped: already recreated"); break;
    case Subtree::Obstacle::Changed: words += PreviewDialog::tr("skipped: modified in the meantime"); break;
    case Subtree::Obstacle::Gone: words += PreviewDialog::tr("no longer exists"); break;
    case Subtree::Obstacle::OfAnotherSession:
        words += PreviewDialog::tr("ephemeral: cannot be restored");
        break;
    case Subtree::Obstacle::Itself: words += PreviewDialog::tr("skipped: same znode as the source"); break;
    case Subtree::Obstacle::Same: words += PreviewDialog::tr("already up to date"); break;
    case Subtree::Obstacle::OtherValue: words += PreviewDialog::tr("exists with a different value"); break;
    case Subtree::Obstacle::OtherAcl: words += PreviewDialog::tr("exists with a different ACL"); break;
    case Subtree::Obstacle::OtherValueAndAcl:
        words += PreviewDialog::tr("exists with a different value and ACL");
        break;
    case Subtree::Obstacle::Unreadable:
        words += PreviewDialog::tr("skipped: exists but cannot be read");
        break;
    case Subtree::Obstacle::HiddenAcl:
        words += PreviewDialog::tr("skipped: the ACL cannot be compared");
        break;
    case Subtree::Obstacle::KeptAcl: words += PreviewDialog::tr("skipped: only the ACL differs"); break;
    }
    if (one.risk != Subtree::Risk::None)
        words += PreviewDialog::tr("will fail: %1").arg(fromCore(expectedError(one.risk).sentence()));
    return listed(words);
}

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
    refresh();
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
    list_->header()->resizeSection(Path, act_.showsAcls ? 270 : 310);
    list_->header()->resizeSection(Size, 80);
    if (act_.showsAcls) list_->header()->resizeSection(Special, 280);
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
    cancel_->setDefault(true);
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
    connect(perform_, &QPushButton::clicked, this, &PreviewDialog::confirm);
    connect(cancel_, &QPushButton::clicked, this, &PreviewDialog::reject);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(copy_);
    buttons->addWidget(compare_);
    buttons->addStretch(1);
    buttons->addWidget(cancel_);
    buttons->addWidget(retry_);
    buttons->addWidget(perform_);
    return buttons;
}

void PreviewDialog::askFor(const QStringList& words, const QString& sentence) {
    typed_ = words;
    name_->setPlaceholderText(sentence.arg(words.front()));
    name_->setAccessibleName(name_->placeholderText());
    name_->show();
}

void PreviewDialog::perform() {
    if (!act_.act) return accept();
    if (begun_ || !session_) return;
    begun_ = true;
    if (!act_.memory || keep_->isChecked())
        kept_ = act_.memory ? std::make_shared<Kept>(act_.budget) : std::make_shared<Kept>();
    if (act_.operation) log_ = Journal::of(*session_).beginOperation(*act_.operation, act_.plan, kept_.get());
    subtree_->perform(act_.act(kept_));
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
        detail_->setText(tr("Counting znodes: %1 so far.").arg(countText(subtree_->found())));
        break;
    case Subtree::Stage::Counted: showSurvey(); break;
    case Subtree::Stage::Working: showProgress(); break;
    default: end();
    }
}

void PreviewDialog::end() {
    if (std::exchange(ended_, true)) return;
    if (begun_ && act_.over) act_.over(*subtree_, kept_);
    Q_EMIT worked();
    // After the signal, so that a move starts the log of its second half before this one is deleted.
    if (session_) Journal::of(*session_).endOperation(std::exchange(log_, nullptr));
    if (subtree_->stage() == Subtree::Stage::Finished && subtree_->failed() == 0 && subtree_->kept() == 0)
        accept();
    else
        showReport();
}

void PreviewDialog::showSurvey() {
    progress_->hide();
    const Subtree::Survey survey = subtree_->survey();
    const std::size_t count = touched(survey);
    perform_->setText(act_.buttonText(int(count)));
    if (act_.writing && count + survey.notes.counters == 0 && !act_.dangerous) perform_->setEnabled(false);
    if (act_.careful && several()) // a name would say nothing of the others
        askFor({countText(count), QString::number(count)}, tr("Type the number of znodes, %1, to confirm"));
    QStringList sentences;
    const std::size_t below = survey.znodes - std::min(survey.znodes, roots().size());
    if (known_.images)
        sentences += tr("Znodes: %1.").arg(countText(survey.znodes));
    else if (roots().size() == 1)
        sentences +=
            below == 0 ? tr("It has no children.") : tr("It has %Ln descendants.", nullptr, int(below));
    else
        sentences +=
            tr("Selected znodes: %1. Descendants: %2.").arg(countText(roots().size()), countText(below));
    sentences += tr("Total size: %1.").arg(sizeText(survey.bytes));
    if (survey.ephemerals > 0) sentences += tr("Ephemeral znodes: %1.").arg(countText(survey.ephemerals));
    if (survey.protectedOnes > 0)
        sentences += tr("%Ln znodes are protected, so their children could not be counted.", nullptr,
                        int(survey.protectedOnes));
    const std::vector<Subtree::Found> rows = rowsOf(survey);
    if (survey.znodes > rows.size())
        sentences += tr("Only %Ln znodes are listed.", nullptr, int(rows.size()));
    if (act_.writing)
        sentences += offerToOverwrite(survey);
    else if (survey.obstacles > 0 && act_.operation && act_.operation->kind == Operation::Kind::Delete)
        sentences += tr("%Ln znodes are skipped, because they were modified or deleted in the meantime.",
                        nullptr, int(survey.obstacles));
    else if (survey.obstacles > 0)
        sentences += tr("%Ln znodes cannot be fully restored.", nullptr, int(survey.obstacles));
    sentences += forecastText(survey);
    if (act_.remark) sentences += act_.remark(survey);
    if (act_.memory) sentences += offerToKeep(survey);
    sentences += status_;
    sentences.removeAll(QString());
    detail_->setText(oneAfterTheOther(sentences));
    if (rows_->rowCount() == 0) showRows(rows);
}

QString PreviewDialog::forecastText(const Subtree::Survey& survey) const {
    const bool overwrites = act_.writing && act_.writing->overwrites;
    QStringList sentences;
    if (const std::size_t failing = survey.atRisk + (overwrites ? survey.differingAtRisk : 0); failing > 0)
        sentences +=
            tr("%Ln znodes are expected to fail, for the reasons in the list.", nullptr, int(failing));
    if (overwrites && survey.otherAcls > 0)
        sentences +=
            tr("Overwriting replaces the ACL of %Ln existing znodes, which changes who can access them.",
               nullptr, int(survey.otherAcls));
    if (act_.writing && survey.changed > 0)
        sentences +=
            tr("%Ln znodes have changed at the destination since the comparison, and are not written. "
               "Compare again to review them.",
               nullptr, int(survey.changed));
    sentences += fromCore(survey.notes.warning);
    for (const zk::Sentence& detail : survey.notes.details)
        sentences += fromCore(detail);
    sentences.removeAll(QString());
    return oneAfterTheOther(sentences);
}

// Of these it will change something; the others stay as they are.
std::size_t PreviewDialog::touched(const Subtree::Survey& survey) const {
    const bool overwrites = act_.writing && act_.writing->overwrites;
    return survey.znodes - survey.obstacles + (overwrites ? survey.differing : 0);
}

// Every plan first lists the znodes that are expected to fail. A plan for writing then lists those that
// differ, the new ones, and those that need no change.
std::vector<Subtree::Found> PreviewDialog::rowsOf(const Subtree::Survey& survey) const {
    std::vector<Subtree::Found> rows = survey.firstAtRisk;
    if (!act_.writing) {
        std::ranges::copy_if(survey.first, std::back_inserter(rows),
                             [](const Subtree::Found& one) { return one.risk == Subtree::Risk::None; });
        return rows;
    }
    rows.insert(rows.end(), survey.firstDiffering.begin(), survey.firstDiffering.end());
    rows.insert(rows.end(), survey.firstUnobstructed.begin(), survey.firstUnobstructed.end());
    for (const Subtree::Found& one : survey.first)
        if (rows.size() < Subtree::kFirst && one.obstacle != Subtree::Obstacle::None &&
            !Subtree::differs(one.obstacle))
            rows.push_back(one);
    return rows;
}

void PreviewDialog::showRows(const std::vector<Subtree::Found>& rows) {
    std::unordered_map<std::string_view, int> changedRows;
    for (const Subtree::Found& one : rows) {
        const bool unobstructed = one.obstacle == Subtree::Obstacle::None;
        if (unobstructed || Subtree::differs(one.obstacle)) changedRows[one.path] = rows_->rowCount();
        const bool isNew = act_.writing && unobstructed && one.risk == Subtree::Risk::None;
        auto* special = new QStandardItem(isNew ? tr("new") : specialOf(one));
        special->setData(Subtree::differs(one.obstacle), Qt::UserRole);
        rows_->appendRow(
            {new QStandardItem(fromUtf8(one.path)), new QStandardItem(sizeText(one.bytes)), special});
    }
    if (act_.showsAcls)
        for (const Image& image : *known_.images)
            if (const auto row = changedRows.find(image.path); row != changedRows.end()) {
                const Subtree::Obstacle obstacle = rows[std::size_t(row->second)].obstacle;
                // A znode from a zkui file has no ACL.
                const auto acl = act_.writing && image.acl.empty() ? zk::jute::openAcl() : image.acl;
                const bool keeps = obstacle == Subtree::Obstacle::OtherValue;
                auto* item = new QStandardItem(keeps ? tr("keeps its ACL") : briefAclText(acl));
                if (!keeps) item->setToolTip(fromUtf8(aclLines(acl)).trimmed());
                rows_->setItem(row->second, AppliedAcl, item);
            }
    list_->setCurrentIndex(rows_->index(0, 0));
}

// What differs there is a question; what is the same needs no answer.
QString PreviewDialog::offerToOverwrite(const Subtree::Survey& survey) {
    overwrite_->setText(tr("Over&write %Ln changed znodes", nullptr, int(survey.differing)));
    overwrite_->setVisible(survey.differing > 0);
    compare_->setVisible(survey.differing > 0 && act_.compare != nullptr);
    const std::size_t same = survey.obstacles - survey.differing;
    return same == 0 ? QString()
                     : tr("%Ln znodes are skipped, for the reasons in the list.", nullptr, int(same));
}

// Offers to keep what was there, or says why it cannot be.
QString PreviewDialog::offerToKeep(const Subtree::Survey& survey) {
    const std::size_t takes = act_.memory(survey);
    const QString size = sizeText(qint64(takes));
    if (takes > act_.budget) {
        keep_->setChecked(false);
        return tr("This operation is too large to undo: the undo data would need %1 of memory, and the limit "
                  "is %2. Before you continue, back up any data that you need.")
            .arg(size, sizeText(qint64(act_.budget)));
    }
    keep_->setText(tr("&Keep a copy for undo (uses %1 of memory)").arg(size));
    keep_->show();
    return keep_->isChecked() ? QString() : tr("This cannot be undone.");
}

void PreviewDialog::showProgress() {
    const std::size_t past = subtree_->done() + subtree_->failed() + subtree_->kept();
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
    if (const BranchWriting* totals = act_.writing.get())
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
    retry_->setVisible(act_.operation && stage != Subtree::Stage::TooMany);
    if (stage == Subtree::Stage::Failed || stage == Subtree::Stage::TooMany) {
        copy_->hide();
        list_->hide();
        return detail_->setText(stage == Subtree::Stage::Failed
                                    ? subtree_->problem()
                                    : tr("There are more than %1 znodes. Choose a smaller subtree.")
                                          .arg(countText(Subtree::kFoundAtMost)));
    }
    QStringList sentences;
    if (subtree_->stage() == Subtree::Stage::Cancelled)
        sentences += tr("The operation was stopped. The remaining znodes were not changed.");
    sentences += totalsText();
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
    list_->header()->resizeSection(Path, 200);
    list_->setCurrentIndex(rows_->index(0, 0));
    copy_->setText(tr("&Copy the report"));
    copy_->setVisible(rows_->rowCount() > 0);
    if (session_ && act_.operation && act_.operation->kind == Operation::Kind::Delete) showRemainder();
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
