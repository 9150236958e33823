#include "lesson/values.h"

#include <algorithm>

namespace zk::lesson {

ServerValues valuesOf(const ensemble::SceneLog& log, std::span<const LoggedWrite> writes) {
    ServerValues values;
    for (const ensemble::LogEntry& entry : log.entries) {
        if (entry.committed && entry.operation == "closeSession")
            std::erase_if(values.committed,
                          [&](const LoggedWrite& each) { return each.owner == entry.session; });

        // After a rewind, another transaction can have the zxid of a listed write.
        const auto found = std::ranges::find(writes, entry.zxid, &LoggedWrite::zxid);
        if (found == writes.end() || found->path != entry.path) continue;
        if (!entry.committed) {
            values.pending.push_back(*found);
            continue;
        }

        LoggedWrite write = *found;
        const auto earlier = std::ranges::find(values.committed, write.path, &LoggedWrite::path);
        if (earlier != values.committed.end()) {
            write.owner = earlier->owner;
            values.committed.erase(earlier);
        }
        if (write.value) values.committed.push_back(std::move(write));
    }
    return values;
}

} // namespace zk::lesson
