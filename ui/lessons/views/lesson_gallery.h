// LessonGallery is the dialog for choosing a lesson. It shows the lessons as cards with descriptions, under
// the headings of their groups. Typing filters the cards, the arrow keys move between them, and Enter opens
// one. The dialog closes before it emits a signal, and then deletes itself.
#pragma once

#include "lesson/lesson.h"

#include <QDialog>

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <vector>

class QGridLayout;
class QKeyEvent;
class QLabel;
class QLayout;
class QLineEdit;
class QScrollArea;

namespace viv {

class LessonGallery : public QDialog {
    Q_OBJECT

  public:
    // `current` is the index of the lesson to mark, and `done` has those of the finished ones. `files` are
    // the paths of the user's own lessons, which are listed first. The dialog is sized to fit into the
    // parent's window.
    LessonGallery(const std::vector<zk::lesson::Lesson>& lessons, std::optional<std::size_t> current,
                  const std::set<std::size_t>& done, const QStringList& files, QWidget& parent);
    // Announces that the course is over, and filters the lessons by the name of the suggested group.
    void showEndOfCourse(const QString& nextGroup);

  Q_SIGNALS:
    void lessonChosen(std::size_t index);
    void freePlayChosen();
    void ownEnsembleChosen();
    void fileChosen(const QString& path);
    void fileRequested();
    void newFileRequested();
    void exportRequested();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

  private:
    class Card;
    struct Group {
        QLabel* heading = nullptr;
        std::vector<Card*> cards{};
    };

    void addGroup(const QString& title);
    void addCard(Card* card, const std::function<void()>& choose);
    void addFileCards(const QStringList& files);
    void addCards(const std::vector<zk::lesson::Lesson>& lessons, std::optional<std::size_t> current,
                  const std::set<std::size_t>& done);
    QLayout* makeHeader();
    QLayout* makeButtons();
    void arrange();
    void setCursorCard(Card* card);
    void focusCard(Card& card);
    bool handleFilterKey(const QKeyEvent& event);
    bool handleCardKey(Card& card, QKeyEvent& event);

    QLabel* title_ = nullptr;
    QLineEdit* filter_;
    QScrollArea* scroll_;
    QWidget* sheet_; // The content of scroll_.
    QGridLayout* grid_;
    QLabel* empty_;
    std::vector<Group> groups_;
    std::vector<std::vector<Card*>> rows_; // The cards that match the filter, as they are arranged.
    Card* cursor_ = nullptr;               // The only card that Tab stops on.
    int columns_ = 0;
};

} // namespace viv
