// NoteLine: what people have written about moments of a recording. The note of the moment that is shown, or
// the last one before it, stands there to be read, and is changed where it stands. While there is none the
// line is away.
#pragma once

#include "ui/classroom/models/staged_ensemble.h"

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
    void show(StagedEnsemble* staged);

  public Q_SLOTS:
    // A new one at the moment that is shown, or the one that is there.
    void write();
    // To the next one, or the one before.
    void go(bool forwards);
    void remove();

  Q_SIGNALS:
    void removed(std::function<void()> putBack);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override; // Escape leaves it as it was

  private:
    void refresh();
    void end();
    void leave();

    QPointer<StagedEnsemble> staged_;
    QLabel* time_;
    QLineEdit* text_;
    std::optional<Instant> of_; // whose note stands there
    std::string before_;        // what it was before somebody wrote
    QPointer<QWidget> from_;    // where the focus was before somebody wrote
};

} // namespace viv
