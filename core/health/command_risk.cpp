#include "health/command_risk.h"

#include "admin/commands.h"

#include <algorithm>

namespace zk::health {

CommandRisk riskOf(const Command& command) {
    // Every AdminServer command that also exists as a four-letter word has that word as an alias.
    constexpr std::string_view kExpensive[] = {"dump", "wchc", "wchp", "watches", "watches_by_path"};
    // The words from "apiv" on are ClickHouse Keeper's.
    constexpr std::string_view kHarmlessWords[] = {"conf", "cons", "dirs", "envi", "gtmk", "hash",
                                                   "isro", "mntr", "ruok", "srvr", "stat", "wchs",
                                                   "apiv", "ftfl", "jmst", "lgif", "pfev"};
    const std::string_view bare = std::string_view(command.name).substr(0, command.name.find('?'));
    if (std::ranges::count(kExpensive, bare) != 0) return CommandRisk::Expensive;
    if (command.kind == Command::Kind::Word)
        return std::ranges::count(kHarmlessWords, bare) != 0 ? CommandRisk::None : CommandRisk::ChangesState;
    const admin::CommandRow* const row = admin::findCommand(bare);
    return row != nullptr && row->effect == admin::Effect::None ? CommandRisk::None
                                                                : CommandRisk::ChangesState;
}

} // namespace zk::health
