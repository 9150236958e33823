#include "ui/labs/views/lab_removal_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace viv {

using zk::ensemble::LabContents;
using zk::ensemble::SavedLab;

namespace {

constexpr int kListHeight = 130;

Table* makeList(QDialog* dialog, const char* name, const QString& title, const QStringList& columns) {
    auto* rows = new QStandardItemModel(0, int(columns.size()), dialog);
    rows->setHorizontalHeaderLabels(columns);
    auto* list = new Table(title, {0}, dialog);
    list->setObjectName(QString::fromLatin1(name));
    list->setModel(rows);
    list->header()->resizeSection(0, zoomed(300));
    list->setFixedHeight(kListHeight);
    list->hide();
    return list;
}

void addRow(Table& list, const QStringList& cells) {
    QList<QStandardItem*> items;
    for (const QString& cell : cells)
        items += new QStandardItem(cell);
    static_cast<QStandardItemModel*>(list.model())->appendRow(items);
    list.show();
}

} // namespace

LabRemovalDialog::LabRemovalDialog(Act act, const SavedLab& lab, bool openHere, QWidget* parent)
    : QDialog(parent), goes_(new QLabel(tr("Reading the lab's contents…"), this)), rest_(new QLabel(this)),
      problem_(new QLabel(this)),
      first_(makeList(this, "goes", tr("Znodes to be deleted"), {tr("Path"), tr("Znodes"), tr("Size")})),
      stays_(makeList(this, "stays", tr("Files to be kept"), {tr("Other files (will be kept)")})),
      perform_(new QPushButton(act == Act::Wipe ? tr("&Wipe data") : tr("&Delete the lab"), this)) {
    const QString name = fromUtf8(lab.name);
    setWindowTitle(act == Act::Wipe ? tr("Wipe the data of lab “%1”?").arg(name)
                                    : tr("Delete lab “%1”?").arg(name));
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(540);
    auto* heading = new ElidedLabel(windowTitle(), this);
    heading->setObjectName(QStringLiteral("heading"));
    heading->setFont(scaled(heading->font(), 1.2));
    goes_->setObjectName(QStringLiteral("detail"));
    problem_->setObjectName(QStringLiteral("labProblem"));
    markAsProblem(*problem_, true);
    problem_->hide();
    for (QLabel* words : {goes_, rest_, problem_})
        words->setWordWrap(true);
    makeRest(act, lab, openHere);
    perform_->setObjectName(QStringLiteral("removeLab"));
    perform_->setProperty("danger", true);
    makePrimary(*perform_);
    perform_->setAutoDefault(false);
    perform_->setEnabled(false);
    auto* cancel = new QPushButton(tr("Cancel"), this);
    cancel->setAutoDefault(false);
    setFocus(); // This cannot be undone, so Enter does nothing until the user chooses a button.
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(perform_, &QPushButton::clicked, this, [this] {
        perform_->setEnabled(false);
        Q_EMIT confirmed();
    });
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(perform_);
    auto* column = makeDialogColumn(*this);
    for (QWidget* part :
         {static_cast<QWidget*>(heading), static_cast<QWidget*>(goes_), static_cast<QWidget*>(first_),
          static_cast<QWidget*>(rest_), static_cast<QWidget*>(stays_), static_cast<QWidget*>(problem_)})
        column->addWidget(part);
    column->addLayout(buttons);
}

void LabRemovalDialog::makeRest(Act act, const SavedLab& lab, bool openHere) {
    QStringList sentences;
    if (act == Act::Wipe)
        sentences += tr("The servers keep their ports and settings, and will start with no data. Restart any "
                        "connected applications afterwards, because they may be unable to reconnect.");
    else
        sentences += tr("The lab's servers and their settings will be deleted. The directory %1 will also be "
                        "deleted unless it contains other files.")
                         .arg(fromUtf8(lab.directory));
    if (openHere)
        sentences += act == Act::Wipe ? tr("The servers are running, and will be restarted.")
                                      : tr("The servers are running, and will be stopped first.");
    sentences += tr("This cannot be undone.");
    rest_->setText(oneAfterTheOther(sentences));
    if (act == Act::Delete)
        for (const std::string& path : lab.foreign)
            addRow(*stays_, {fromUtf8(path).mid(qsizetype(fromUtf8(lab.directory).size()) + 1)});
}

void LabRemovalDialog::showContents(const LabContents& contents) {
    QString words = contents.znodes == 0 ? tr("The lab has no znodes.")
                                         : tr("%Ln znodes will be deleted.", nullptr, int(contents.znodes));
    if (contents.bytes > 0)
        words += QLatin1Char(' ') + tr("Total data size: %1.").arg(sizeText(qint64(contents.bytes)));
    goes_->setText(words);
    for (const LabContents::Branch& branch : contents.first)
        addRow(*first_, {fromUtf8(branch.path), countText(branch.znodes), sizeText(qint64(branch.bytes))});
    perform_->setEnabled(true);
}

void LabRemovalDialog::showUnread(const QString& why) {
    goes_->setText(tr("Cannot read the lab's contents: %1").arg(why));
    perform_->setEnabled(true);
}

void LabRemovalDialog::showLosses(const QString& text) {
    if (text.isEmpty()) return;

    auto* losses = new QLabel(text, this);
    losses->setObjectName(QStringLiteral("labLosses"));
    losses->setTextFormat(Qt::PlainText);
    makeProblemText(*losses);
    static_cast<QVBoxLayout*>(layout())->insertWidget(layout()->indexOf(problem_), losses);
    losses->show();
}

void LabRemovalDialog::refuse(const QString& sentence) {
    perform_->setEnabled(true);
    problem_->setText(sentence);
    problem_->show();
}

} // namespace viv
