// A keychain in memory, which may be away.
#pragma once

#include "ui/bridge/keychain.h"

#include <QMap>
#include <QPointer>
#include <QTimer>

namespace viv::test {

class FakeKeychain : public Keychain {
  public:
    QMap<QString, QString> secrets;
    QString problem; // not empty: the service is away, with this sentence
    int reads = 0;

    void read(const QString& name, QObject* receiver, std::function<void(const Reading&)> done) override {
        ++reads;
        Reading reading{problem.isEmpty() && secrets.contains(name),
                        problem.isEmpty() ? secrets.value(name) : QString(), problem};
        QTimer::singleShot(0, receiver, [done = std::move(done), reading] { done(reading); });
    }
    void write(const QString& name, const QString& secret, QObject* receiver,
               std::function<void(const QString&)> done) override {
        if (problem.isEmpty()) secrets[name] = secret;
        QTimer::singleShot(0, receiver, [done = std::move(done), why = problem] { done(why); });
    }
    void erase(const QString& name, QObject* receiver, std::function<void(const QString&)> done) override {
        if (problem.isEmpty()) secrets.remove(name);
        QTimer::singleShot(0, receiver, [done = std::move(done), why = problem] { done(why); });
    }
};

} // namespace viv::test
