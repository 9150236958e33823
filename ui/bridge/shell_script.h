// Bulk acts as lines of viv's shell: what a preview offers to copy.
//
// A znode whose name, value or ACL no line can hold is left out; the script says how many, in a line that the
// shell does not know, so that nobody overlooks it.
#pragma once

#include "ui/bridge/acts.h"

#include <QString>

#include <optional>

namespace viv {

// "world:anyone:r,ip:10.0.0.1:cdrwa"; empty where an id has a comma, which would end it.
std::string shellAcl(const std::vector<zk::jute::Acl>& acl);

QString deletionScript(const std::vector<std::string>& roots);
QString aclScript(const std::vector<std::string>& roots, const std::vector<zk::jute::Acl>& acl);
// The same for znodes that were deleted, and for ACLs that were changed. Ephemerals are left out: they would
// go with the shell.
QString puttingBackScript(const Images& images);
QString aclReturnScript(const Images& images);
// Changes that are written together, one after the other: the shell knows no "all or nothing".
QString changesScript(const std::vector<zk::client::Op>& ops);

} // namespace viv
