#include "net/lab_member.h"

#include "net/clock.h"
#include "net/config_file.h"
#include "net/run.h"

namespace zk::net {

Result<server::DataEnd> LabMember::workOnData(storage::Disk& disk, server::AtRest what) const {
    const auto parsed = loadConfig(disk, configured().configFile);
    if (!parsed) return parsed.error();
    return server::workAtRest(disk, storeOptions(parsed->config), parsed->config, what, wallNow());
}

} // namespace zk::net
