// Bulk acts as lines of viv's shell: what a preview offers to copy. Apache's zkCli.sh reads each line in the
// same way, or rejects it (shell/portable_word.h).
//
// A znode whose name, value or ACL no line can hold is left out; the script says how many, in a line that the
// shell does not know, so that nobody overlooks it.
#pragma once

#include "ui/bridge/acts.h"

#include <QString>

#include <optional>

namespace zk::plan {
struct Plan;
}

namespace viv {

// "world:anyone:r,ip:10.0.0.1:cdrwa"; empty where an id has a comma, which would end it.
std::string shellAcl(const std::vector<zk::jute::Acl>& acl);

QString deletionScript(const std::vector<std::string>& roots);
QString aclScript(const std::vector<std::string>& roots, const std::vector<zk::jute::Acl>& acl);
// Returns the commands for the selected rows of a plan. The shell does not run a transaction atomically.
QString planScript(const zk::plan::Plan& plan);

} // namespace viv
