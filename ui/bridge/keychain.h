// Keychain: where passwords stay from one start to the next, outside every file of ours. The port that the
// window rests on; SystemKeychain is the system's own, tests have one in memory.
#pragma once

#include <QObject>
#include <QString>

#include <functional>

namespace viv {

class Keychain {
  public:
    virtual ~Keychain() = default;

    struct Reading {
        bool found = false;
        QString secret;
        QString problem; // why the keychain could not be asked; empty where it was, and has nothing
    };
    // Each returns at once; the answer comes on the GUI thread, once, while the receiver lives. A problem is
    // a sentence.
    virtual void read(const QString& name, QObject* receiver, std::function<void(const Reading&)> done) = 0;
    virtual void write(const QString& name, const QString& secret, QObject* receiver,
                       std::function<void(const QString& problem)> done) = 0;
    // Reports a problem if the item may still exist. Deleting a missing item succeeds.
    virtual void erase(const QString& name, QObject* receiver,
                       std::function<void(const QString& problem)> done) = 0;
};

} // namespace viv
