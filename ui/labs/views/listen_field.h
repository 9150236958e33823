// ListenField chooses whether a lab's client ports are open to other machines, and on which address. It warns
// if they would be open without authentication.
#pragma once

#include <QWidget>

#include <string>

class QCheckBox;
class QLabel;
class QLineEdit;

namespace viv {

class ListenField : public QWidget {
    Q_OBJECT

  public:
    // `address` is as in LabSetup::listenAddress.
    ListenField(const std::string& address, QWidget* parent);

    // Returns the address for LabChange::listenAddress. It is 127.0.0.1 if the ports are not to be opened.
    std::string address() const;
    bool isValid() const;
    // Sets whether the lab refuses clients that do not authenticate.
    void setAuthenticates(bool authenticates);
    // Puts this field after `previous` in the Tab order, and returns its last control.
    QWidget* chainAfter(QWidget* previous);

  Q_SIGNALS:
    void changed();

  private:
    void refresh();

    QCheckBox* open_;
    QLineEdit* address_;
    QLabel* note_;
    bool authenticates_ = false;
};

} // namespace viv
