#include "ui/changes/models/deferred_creation.h"

#include "plan/creation_acl.h"
#include "ui/bridge/guarded.h"
#include "ui/changes/models/recording_client.h"

#include <memory>
#include <utility>

namespace viv {

WriteHandle createWithCurrentAcl(Session& session, zk::client::CreateOp op, QObject* receiver,
                                 Session::Done<zk::client::CreatedWithParents> done) {
    return session.write([op = std::move(op), recorder = RecordingClient::recorderOf(session),
                          back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        const auto recording = std::make_shared<RecordingClient>(client, recorder);
        const auto create = [recording, op, back](const zk::Result<zk::plan::Acl>& acl) {
            if (!acl) return back(zk::Result<zk::client::CreatedWithParents>(acl.error()));

            zk::client::CreateOp current = op;
            current.acl = *acl;
            zk::client::createWithParents(*recording, std::move(current),
                                          [recording, back](const auto& result) { back(result); });
        };
        zk::plan::readCreationAcl(client, op.path, op.acl, create);
    });
}

} // namespace viv
