#include "ensemble/scene_values.h"

#include <algorithm>

namespace zk::ensemble {

namespace {

enum class WriteState { Absent, Pending, Committed };

WriteState stateInLog(const SceneServer& server, const LoggedWrite& write) {
    if (!server.zxid || write.zxid > *server.zxid) return WriteState::Absent;

    const SceneLog& log = server.log;
    const auto entry = std::ranges::find(log.entries, write.zxid, &LogEntry::zxid);
    if (entry != log.entries.end()) {
        // After a wipe, another transaction can have the same zxid.
        const bool isOther = write.session && !entry->operation.empty() && entry->session != *write.session;
        if (isOther) return WriteState::Absent;
        return entry->committed ? WriteState::Committed : WriteState::Pending;
    }

    const auto epochEnd = log.unlisted.find(write.zxid.epoch());
    const bool wasListed = epochEnd != log.unlisted.end() && write.zxid <= epochEnd->second;
    return wasListed || !write.session ? WriteState::Committed : WriteState::Absent;
}

} // namespace

ServerValues valuesOf(const SceneServer& server, std::span<const LoggedWrite> writes) {
    ServerValues values;
    for (const LoggedWrite& write : writes) {
        const WriteState state = stateInLog(server, write);
        if (state == WriteState::Pending) values.pending.push_back(write);
        if (state != WriteState::Committed) continue;

        std::erase_if(values.committed, [&](const LoggedWrite& each) { return each.path == write.path; });
        if (write.value) values.committed.push_back(write);
    }
    return values;
}

} // namespace zk::ensemble
