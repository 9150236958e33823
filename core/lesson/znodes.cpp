#include "lesson/znodes.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::lesson {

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
