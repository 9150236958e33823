#include "local/lab_member.h"

#include "host/config_file.h"
#include "host/run.h"
#include "net/clock.h"

namespace zk::local {

Result<server::AtRestResult> LabMember::workOnData(storage::Disk& disk, server::AtRest what) const {
    const auto parsed = host::loadConfig(disk, configured().configFile);
    if (!parsed) return parsed.error();
    return server::workAtRest(disk, host::storeOptions(parsed->config), parsed->config, what, net::wallNow());
}

} // namespace zk::local
