#include "server/outstanding.h"

#include "base/assert.h"

namespace zk::server {

std::optional<Future> Outstanding::find(const tree::PathKey& key) const {
    if (const auto change = changes_.find(key); change != changes_.end()) {
        if (!(*change)->znode.exists) return std::nullopt;
        return (*change)->znode;
    }
    const tree::Znode* const znode = tree_.find(key);
    if (znode == nullptr) return std::nullopt;
    Future future;
    future.stat = znode->persisted();
    future.children = static_cast<std::int64_t>(znode->childCount());
    future.dataSize = static_cast<std::int64_t>(znode->data().value_or(std::string_view()).size());
    return future;
}

const std::vector<jute::Acl>& Outstanding::acl(const tree::PathKey& key, const Future& znode) const {
    if (znode.acl) return *znode.acl;
    const tree::Znode* const inTree = tree_.find(key);
    ZK_ASSERT(inTree != nullptr);
    return tree_.acl(*inTree);
}

// Precondition: there is none of this path.
Outstanding::Entry& Outstanding::add(const tree::PathKey& key) {
    if (spare_.empty()) spare_.push_back(&entries_.emplace_back());
    Entry& entry = *spare_.back();
    spare_.pop_back();
    entry.path = key.path;
    entry.hash = key.hash;
    changes_.insert(&entry);
    return entry;
}

void Outstanding::erase(Entry& entry) {
    changes_.erase(&entry);
    entry.znode.acl.reset();
    if (entry.path.capacity() > kKeptPath) entry.path = std::string();
    spare_.push_back(&entry);
}

// What the znode adds to the digest from now on, instead of what it has added so far.
void Outstanding::weigh(const tree::PathKey& key, Future& znode, bool isNew) {
    const bool created = znode.exists && znode.stat.czxid == znode.zxid; // by this very transaction
    const bool ofTree = isNew ? !created : znode.exists && !znode.content;
    const tree::Znode* const inTree = ofTree ? tree_.find(key) : nullptr;
    if (inTree != nullptr) {
        const std::uint32_t known = inTree->knownDigest();
        const bool needsContent = (isNew && known == 0) || (znode.exists && !znode.content);
        const std::uint32_t content = needsContent ? tree::contentSum(key.path, inTree->data()) : 0;
        if (isNew) digest_ -= known != 0 ? known : tree::znodeDigest(key.path, content, inTree->persisted());
        if (znode.exists && !znode.content) znode.content = content;
    }
    znode.digest = znode.exists ? tree::znodeDigest(key.path, znode.content.value_or(0), znode.stat) : 0;
    digest_ += znode.digest;
}

void Outstanding::indexEphemeral(const std::string& path, const Future& znode) {
    if (znode.exists && znode.stat.ephemeralOwner != 0)
        newEphemerals_[znode.stat.ephemeralOwner].insert(path);
}

void Outstanding::unindexEphemeral(const std::string& path, const Future& znode) {
    const auto owned = newEphemerals_.find(znode.stat.ephemeralOwner);
    if (owned == newEphemerals_.end()) return;
    owned->second.erase(path);
    if (owned->second.empty()) newEphemerals_.erase(owned);
}

void Outstanding::setData(const tree::PathKey& key, Future& znode,
                          std::optional<std::string_view> data) const {
    znode.dataSize = data ? static_cast<std::int64_t>(data->size()) : 0;
    if (withDigest_) znode.content = tree::contentSum(key.path, data);
}

void Outstanding::put(const tree::PathKey& key, Future znode) {
    const auto place = changes_.find(key);
    const bool isNew = place == changes_.end();
    Entry& entry = isNew ? add(key) : **place;
    const bool again = !isNew && entry.znode.zxid == znode.zxid; // by the same transaction
    if (withDigest_) {
        if (!isNew) digest_ -= entry.znode.digest;
        weigh(key, znode, isNew);
    }
    if (!isNew) unindexEphemeral(entry.path, entry.znode);
    if (inMulti_) undo_.push_back({&entry, isNew ? std::optional<Future>() : std::move(entry.znode)});
    indexEphemeral(entry.path, znode);
    if (!again) order_.push_back({znode.zxid, &entry});
    entry.znode = std::move(znode);
}

std::set<std::string> Outstanding::ephemerals(SessionId session) const {
    std::set<std::string> owned;
    for (const std::string& path : tree_.ephemerals(session))
        if (const auto znode = find(tree::PathKey(path)); znode && znode->stat.ephemeralOwner == session)
            owned.insert(path);
    if (const auto created = newEphemerals_.find(session); created != newEphemerals_.end())
        owned.insert(created->second.begin(), created->second.end());
    return owned;
}

void Outstanding::begin() {
    inMulti_ = true;
    digestBefore_ = digest_;
    orderBefore_ = order_.size();
}

void Outstanding::keep() {
    inMulti_ = false;
    undo_.clear();
}

void Outstanding::rollBack() {
    for (auto before = undo_.rbegin(); before != undo_.rend(); ++before) {
        Entry& entry = *before->entry;
        unindexEphemeral(entry.path, entry.znode);
        if (!before->znode) {
            erase(entry);
            continue;
        }
        indexEphemeral(entry.path, *before->znode);
        entry.znode = std::move(*before->znode);
    }
    keep();
    order_.resize(orderBefore_);
    digest_ = digestBefore_;
}

// The entry of a change that is not the last of its znode goes with that last one.
void Outstanding::applied(Zxid zxid) {
    for (; !order_.empty() && order_.front().zxid <= zxid; order_.pop_front()) {
        Entry& entry = *order_.front().entry;
        if (entry.znode.zxid > order_.front().zxid) continue;
        unindexEphemeral(entry.path, entry.znode);
        erase(entry);
    }
}

} // namespace zk::server
