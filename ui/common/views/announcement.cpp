#include "ui/common/views/announcement.h"

#include <QAccessibleObject>
#include <QCoreApplication>
#include <QTimer>
#include <QWidget>

#include <chrono>
#include <utility>

namespace viv {
namespace {

// A new page or a focus change sends a burst of events, during which Orca discards announcements.
constexpr std::chrono::milliseconds kAnnouncementDelay{250};
constexpr std::chrono::seconds kAnnouncementLifetime{30};

#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)

void sendToScreenReaders(Announcement& announcement) {
    QAccessibleAnnouncementEvent event(announcement.parent(), announcement.text());
    QAccessible::updateAccessibility(&event);
}

#else

// The AT-SPI bridge drops QAccessible::Alert, and Orca ignores new names and descriptions outside the focus.
// Orca does speak an object with the role Notification when it is shown.
class AccessibleAnnouncement : public QAccessibleObject {
  public:
    using QAccessibleObject::QAccessibleObject;

    QAccessible::Role role() const override { return QAccessible::Notification; }
    QAccessible::State state() const override { return {}; }
    QString text(QAccessible::Text kind) const override {
        return kind == QAccessible::Name ? static_cast<Announcement*>(object())->text() : QString();
    }

    // With the source as the parent, Orca would first speak the names of all the widgets around it.
    QAccessibleInterface* parent() const override {
        return QAccessible::queryAccessibleInterface(QCoreApplication::instance());
    }
    QAccessibleInterface* child(int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface*) const override { return -1; }
};

void sendToScreenReaders(Announcement& announcement) {
    // Qt owns the interface, and deletes it with the announcement.
    QAccessible::registerAccessibleInterface(new AccessibleAnnouncement(&announcement));

    QAccessibleEvent event(&announcement, QAccessible::ObjectShow);
    QAccessible::updateAccessibility(&event);
}

#endif

} // namespace

Announcement::Announcement(QWidget& source, QString text) : QObject(&source), text_(std::move(text)) {
    QTimer::singleShot(kAnnouncementLifetime, this, &QObject::deleteLater);
}

void announce(QWidget& source, const QString& text) {
    if (text.isEmpty() || !source.isVisible()) return;

    auto* announcement = new Announcement(source, text);
    QTimer::singleShot(kAnnouncementDelay, announcement, [announcement, &source] {
        if (QAccessible::isActive() && source.isVisible()) sendToScreenReaders(*announcement);
    });
}

} // namespace viv
