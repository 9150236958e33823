// FormLock disables the fields of a dialog while its request is in flight. The dialog closes when the request
// succeeds, so any input after the request was made would be lost. GUI thread only.
#pragma once

#include <QPointer>
#include <QWidget>

#include <vector>

namespace viv {

class FormLock {
  public:
    // Disables the fields, and moves the focus to their dialog, so that further typing cannot press Cancel.
    // Does nothing if the fields are already locked.
    void lock(const std::vector<QWidget*>& fields);

    // Enables the fields that lock() disabled, and restores the focus. Does nothing if they are not locked.
    void unlock();

    bool isLocked() const { return !disabled_.empty(); }

  private:
    std::vector<QPointer<QWidget>> disabled_;
    QPointer<QWidget> focus_;
};

} // namespace viv
