// TtlOffer is a note with a button that enables TTL znodes in a lab. It is visible only while they are needed
// and the lab of its session has them disabled.
#pragma once

#include <QPointer>
#include <QWidget>

class QLabel;
class QPushButton;

namespace viv {

class OpenLab;
class Session;

class TtlOffer : public QWidget {
    Q_OBJECT

  public:
    TtlOffer(const Session& session, QWidget* parent);
    void setNeeded(bool needed);

  private:
    void refresh();
    void enable();

    QPointer<OpenLab> lab_;
    QLabel* text_;
    QPushButton* button_;
    bool needed_ = false;
};

} // namespace viv
