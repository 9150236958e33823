#include "ui/history/views/directory_form.h"

#include "ui/common/views/style.h"
#include "ui/history/views/directory_progress.h"

#include <QDialogButtonBox>
#include <QEvent>
#include <QFormLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

DirectoryForm::DirectoryForm(const QString& title, const QString& introduction, const QString& action,
                             QWidget* parent)
    : QDialog(parent), fields_(new QWidget(this)), form_(new QFormLayout(fields_)),
      progress_(new DirectoryProgress(this)), buttons_(new QDialogButtonBox(QDialogButtonBox::Cancel, this)) {
    setWindowTitle(title);
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(600);

    auto* text = new QLabel(introduction, this);
    text->setWordWrap(true);
    form_->setContentsMargins(0, 0, 0, 0);
    form_->setHorizontalSpacing(12);
    form_->setVerticalSpacing(8);
    form_->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);

    action_ = buttons_->addButton(action, QDialogButtonBox::AcceptRole);
    action_->setObjectName(QStringLiteral("submitForm"));
    action_->setDefault(true);
    makePrimary(*action_);

    connect(buttons_, &QDialogButtonBox::accepted, this, &DirectoryForm::submit);
    connect(buttons_, &QDialogButtonBox::rejected, this, &DirectoryForm::reject);
    connect(&task_, &BackgroundTask::progressChanged, this, &DirectoryForm::showTask);

    QVBoxLayout* column = makeDialogColumn(*this);
    column->addWidget(text);
    column->addWidget(fields_);
    column->addWidget(progress_);
    column->addStretch(1);
    column->addWidget(buttons_);
}

// Notes and errors need more height when they appear.
bool DirectoryForm::event(QEvent* event) {
    if (event->type() == QEvent::Polish) firstField().setFocus();
    const bool handled = QDialog::event(event);
    if (event->type() == QEvent::Show) resize(width(), layout()->totalHeightForWidth(width()));
    if (event->type() == QEvent::LayoutRequest)
        resize(width(), std::max(height(), layout()->totalHeightForWidth(width())));
    return handled;
}

QWidget& DirectoryForm::firstField() const {
    return *form_->itemAt(0, QFormLayout::FieldRole)->widget();
}

QLabel* DirectoryForm::addNote(const QString& text) {
    auto* note = new QLabel(fields_);
    note->setWordWrap(true);
    makeQuiet(*note);
    form_->addRow(QString(), note);
    setNote(*note, text);
    return note;
}

void DirectoryForm::setNote(QLabel& note, const QString& text) {
    note.setText(text);
    note.setVisible(!text.isEmpty());
}

void DirectoryForm::setReady(bool ready) {
    ready_ = ready;
    showTask();
}

void DirectoryForm::showProblem(const QString& problem) {
    progress_->setProblem(problem);
}

void DirectoryForm::showTask() {
    const bool running = task_.isRunning();
    if (running) formLock_.lock({fields_});
    if (!running && formLock_.isLocked()) {
        formLock_.unlock();
        firstField().setFocus();
    }
    action_->setEnabled(ready_ && !running);
    progress_->setProgress(task_.progress());
}

void DirectoryForm::reject() {
    task_.cancel();
    QDialog::reject();
}

} // namespace viv
