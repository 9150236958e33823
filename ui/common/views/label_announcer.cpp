#include "ui/common/views/label_announcer.h"

#include "ui/common/views/announcement.h"

#include <QEvent>
#include <QLabel>
#include <QTimer>

namespace viv {
namespace {

constexpr QLatin1String kAnnouncerName("labelAnnouncer");

class LabelAnnouncer : public QObject {
  public:
    explicit LabelAnnouncer(QLabel& label) : QObject(&label), label_(label) {
        setObjectName(kAnnouncerName);
        label.installEventFilter(this);

        // The text is read from the event loop, so it may be set before or after the label's style.
        later_.setSingleShot(true);
        connect(&later_, &QTimer::timeout, this, &LabelAnnouncer::announceNewText);
    }

    void setEnabled(bool isEnabled) {
        isEnabled_ = isEnabled;
        later_.start();
    }

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        const bool appears = watched == &label_ && event->type() == QEvent::Show && !event->spontaneous();
        if (appears) announced_.clear();
        if (appears || event->type() == QEvent::LayoutRequest) later_.start();
        return false;
    }

  private:
    void announceNewText() {
        // A label has no signal for a new text, but it requests a new layout of its parent.
        if (QWidget* parent = label_.parentWidget()) parent->installEventFilter(this);

        QString text = isEnabled_ && label_.isVisible() ? label_.text() : QString();
        text.remove(u'\u200b'); // These are the break points of breakableText().
        if (text == announced_) return;

        // While the user types, an error can be outdated before it has been spoken.
        qDeleteAll(label_.findChildren<Announcement*>());
        announced_ = text;
        announce(label_, text);
    }

    QLabel& label_;
    QTimer later_;
    QString announced_;
    bool isEnabled_ = false;
};

} // namespace

void setAnnounced(QLabel& label, bool isAnnounced) {
    auto* announcer = dynamic_cast<LabelAnnouncer*>(label.findChild<QObject*>(kAnnouncerName));
    if (announcer == nullptr) announcer = new LabelAnnouncer(label);
    announcer->setEnabled(isAnnounced);
}

} // namespace viv
