#include "ui/changes/models/encryption_keys.h"

#include "base/bytes.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/history_folder.h"
#include "undo/history_encryption.h"

namespace viv {

static QString keychainItemOfKey(const std::string& id) {
    return QStringLiteral("history key ") + fromUtf8(id);
}

// Returns false if the item does not contain the key with this ID.
static bool addStoredKey(zk::undo::KeyRing& ring, const std::string& id, const Keychain::Reading& item) {
    return item.found && ring.add(id, zk::fromHex(item.secret.toStdString()).value_or(""));
}

EncryptionKeys::EncryptionKeys(HistoryFolder& folder, Keychain* keychain)
    : folder_(folder), keychain_(keychain), ring_(std::make_shared<zk::undo::KeyRing>(guarded(
                                                this, [this](const std::string& id) { request(id); }))) {}

void EncryptionKeys::request(const std::string& id) {
    if (ring_->has(id) || problems_.contains(id) || !pending_.insert(id).second) return;
    if (keychain_ == nullptr) return finish(id, tr("this system has no keychain service"));
    if (!id.empty()) return readAny(id, {id});

    const auto listed = guarded(this, [this](std::vector<std::string> ids) { readAny({}, std::move(ids)); });
    folder_.post([home = folder_.path(), listed] { listed(zk::undo::listedKeyIds(home)); });
}

// Tries the keys with these IDs until the keychain has one.
void EncryptionKeys::readAny(const std::string& request, std::vector<std::string> ids) {
    if (ring_->has(request)) return finish(request, {});
    if (ids.empty() && request.empty()) return create();
    if (ids.empty()) return finish(request, tr("the keychain is locked or does not have the key"));

    const std::string id = ids.back();
    ids.pop_back();
    keychain_->read(keychainItemOfKey(id), this, [this, request, id, ids](const Keychain::Reading& item) {
        if (!item.problem.isEmpty()) return finish(request, item.problem);
        addStoredKey(*ring_, id, item);
        readAny(request, ids);
    });
}

// The key is used only after the keychain has returned it, because records would otherwise be lost with it.
void EncryptionKeys::create() {
    const zk::Result<std::string> key = zk::undo::generateKey();
    if (!key) return finish({}, fromCore(key.error().sentence()));
    const std::string id = zk::undo::keyIdOf(*key);

    const auto verify = [this, id](const Keychain::Reading& item) {
        if (!addStoredKey(*ring_, id, item))
            return finish({},
                          item.problem.isEmpty() ? tr("the keychain did not store the key") : item.problem);

        // Each record names its key, so a failure here only causes another key to be created later.
        folder_.post([home = folder_.path(), id] { (void)zk::undo::listKeyId(home, id); });
        finish({}, {});
    };
    keychain_->write(keychainItemOfKey(id), fromUtf8(zk::toHex(*key)), this,
                     [this, id, verify](const QString& problem) {
                         if (!problem.isEmpty()) return finish({}, problem);
                         keychain_->read(keychainItemOfKey(id), this, verify);
                     });
}

void EncryptionKeys::finish(const std::string& request, const QString& problem) {
    pending_.erase(request);
    if (!problem.isEmpty()) {
        problems_[request] = problem;
        return folder_.post(guarded(this, [this] { Q_EMIT failed(); }));
    }

    std::erase_if(problems_, [this](const auto& each) { return ring_->has(each.first); });
    folder_.post(guarded(this, [this] { Q_EMIT added(); }));
    folder_.encryptEarlierRecords();
}

QString EncryptionKeys::problem() const {
    const auto found = problems_.find({});
    return found == problems_.end() ? QString() : found->second;
}

QString EncryptionKeys::decryptionProblem() const {
    const auto found = problems_.upper_bound({});
    return found == problems_.end() ? QString() : found->second;
}

void EncryptionKeys::retry() {
    for (const auto& [id, problem] : std::exchange(problems_, {}))
        request(id);
}

} // namespace viv
