// SystemKeychain: the system's keychain through QtKeychain: Secret Service or KWallet, macOS's keychain,
// Windows' credentials.
//
// The GUI thread never waits for it: it has a thread of its own, as finding out that there is no such service
// may take long. What is not answered in time counts as unavailable. It never falls back to a file.
#pragma once

#include "ui/bridge/keychain.h"

#include <QThread>

namespace viv {

class SystemKeychain : public Keychain {
  public:
    static constexpr int kPatienceMs = 15000; // a person may have to unlock it first

    explicit SystemKeychain(int patienceMs = kPatienceMs);
    ~SystemKeychain() override;

    void read(const QString& name, QObject* receiver, std::function<void(const Reading&)> done) override;
    void write(const QString& name, const QString& secret, QObject* receiver,
               std::function<void(const QString&)> done) override;
    void erase(const QString& name, QObject* receiver, std::function<void(const QString&)> done) override;

  private:
    const int patienceMs_;
    QThread* thread_; // left alone at the end where the service holds it
    QObject* place_;  // lives in it
};

} // namespace viv
