// The folder that holds the undo histories of all connections, and the background thread that reads and
// writes it. Work runs in the order in which it was posted. The destructor waits for it, so that quitting
// loses nothing. Use the object on the GUI thread only.
#pragma once

#include "ui/changes/models/encryption_keys.h"
#include "undo/history_encryption.h"

#include <QObject>
#include <QThreadPool>

#include <functional>
#include <string>

namespace viv {

class HistoryFolder : public QObject {
  public:
    // The folder is created when something is first written to it. `keychain` may be null. The
    // console shares the records of folders with `viv shell` in `exportRecords`, unless that is empty.
    HistoryFolder(const QString& path, Keychain* keychain, std::string exportRecords = {})
        : path_(path.toStdString()), exportRecords_(std::move(exportRecords)), keys_(*this, keychain) {
        thread_.setMaxThreadCount(1);
    }

    const std::string& path() const { return path_; }
    const std::string& exportRecords() const { return exportRecords_; }
    // Returns the history with this key, for use in posted work.
    zk::undo::ChangeHistory history(const std::string& key) const { return {path_, key, keys_.ring()}; }
    EncryptionKeys& keys() { return keys_; }
    // Starts converting the files of earlier releases; see undo/history_encryption.h.
    void encryptEarlierRecords() {
        post([home = path_, ring = keys_.ring()] { zk::undo::encryptEarlierRecords(home, ring); });
    }

    // Runs `work` in the background, after everything that was posted before.
    void post(std::function<void()> work) { thread_.start(std::move(work)); }
    // Blocks until all posted work has run.
    void flush() { thread_.waitForDone(); }

  private:
    const std::string path_, exportRecords_;
    EncryptionKeys keys_;
    QThreadPool thread_;
};

} // namespace viv
