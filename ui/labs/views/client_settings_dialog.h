// ClientSettingsDialog shows how other programs connect to a lab: a `viv shell` command, JVM options, a
// Python program and the lines of a Compose file, each with a Copy button. The texts name the lab's files and
// contain no secrets.
#pragma once

#include <QDialog>

#include "ensemble/ensemble.h"

class QComboBox;
class QFormLayout;
class QPlainTextEdit;
class QTabWidget;

namespace viv {

class ClientSettingsDialog : public QDialog {
    Q_OBJECT

  public:
    // The dialog deletes itself when it closes.
    explicit ClientSettingsDialog(zk::ensemble::EnsembleView lab, QWidget* parent = nullptr);

  private:
    QLayout* makeForm();
    // Adds a row with a connect string and its Copy button, and returns that button.
    QWidget* addHosts(QFormLayout& form, const QString& label, const std::string& hosts, QWidget* previous);
    QPlainTextEdit* addPage(const QString& title, const char* name, const QString& instructions);
    void refresh();

    const zk::ensemble::EnsembleView lab_;
    QComboBox* user_;
    QTabWidget* pages_;
    QPlainTextEdit *shell_ = nullptr, *java_ = nullptr, *python_ = nullptr, *compose_ = nullptr;
};

} // namespace viv
