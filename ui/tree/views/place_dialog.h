// PlaceDialog: asks where a znode or branch is to stand: its path, of which the name is chosen, so that one
// can type another at once.
#pragma once

#include <QDialog>

#include <functional>
#include <string>

class QLabel;
class QLineEdit;
class QPushButton;

namespace viv {

class PlaceDialog : public QDialog {
    Q_OBJECT

  public:
    struct Question {
        QString title, button;
        std::string path;
        // Why it may not stand there; empty: it may. Null: anywhere.
        std::function<QString(const std::string& path)> fault;
    };
    explicit PlaceDialog(Question question, QWidget* parent = nullptr);

  Q_SIGNALS:
    void placed(const std::string& path);

  private:
    void judge();

    const Question question_;
    QLineEdit* line_;
    QLabel* problem_;
    QPushButton* go_;
};

} // namespace viv
