// LabDialog: what a new lab is to be: its name, servers and observers, ports, tick time, and how long its
// data lives. It also asks for what a copy needs, and for another name. It stays until accept(): what was
// entered may be refused.
#pragma once

#include <QDialog>

#include "ensemble/ensemble.h"
#include "ui/common/views/form_lock.h"

class QButtonGroup;
class QCheckBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QRadioButton;
class QSpinBox;

namespace viv {

class ListenField;

class LabDialog : public QDialog {
    Q_OBJECT

  public:
    static constexpr int kServersAtMost = 9; // observers among them
    enum class For { New, Copy, Name };

    // `labs`: those that there are, for names and ports that none of them has. `of`: what is copied or
    // renamed.
    LabDialog(For what, std::vector<zk::ensemble::SavedLab> labs, const zk::ensemble::SavedLab& of,
              QWidget* parent = nullptr);

    // Makes the dialog propose client ports that are free on this machine, and refuse those that another
    // program uses. The stage must outlive the dialog.
    void checkPortsOn(zk::ensemble::Stage& stage);

    zk::ensemble::LabOptions options() const;
    bool wantsSamples() const; // a new lab is to have something to look at
    // Returns false if the servers of the new lab should remain stopped.
    bool startsServers() const;
    // A sentence above the buttons: what else will happen.
    void note(const QString& sentence);
    // What was entered cannot be; it can be corrected.
    void refuse(const QString& sentence);

  Q_SIGNALS:
    void entered(const zk::ensemble::LabOptions& options);

  protected:
    bool event(QEvent* event) override;

  private:
    QWidget* makeServers();
    QWidget* makePorts();
    QWidget* makeData();
    QWidget* makeSecurity();
    void makeButtons();
    void orderKeys();
    void judge();
    void submit();
    int count() const;

    const For what_;
    const std::vector<zk::ensemble::SavedLab> labs_;
    const zk::ensemble::SavedLab of_;
    zk::ensemble::Stage* stage_ = nullptr; // If it is null, the ports are not checked.
    QFormLayout* form_;
    QLineEdit* name_;
    QSpinBox *servers_, *observers_, *port_, *tick_;
    QRadioButton *fixedPorts_, *freePorts_;
    QCheckBox *samples_, *stopped_, *tls_ = nullptr, *sasl_ = nullptr;
    QButtonGroup* data_;
    ListenField* listen_;
    QLabel *quorum_, *ports_, *note_, *problem_;
    QPushButton* make_ = nullptr;
    FormLock formLock_;
};

} // namespace viv
