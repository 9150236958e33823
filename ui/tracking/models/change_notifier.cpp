#include "ui/tracking/models/change_notifier.h"

#include "ui/bridge/text.h"

namespace viv {

ChangeNotifier::ChangeNotifier(QObject* parent, std::chrono::milliseconds interval) : QObject(parent) {
    pause_.setSingleShot(true);
    pause_.setTimerType(Qt::PreciseTimer); // A coarse timer may expire early.
    pause_.setInterval(interval);
    connect(&pause_, &QTimer::timeout, this, &ChangeNotifier::notify);
}

void ChangeNotifier::add(const QString& place, std::size_t count) {
    if (!places_.contains(place)) places_ += place;
    count_ += count;
    if (!pause_.isActive()) notify();
}

void ChangeNotifier::clear() {
    places_.clear();
    count_ = 0;
}

void ChangeNotifier::notify() {
    if (count_ == 0) return;

    const QString text = tr("%Ln changes in %1", nullptr, int(count_)).arg(listed(places_));
    clear();
    pause_.start();
    Q_EMIT notificationDue(text);
}

} // namespace viv
