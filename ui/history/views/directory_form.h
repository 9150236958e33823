// DirectoryForm is the base of the dialogs that collect a few fields and then do work in the background, with
// progress. The dialog stays open if the work fails, so that the user can correct a field. Closing it cancels
// the work, and deletes the dialog.
#pragma once

#include <QDialog>

#include "ui/bridge/background_task.h"
#include "ui/common/views/form_lock.h"

class QDialogButtonBox;
class QFormLayout;
class QLabel;
class QPushButton;

namespace viv {

class DirectoryProgress;

class DirectoryForm : public QDialog {
    Q_OBJECT

  public Q_SLOTS:
    void reject() override;

  protected:
    // `action` is the text of the default button.
    DirectoryForm(const QString& title, const QString& introduction, const QString& action, QWidget* parent);

    // Called when the user presses the default button.
    virtual void submit() = 0;
    bool event(QEvent* event) override;

    // Returns the form. The field in its first row gets the focus, so it must be a widget.
    QFormLayout& form() { return *form_; }
    QDialogButtonBox& buttons() { return *buttons_; }
    // Returns the dialog's task. While it runs, the form is disabled and the progress is shown.
    BackgroundTask& task() { return task_; }
    // Adds a row with a sentence in the fields' column. It is hidden while it has no text.
    QLabel* addNote(const QString& text = {});
    static void setNote(QLabel& note, const QString& text);
    // Sets whether the fields are complete, which enables the default button.
    void setReady(bool ready);
    void showProblem(const QString& problem);

  private:
    QWidget& firstField() const;
    void showTask();

    QWidget* fields_;
    QFormLayout* form_;
    DirectoryProgress* progress_;
    QDialogButtonBox* buttons_;
    QPushButton* action_ = nullptr;
    BackgroundTask task_;
    FormLock formLock_;
    bool ready_ = true;
};

} // namespace viv
