// TreeBar: a row above the tree that asks or tells something about one of its branches: that a very large
// listing would come, that one is on its way, that an ACL is in the way. One sentence, at most two answers.
#pragma once

#include <QFrame>

#include <functional>
#include <string>

class QLabel;
class QProgressBar;
class QPushButton;

namespace viv {

class TreeBar : public QFrame {
    Q_OBJECT

  public:
    explicit TreeBar(QWidget* parent = nullptr);

    void ask(const std::string& path, const QString& sentence, const QString& yes,
             std::function<void()> onYes, const QString& no, std::function<void()> onNo);
    // With a bar that moves, and one answer that stops it.
    void tell(const std::string& path, const QString& sentence, std::function<void()> onStop);
    // Nothing more about this branch; empty: about any.
    void end(const std::string& path = {});

  private:
    void answer(const std::function<void()>& what);

    std::string path_;
    QLabel* text_;
    QProgressBar* moving_;
    QPushButton *yes_, *no_;
    std::function<void()> onYes_, onNo_;
};

} // namespace viv
