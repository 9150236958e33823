#include "ui/labs/views/labs_dialog.h"

#include "ui/bridge/text.h"
#include "ui/common/models/shortcuts.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/labs/models/labs_model.h"

#include <QAction>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

LabsDialog::LabsDialog(LabsModel& model, QWidget* parent)
    : QDialog(parent), model_(model), list_(new Table(tr("Saved labs"), {LabsModel::Ports}, this)),
      words_(new QLabel(this)),
      new_(new QPushButton(icon(QStringLiteral("add")), tr("&New lab\u2026"), this)),
      open_(add("openLab", tr("&Open"), &LabsDialog::openAsked)),
      clone_(add("cloneLab", tr("&Clone\u2026"), &LabsDialog::cloneAsked)),
      rename_(add("renameLab", tr("&Rename\u2026"), &LabsDialog::renameAsked, Qt::Key_F2)),
      wipe_(add("wipeLab", tr("&Wipe\u2026"), &LabsDialog::wipeAsked)),
      delete_(
          add("deleteLab", tr("&Delete\u2026"), &LabsDialog::deleteAsked, keysOf(Shortcut::Delete).front())) {
    setWindowTitle(tr("Saved labs"));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(940, 380);
    new_->setObjectName(QStringLiteral("newLab"));
    new_->setAutoDefault(false);
    connect(new_, &QPushButton::clicked, this, &LabsDialog::newAsked);
    list_->setObjectName(QStringLiteral("labs"));
    list_->setModel(&model);
    const int widths[] = {150, 130, 110, 110, 80, 120};
    for (int column = 0; column < int(std::size(widths)); ++column)
        list_->header()->resizeSection(column, zoomed(widths[column]));
    connect(list_, &QTreeView::activated, open_, &QPushButton::click);
    connect(list_->selectionModel(), &QItemSelectionModel::currentChanged, this, &LabsDialog::refresh);
    connect(&model, &QAbstractItemModel::modelReset, this, &LabsDialog::selectAgain);
    list_->setEmptyText(
        tr("Labs that you save under a name appear here. They keep their data between runs."));
    words_->setWordWrap(true);
    words_->setObjectName(QStringLiteral("labWords"));
    auto* close = new QPushButton(tr("Close"), this);
    close->setAutoDefault(false);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    open_->setDefault(true);
    makePrimary(*open_);
    auto* acts = new QHBoxLayout;
    acts->setSpacing(8);
    for (QPushButton* button : {new_, clone_, rename_, wipe_, delete_})
        acts->addWidget(button);
    acts->addStretch(1);
    acts->addWidget(close);
    acts->addWidget(open_);
    setTabOrder(close, open_);
    auto* column = makeDialogColumn(*this);
    column->addWidget(list_, 1);
    column->addWidget(words_);
    column->addLayout(acts);
    selectAgain();
}

QPushButton* LabsDialog::add(const char* name, const QString& text, Ask ask, const QKeySequence& key) {
    auto* button = new QPushButton(text, this);
    button->setObjectName(QString::fromLatin1(name));
    button->setAutoDefault(false);
    connect(button, &QPushButton::clicked, this, [this, ask] {
        const int row = list_->currentIndex().row();
        if (row >= 0) Q_EMIT(this->*ask)(zk::ensemble::SavedLab(model_.at(row)));
    });
    if (key.isEmpty()) return button;
    auto* action = new QAction(this);
    action->setShortcut(key);
    connect(action, &QAction::triggered, button, &QPushButton::click);
    addAction(action);
    button->setToolTip(key.toString(QKeySequence::NativeText));
    return button;
}

void LabsDialog::say(const QString& sentence) {
    words_->setText(sentence);
    words_->setHidden(sentence.isEmpty());
}

void LabsDialog::selectAgain() {
    if (model_.rowCount() > 0) list_->setCurrentIndex(model_.index(std::max(0, model_.rowOf(selected_)), 0));
    refresh();
}

void LabsDialog::refresh() {
    const int row = list_->currentIndex().row();
    if (row >= 0) selected_ = model_.at(row).name;
    const bool elsewhere = row >= 0 && model_.runsElsewhere(row);
    const bool readable = row >= 0 && model_.at(row).problem.empty();
    open_->setEnabled(readable);
    wipe_->setEnabled(readable);
    for (QPushButton* button : {clone_, rename_})
        button->setEnabled(readable && !elsewhere);
    delete_->setEnabled(row >= 0 && !elsewhere);
    say(row < 0     ? QString()
        : !readable ? fromCore(model_.at(row).problem)
        : elsewhere ? tr("This lab is running in process %1. You cannot clone, rename or delete it until "
                         "that process closes it.")
                          .arg(model_.at(row).process)
                    : QString());
}

} // namespace viv
