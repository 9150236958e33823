// Asks for confirmation of an ACL change, and shows the old and the new ACL. GUI thread only.
#pragma once

#include "ui/bridge/session.h"

class QWidget;

namespace viv {

// An edit of an ACL, bound to its target at the moment when the user applied it.
struct AclChange {
    QPointer<Session> session;
    std::string path;
    zk::client::AclAndStat before;
    std::vector<zk::jute::Acl> after;
};

// Opens the dialog, and calls `confirmed` if the user accepts while the session exists. If `lockOutWarning`
// is not empty, the change cannot be undone, so Cancel is the default button.
void confirmAclChange(QWidget& parent, const AclChange& change, const QString& lockOutWarning,
                      std::function<void()> confirmed);

} // namespace viv
