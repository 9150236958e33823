// UndoLifetime finds out, before a plan is applied, whether its undo will outlast the connection. It will not
// if the plan replaces confidential data and the keychain supplies no key. Unless a key is available already,
// the class reads the affected znodes, and requests the key if one of them needs it. GUI thread only.
#pragma once

#include "plan/plan.h"
#include "ui/changes/models/encryption_keys.h"

#include <QPointer>

#include <atomic>

namespace viv {

class UndoLifetime : public QObject {
    Q_OBJECT

  public:
    ~UndoLifetime() override { *check_->isCancelled = true; }

    // Checks the applied rows that earlier calls for this plan have not covered. Until clear() is called, the
    // plan must keep its address and its rows.
    void examine(Session& session, const zk::plan::Plan& plan);
    // Forgets all plans.
    void clear();

    // Returns the sentences that promise an undo, as far as it is certain so far.
    QString promise() const;

  Q_SIGNALS:
    void changed();

  private:
    // What is known about the current plans. Its destruction cancels their callbacks.
    struct Check : QObject {
        std::map<const zk::plan::Plan*, std::vector<bool>> coveredRows;
        int unfinishedReads = 0;       // A read that fails remains unfinished.
        QPointer<EncryptionKeys> keys; // It is set once confidential data has been found.
        const std::shared_ptr<std::atomic<bool>> isCancelled = std::make_shared<std::atomic<bool>>(false);
    };
    void requestKey(EncryptionKeys& keys);

    std::unique_ptr<Check> check_ = std::make_unique<Check>();
};

} // namespace viv
