// HostNames resolves host names, so that a server is recognised under any of its names. A name is resolved
// before a connection is opened, and the result is cached until the program ends. GUI thread only.
#pragma once

#include <QMap>
#include <QObject>
#include <QStringList>

#include <functional>

namespace viv {

class HostNames : public QObject {
    Q_OBJECT

  public:
    static constexpr int kTimeoutMs = 2000; // The longest time that a connection waits for DNS.

    using QObject::QObject;

    // Calls `then` when all lookups have finished or timed out, or immediately if all hosts are cached.
    void lookUp(const QStringList& hosts, std::function<void()> then);
    void learn(const QString& host, const QStringList& addresses);
    // Returns the cached addresses, with "localhost" for this machine's own. Empty for an unresolved host.
    QStringList addressesOf(const QString& host) const { return known_.value(host.toLower()); }

  private:
    QMap<QString, QStringList> known_; // The keys are in lower case.
};

} // namespace viv
