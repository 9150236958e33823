// PlaceDialog asks for the destination path of a subtree. The last component is selected, so that typing
// replaces the name.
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
        // Returns why a path is not allowed, or an empty string. If `fault` is null, every path is allowed.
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
