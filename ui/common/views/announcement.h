// Makes screen readers speak text that appears outside the focused widget. Use this on the GUI thread only.
#pragma once

#include <QObject>
#include <QString>

class QWidget;

namespace viv {

// Asks screen readers to speak the text once. Does nothing if the text is empty or `source` is not visible.
void announce(QWidget& source, const QString& text);

// A recent announcement. It is a child of its source, and exists long enough for a screen reader to query it.
class Announcement : public QObject {
    Q_OBJECT

  public:
    const QString& text() const { return text_; }

  private:
    friend void announce(QWidget& source, const QString& text);
    Announcement(QWidget& source, QString text);

    const QString text_;
};

} // namespace viv
