#include "ui/tree/models/inherited_acl.h"

#include "plan/creation_acl.h"
#include "ui/bridge/guarded.h"

namespace viv {

void readInheritedAcl(Session& session, const std::string& parent, QObject* receiver,
                      Session::Done<std::vector<zk::jute::Acl>> done) {
    session.use([parent, back = guarded(receiver, std::move(done))](zk::client::Client& client) {
        zk::plan::readInheritedAcl(client, parent, back);
    });
}

} // namespace viv
