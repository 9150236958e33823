// FaultDialog is the base of the dialogs that inject a fault: a form, an explanation of the fault's effect,
// and the buttons. The dialog closes if its lab does, and deletes itself when it is closed.
#pragma once

#include <QDialog>

#include "ui/faults/models/lab_faults.h"

class QComboBox;
class QFormLayout;
class QLabel;
class QPushButton;
class QSpinBox;

namespace viv {

class FaultDialog : public QDialog {
    Q_OBJECT

  public:
    void accept() override;

  protected:
    // `width` is the width of the contents, in pixels. Precondition: faults.isAvailable().
    FaultDialog(LabFaults& faults, const QString& title, int width, QWidget* parent);

    // Injects the fault. It is called when the user confirms.
    virtual void apply(LabFaults& faults) = 0;

    // Returns null if the lab no longer exists.
    QFormLayout& form() const { return *form_; }
    QPushButton& applyButton() const { return *apply_; }
    void explain(const QString& text);
    // Adds a combo box of the lab's servers, with their IDs as item data. Selects `server` if it is listed.
    QComboBox* addServerField(const QString& label, zk::Sid server);
    // Adds a field for a time of up to kLongestFaultDelay.
    QSpinBox* addDelayField(const QString& label, const char* name, zk::Duration initial);
    // Adds the fields for the delay and the jitter, if the kind of `current` has them. They show `current` if
    // it is active, and otherwise the default. Returns the field for the delay, or null.
    QSpinBox* addSettingFields(const zk::ensemble::Fault& current, const char* delayName);
    // Returns the fault that addSettingFields() was called for, with this subject and the fields' values.
    zk::ensemble::Fault chosenFault(std::int64_t subject) const;

  private:
    QPointer<LabFaults> faults_;
    QFormLayout* form_;
    QLabel* explanation_;
    QPushButton* apply_;
    zk::ensemble::Fault chosen_;
};

} // namespace viv
