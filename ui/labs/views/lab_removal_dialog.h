// LabRemovalDialog: what goes, and what stays, before a lab is wiped or deleted. What goes is read when it
// opens, and nothing can be done before that. It stays until accept(): the act may be refused.
#pragma once

#include <QDialog>

#include "ensemble/ensemble.h"

class QLabel;
class QPushButton;

namespace viv {

class Table;

class LabRemovalDialog : public QDialog {
    Q_OBJECT

  public:
    enum class Act { Wipe, Delete };
    // `openHere`: its servers run in this window, and are stopped first.
    LabRemovalDialog(Act act, const zk::ensemble::SavedLab& lab, bool openHere, QWidget* parent = nullptr);

    // What clients have written to it.
    void showContents(const zk::ensemble::LabContents& contents);
    // It cannot be read; it can go all the same.
    void showUnread(const QString& why);
    // Adds what else the user loses, such as unsaved edits. The text may be empty.
    void showLosses(const QString& text);
    void refuse(const QString& sentence);

  Q_SIGNALS:
    void confirmed();

  private:
    void makeRest(Act act, const zk::ensemble::SavedLab& lab, bool openHere);

    QLabel *goes_, *rest_, *problem_;
    Table *first_, *stays_;
    QPushButton* perform_;
};

} // namespace viv
