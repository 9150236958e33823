// ChangeNotifier decides when the desktop should report tracked changes. A notification names connections and
// subtrees, but never a value. GUI thread only.
#pragma once

#include <QObject>
#include <QStringList>
#include <QTimer>

namespace viv {

class ChangeNotifier : public QObject {
    Q_OBJECT

  public:
    static constexpr std::chrono::minutes kInterval{1};

    // At most one notification is due in each `interval`. It includes the changes that have waited.
    explicit ChangeNotifier(QObject* parent, std::chrono::milliseconds interval = kInterval);

    // Reports changes that happened while the window was not active. `place` names their subtree.
    void add(const QString& place, std::size_t count);
    // Discards the changes that are waiting, because the user has returned.
    void clear();

  Q_SIGNALS:
    void notificationDue(const QString& text);

  private:
    void notify();

    QTimer pause_;
    QStringList places_;
    std::size_t count_ = 0;
};

} // namespace viv
