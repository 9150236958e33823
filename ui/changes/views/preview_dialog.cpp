#include "ui/changes/views/preview_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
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

namespace viv {
namespace {

enum Column { Path, Size, Special };

QString specialOf(const Subtree::Found& one) {
    QStringList words;
    if (one.session != 0 && one.obstacle == Subtree::Obstacle::None) words += PreviewDialog::tr("ephemeral");
    if (one.isProtected) words += PreviewDialog::tr("protected: children unknown");
    switch (one.obstacle) {
    case Subtree::Obstacle::None: break;
    case Subtree::Obstacle::ThereAgain: words += PreviewDialog::tr("exists again: stays"); break;
    case Subtree::Obstacle::Changed: words += PreviewDialog::tr("changed since: stays"); break;
    case Subtree::Obstacle::Gone: words += PreviewDialog::tr("gone"); break;
    case Subtree::Obstacle::OfAnotherSession: words += PreviewDialog::tr("ephemeral: cannot return"); break;
    case Subtree::Obstacle::Itself: words += PreviewDialog::tr("is the very same znode: stays"); break;
    case Subtree::Obstacle::Same: words += PreviewDialog::tr("there already"); break;
    case Subtree::Obstacle::OtherValue: words += PreviewDialog::tr("exists with another value"); break;
    case Subtree::Obstacle::OtherAcl: words += PreviewDialog::tr("exists with another ACL"); break;
    case Subtree::Obstacle::OtherValueAndAcl:
        words += PreviewDialog::tr("exists with another value and ACL");
        break;
    case Subtree::Obstacle::Unreadable: words += PreviewDialog::tr("exists, may not be read: stays"); break;
    }
    return listed(words);
}

} // namespace

PreviewDialog::PreviewDialog(Session& session, std::vector<std::string> roots, Subtree::Known known,
                             BulkAct act, QWidget* parent)
    : QDialog(parent), act_(std::move(act)), known_(known.images != nullptr),
      subtree_(known.images ? new Subtree(session, std::move(roots), std::move(known), this)
                            : new Subtree(session, std::move(roots), this)),
      what_(new QLabel(act_.heading, this)), detail_(new QLabel(this)),
      list_(new Table(tr("The first znodes"), {Path}, this)), rows_(new QStandardItemModel(0, 3, this)),
      keep_(new QCheckBox(this)), overwrite_(new QCheckBox(this)), name_(new QLineEdit(this)),
      progress_(new MovingBar(this)), copy_(new QPushButton(tr("&Copy as a script"), this)),
      compare_(new QPushButton(tr("Com&pare\u2026"), this)), perform_(new QPushButton(this)),
      cancel_(new QPushButton(tr("Cancel"), this)) {
    setWindowTitle(act_.title);
    setAttribute(Qt::WA_DeleteOnClose);
    resize(640, 440);
    what_->setFont(scaled(fixedFont(), 1.1));
    what_->setWordWrap(true);
    what_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    detail_->setWordWrap(true);
    detail_->setObjectName(QStringLiteral("detail"));
    rows_->setHorizontalHeaderLabels({tr("Path"), tr("Size"), tr("Note")});
    list_->setObjectName(QStringLiteral("first"));
    list_->setModel(rows_);
    list_->header()->resizeSection(Path, 310);
    list_->header()->resizeSection(Size, 80);
    keep_->setObjectName(QStringLiteral("keep"));
    keep_->setChecked(true);
    keep_->hide();
    connect(keep_, &QCheckBox::toggled, this, &PreviewDialog::refresh);
    overwrite_->setObjectName(QStringLiteral("overwrite"));
    overwrite_->hide();
    connect(overwrite_, &QCheckBox::toggled, this, [this](bool on) {
        act_.writing->overwrites = on;
        refresh();
    });
    name_->setObjectName(QStringLiteral("name"));
    name_->hide();
    if (act_.careful && !several()) {
        const std::string& root = subtree_->roots().front();
        askFor({fromUtf8(root.substr(root.rfind('/') + 1))}, tr("Type %1 to go on"));
    }
    connect(name_, &QLineEdit::textChanged, this, &PreviewDialog::refresh);
    progress_->setTextVisible(false);
    progress_->setAccessibleName(tr("Progress"));
    connect(subtree_, &Subtree::progressed, this, &PreviewDialog::refresh);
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

QHBoxLayout* PreviewDialog::makeButtons() {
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
    compare_->setToolTip(tr("How the chosen one differs from what is to be written"));
    compare_->hide();
    connect(compare_, &QPushButton::clicked, this, [this] {
        act_.compare(list_->currentIndex().siblingAtColumn(Path).data().toString().toStdString());
    });
    connect(list_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& row) {
                compare_->setEnabled(row.siblingAtColumn(Special).data(Qt::UserRole).toBool());
            });
    connect(copy_, &QPushButton::clicked, this, &PreviewDialog::copy);
    connect(perform_, &QPushButton::clicked, this, &PreviewDialog::perform);
    connect(cancel_, &QPushButton::clicked, this, &PreviewDialog::reject);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addWidget(copy_);
    buttons->addWidget(compare_);
    buttons->addStretch(1);
    buttons->addWidget(cancel_);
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
    if (begun_) return;
    begun_ = true;
    if (!act_.memory || keep_->isChecked())
        kept_ = act_.memory ? std::make_shared<Kept>(act_.budget) : std::make_shared<Kept>();
    subtree_->perform(act_.act(kept_));
    refresh();
}

void PreviewDialog::refresh() {
    const Subtree::Stage stage = subtree_->stage();
    const bool named = !act_.careful || typed_.contains(name_->text());
    perform_->setEnabled(stage == Subtree::Stage::Counted && named);
    perform_->setVisible(stage <= Subtree::Stage::Counted);
    perform_->setText(act_.buttonText(countText(subtree_->found()), subtree_->found() == 1));
    switch (stage) {
    case Subtree::Stage::Counting:
        progress_->setRange(0, 0);
        detail_->setText(tr("Counting what lies below: %1 so far.").arg(countText(subtree_->found())));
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
    if (subtree_->stage() == Subtree::Stage::Finished && subtree_->failed() == 0 && subtree_->kept() == 0)
        accept();
    else
        showReport();
}

void PreviewDialog::showSurvey() {
    progress_->hide();
    const Subtree::Survey survey = subtree_->survey();
    const std::size_t count = touched(survey);
    perform_->setText(act_.buttonText(countText(count), count == 1));
    if (act_.writing && count == 0 && !act_.dangerous) perform_->setEnabled(false); // all of it stands there
    if (act_.careful && several()) // a name would say nothing of the others
        askFor({countText(count), QString::number(count)},
               act_.writing ? tr("Type %1 to go on") : tr("Type %1 to delete that many znodes"));
    QStringList sentences;
    const std::size_t below = survey.znodes - std::min(survey.znodes, roots().size());
    if (known_)
        sentences += tr("Znodes: %1.").arg(countText(survey.znodes));
    else if (roots().size() == 1)
        sentences +=
            below == 0 ? tr("It has no children.") : tr("%1 znodes lie below it.").arg(countText(below));
    else
        sentences += tr("%1 znodes and %2 below them.").arg(countText(roots().size()), countText(below));
    sentences += tr("Together %1.").arg(sizeText(survey.bytes));
    if (survey.ephemerals > 0) sentences += tr("Ephemeral: %1.").arg(countText(survey.ephemerals));
    if (survey.protectedOnes > 0)
        sentences += tr("Protected, so that what lies below them is not known: %1.")
                         .arg(countText(survey.protectedOnes));
    if (survey.znodes > survey.first.size())
        sentences += tr("The list shows the first %1.").arg(countText(survey.first.size()));
    if (act_.writing)
        sentences += offerToOverwrite(survey);
    else if (survey.obstacles > 0)
        sentences += tr("Cannot be fully restored: %1.").arg(countText(survey.obstacles));
    if (act_.remark) sentences += act_.remark(survey);
    if (act_.memory) sentences += offerToKeep(survey);
    sentences.removeAll(QString());
    detail_->setText(oneAfterTheOther(sentences));
    if (rows_->rowCount() == 0) showRows(survey);
}

// Of these it will change something; the others stay as they are.
std::size_t PreviewDialog::touched(const Subtree::Survey& survey) const {
    const bool overwrites = act_.writing && act_.writing->overwrites;
    return survey.znodes - survey.obstacles + (overwrites ? survey.differing : 0);
}

void PreviewDialog::showRows(const Subtree::Survey& survey) {
    const auto add = [this](const Subtree::Found& one) {
        const bool isNew = act_.writing && one.obstacle == Subtree::Obstacle::None;
        auto* special = new QStandardItem(isNew ? tr("new") : specialOf(one));
        special->setData(Subtree::differs(one.obstacle), Qt::UserRole);
        rows_->appendRow(
            {new QStandardItem(fromUtf8(one.path)), new QStandardItem(sizeText(one.bytes)), special});
    };
    for (const Subtree::Found& one : survey.firstDiffering)
        add(one);
    for (const Subtree::Found& one : survey.first)
        if (!Subtree::differs(one.obstacle)) add(one);
    list_->setCurrentIndex(rows_->index(0, 0));
}

// What differs there is a question; what is the same needs no answer.
QString PreviewDialog::offerToOverwrite(const Subtree::Survey& survey) {
    overwrite_->setText(survey.differing == 1
                            ? tr("&Write also over the one that exists and differs; otherwise it stays")
                            : tr("&Write also over the %1 that exist and differ; otherwise they stay")
                                  .arg(countText(survey.differing)));
    overwrite_->setVisible(survey.differing > 0);
    compare_->setVisible(survey.differing > 0 && act_.compare != nullptr);
    const std::size_t same = survey.obstacles - survey.differing;
    return same == 0 ? QString() : tr("There already: %1.").arg(countText(same));
}

// Offers to keep what was there, or says why it cannot be.
QString PreviewDialog::offerToKeep(const Subtree::Survey& survey) {
    const std::size_t takes = act_.memory(survey);
    const QString size = sizeText(qint64(takes));
    if (takes > act_.budget) {
        keep_->setChecked(false);
        return tr("Too large to be undone: keeping it takes %1 of memory, and there are %2. Copy first what "
                  "you may need.")
            .arg(size, sizeText(qint64(act_.budget)));
    }
    keep_->setText(tr("&Keep what was there, to undo this later: %1 of memory").arg(size));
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
    if (subtree_->waiting()) sentences += tr("The connection is lost; it goes on once there is another.");
    detail_->setText(oneAfterTheOther(sentences));
    cancel_->setText(tr("Stop"));
}

void PreviewDialog::showReport() {
    progress_->hide();
    name_->hide();
    keep_->hide();
    overwrite_->hide();
    compare_->hide();
    cancel_->setText(tr("Close"));
    const Subtree::Stage stage = subtree_->stage();
    if (stage == Subtree::Stage::Failed || stage == Subtree::Stage::TooMany) {
        copy_->hide();
        list_->hide();
        return detail_->setText(stage == Subtree::Stage::Failed
                                    ? subtree_->problem()
                                    : tr("There are more than %1 znodes: choose a smaller branch.")
                                          .arg(countText(Subtree::kFoundAtMost)));
    }
    QStringList sentences;
    if (subtree_->stage() == Subtree::Stage::Cancelled) sentences += tr("Stopped; the rest is as it was.");
    sentences += tr("%1 of %2 done.").arg(countText(subtree_->done()), countText(subtree_->found()));
    if (subtree_->failed() > 0) sentences += tr("Failed: %1.").arg(countText(subtree_->failed()));
    if (subtree_->kept() > 0)
        sentences += tr("Kept, because something below them stayed: %1.").arg(countText(subtree_->kept()));
    detail_->setText(oneAfterTheOther(sentences));
    rows_->clear();
    rows_->setHorizontalHeaderLabels({tr("What failed"), tr("Why")});
    for (const Failure& failure : subtree_->failures())
        rows_->appendRow(
            {new QStandardItem(fromUtf8(failure.path)), new QStandardItem(failureSentence(failure))});
    for (int row = 0; row < rows_->rowCount(); ++row) // a sentence may be longer than the window is wide
        rows_->item(row, 1)->setToolTip(rows_->item(row, 1)->text());
    list_->setAccessibleName(tr("What failed"));
    list_->header()->resizeSection(Path, 200);
    list_->setCurrentIndex(rows_->index(0, 0));
    copy_->setText(tr("&Copy the report"));
    copy_->setVisible(rows_->rowCount() > 0);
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
