// NoteLine shows the most recent note at or before the playback position, and lets the user edit it in place.
// The widget is hidden while the recording has no notes.
#pragma once

#include "ui/replay/models/classroom_ensemble.h"

#include <QPointer>
#include <QWidget>

#include <functional>

class QLabel;
class QLineEdit;

namespace viv {

class NoteLine : public QWidget {
    Q_OBJECT

  public:
    explicit NoteLine(QWidget* parent = nullptr);
    void show(ClassroomEnsemble* ensemble);

  public Q_SLOTS:
    // Starts editing the note at the playback position, or a new one if there is none.
    void write();
    // Seeks to the next or previous note.
    void go(bool forwards);
    void remove();

  Q_SIGNALS:
    void removed(std::function<void()> putBack);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override; // Escape cancels the edit.

  private:
    void refresh();
    void end();
    void leave();

    QPointer<ClassroomEnsemble> ensemble_;
    QLabel* time_;
    QLineEdit* text_;
    std::optional<Instant> of_; // The time of the note that is shown.
    std::string before_;        // The note's text before the edit.
    QPointer<QWidget> from_;    // The widget that had the focus before the edit.
};

} // namespace viv
