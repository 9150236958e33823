// AclBelowDialog: the preview of one ACL for a znode and all below it. What each had before stands in the
// journal, to be given back.
#pragma once

#include "ui/changes/views/preview_dialog.h"

namespace viv {

class AclBelowDialog : public PreviewDialog {
    Q_OBJECT

  public:
    AclBelowDialog(Session& session, const std::string& path, std::vector<zk::jute::Acl> acl,
                   QWidget* parent = nullptr);
};

} // namespace viv
