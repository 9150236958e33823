#include "lab/rollback.h"

#include "lab/member_list.h"
#include "lab/members.h"

#include <algorithm>

namespace zk::lab {

Rollback::Rollback(storage::Disk& disk, std::string directory, const ensemble::LabOptions& options,
                   TopDirectory top)
    : directory_(std::move(directory)), top_(top) {
    // A lab that has lost its zoo.cfg files has no servers either, but its data must be kept.
    const auto files = filesOf(directory_);
    const auto isLock = [](const std::string& file) { return file.ends_with("/vivarium.lock"); };
    isNew_ = files && files->directories.size() == 1 && std::ranges::all_of(files->rest, isLock);

    const bool changesLab = options.clientPort || options.listenAddress || !options.settings.empty();
    if (isNew_ || !changesLab) return;
    if (auto servers = readLayout(disk, directory_)) previous_ = std::move(*servers);
}

Result<void> Rollback::apply(storage::Disk& disk, std::unique_ptr<storage::DirectoryLock> lock) const {
    if (isNew_) return removeLab(directory_, std::move(lock), top_);
    if (previous_.empty()) return {};

    const auto current = readLayout(disk, directory_);
    if (!current) return current.error();
    const auto textOf = [](const Server& server) { return config::write(server.config); };
    if (std::ranges::equal(*current, previous_, {}, textOf, textOf)) return {};

    // A server that did start may have stored the changed member list, which would override the old one.
    std::vector<Server> restored = previous_;
    if (membersOf(*current) != membersOf(restored)) overrideStoredMembers(disk, restored);
    return saveLayout(disk, restored);
}

} // namespace zk::lab
