#include "lesson/znodes.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::lesson {

ZnodeChange changeBetween(const Znodes& before, const Znodes& after, Instant at) {
    ZnodeChange change{at, {}, {}};
    auto old = before.begin();
    for (const Znode& znode : after) {
        for (; old != before.end() && tree::inTreeOrder(old->path, znode.path); ++old)
            change.removed.push_back(old->path);
        const bool existed = old != before.end() && old->path == znode.path;
        if (!existed || *old != znode) change.written.push_back(znode);
        if (existed) ++old;
    }
    for (; old != before.end(); ++old)
        change.removed.push_back(old->path);
    return change;
}

void addWatcher(Znodes& znodes, const std::string& path, const std::string& client) {
    auto place = std::ranges::lower_bound(znodes, path, tree::inTreeOrder, &Znode::path);
    if (place == znodes.end() || place->path != path) {
        const bool alwaysExists = path == "/" || tree::isReserved(path);
        place = znodes.insert(place, {path, "", alwaysExists, false, "", {}});
    }
    place->watchers.insert(client);
}

} // namespace zk::lesson
