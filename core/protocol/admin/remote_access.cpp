#include "admin/remote_access.h"

#include "base/address.h"

#include <algorithm>

namespace zk::admin {

std::string_view whitelistName(const CommandRow& row) {
    const auto word = std::ranges::find_if(row.names, [](std::string_view name) { return name.size() == 4; });
    return word == row.names.end() ? row.names.front() : *word;
}

std::optional<CommandResponse> remoteRefusal(const CommandRequest& request,
                                             const std::vector<std::string>& whitelist) {
    const CommandRow* const row = findCommand(request.name);
    if (row == nullptr || row->authenticated || isLoopback(request.address)) return std::nullopt;

    const std::string entry(whitelistName(*row));
    if (entry == "ruok" || isAllowed(entry, whitelist)) return std::nullopt;

    return failed(row->names.front(), 403,
                  request.name +
                      " is allowed only from 127.0.0.1 inside the container. To allow it from other "
                      "addresses, add " +
                      entry + " to 4lw.commands.whitelist (ZOO_4LW_COMMANDS_WHITELIST)");
}

} // namespace zk::admin
