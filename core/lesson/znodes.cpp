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

void applyChange(Znodes& znodes, const ZnodeChange& change) {
    const auto placeOf = [&](const std::string& path) {
        return std::ranges::lower_bound(znodes, path, tree::inTreeOrder, &Znode::path);
    };
    for (const std::string& path : change.removed)
        if (const auto place = placeOf(path); place != znodes.end() && place->path == path)
            znodes.erase(place);
    for (const Znode& znode : change.written) {
        const auto place = placeOf(znode.path);
        if (place != znodes.end() && place->path == znode.path)
            *place = znode;
        else
            znodes.insert(place, znode);
    }
}

void Holdings::name(SessionId session, const std::string& client) {
    names_[session] = client;
}

std::shared_ptr<const void> Holdings::leave(const std::string& client, const std::string& path) {
    auto left = std::make_shared<const Left>(Left{client, path});
    watches_.push_back(left);
    return left;
}

Znodes Holdings::on(const std::vector<ensemble::Timeline::Znode>& tree) const {
    Znodes all;
    for (const auto& [path, value, owner] : tree) {
        const bool named = owner != 0 && names_.contains(owner);
        all.push_back({path, value, true, owner != 0, named ? names_.at(owner) : "", {}});
    }
    for (const auto& watch : watches_) {
        const auto left = watch.lock();
        if (left == nullptr) continue;
        auto znode = std::ranges::find(all, left->path, &Znode::path);
        if (znode == all.end()) {
            const bool always = left->path == "/" || tree::isReserved(left->path);
            znode = all.insert(znode, {left->path, "", always, false, "", {}});
        }
        znode->watchers.insert(left->client);
    }
    std::ranges::sort(all, tree::inTreeOrder, &Znode::path);
    return all;
}

} // namespace zk::lesson
