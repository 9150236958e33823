// EncryptionKeys supplies the core's KeyRing with keys from the keychain. It accesses the keychain only when
// a record needs a key, and never waits for it. GUI thread only.
//
// Each key is a keychain item that is named after the key's ID. A keychain that is locked, or that wrongly
// reports an item as missing, can therefore cause a second key, but never the loss of the first one.
#pragma once

#include "ui/bridge/keychain.h"
#include "ui/bridge/session.h"
#include "undo/key_ring.h"

#include <set>

namespace viv {

class HistoryFolder;

class EncryptionKeys : public QObject {
    Q_OBJECT

  public:
    // `keychain` may be null. Otherwise it must outlive this object.
    EncryptionKeys(HistoryFolder& folder, Keychain* keychain);

    std::shared_ptr<const zk::undo::KeyRing> ring() const { return ring_; }

    // Starts reading the key with this ID, unless that has been tried. An empty ID requests any key for
    // encryption, which is created if necessary.
    void request(const std::string& id = {});
    // Returns true while a request is in progress.
    bool isBusy() const { return !pending_.empty(); }
    // Returns why there is no key for encryption. It is empty unless the request for one has failed.
    QString problem() const;
    // Returns why a key for decryption is missing, or an empty string if no such request has failed.
    QString decryptionProblem() const;
    // Lets the next record that needs a missing key request it again.
    void forgetFailures() { problems_.clear(); }
    // Repeats the requests that have failed.
    void retry();

  Q_SIGNALS:
    // These two are emitted after the results of the work that had been posted to the folder.
    void added();
    void failed();
    // The models of a session emit this to report what the lack of a key means for them.
    void missing(const viv::Session* session, const QString& message);

  private:
    void readAny(const std::string& request, std::vector<std::string> ids);
    void create();
    void finish(const std::string& request, const QString& problem);

    HistoryFolder& folder_;
    Keychain* const keychain_;
    const std::shared_ptr<zk::undo::KeyRing> ring_;
    std::set<std::string> pending_;
    std::map<std::string, QString> problems_; // The key is the requested ID.
};

} // namespace viv
