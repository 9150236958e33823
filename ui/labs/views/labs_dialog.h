// LabsDialog: the labs that are saved by name, and what can be done with each. It only asks; who does it
// brings the list up to date.
#pragma once

#include <QDialog>

#include "ensemble/ensemble.h"

class QLabel;
class QPushButton;

namespace viv {

class LabsModel;
class Table;

class LabsDialog : public QDialog {
    Q_OBJECT

  public:
    explicit LabsDialog(LabsModel& model, QWidget* parent = nullptr);

    // A sentence below the list.
    void say(const QString& sentence);
    Table& list() { return *list_; }

  Q_SIGNALS:
    void newAsked();
    void openAsked(const zk::ensemble::SavedLab& lab);
    void cloneAsked(const zk::ensemble::SavedLab& lab);
    void renameAsked(const zk::ensemble::SavedLab& lab);
    void wipeAsked(const zk::ensemble::SavedLab& lab);
    void deleteAsked(const zk::ensemble::SavedLab& lab);

  private:
    using Ask = void (LabsDialog::*)(const zk::ensemble::SavedLab&);
    QPushButton* add(const char* name, const QString& text, Ask ask, const QKeySequence& key = {});
    void refresh();
    void selectAgain();

    LabsModel& model_;
    std::string selected_; // by name: the list comes anew
    Table* list_;
    QLabel* words_;
    QPushButton *new_, *open_, *clone_, *rename_, *wipe_, *delete_;
};

} // namespace viv
