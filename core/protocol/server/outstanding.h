// Outstanding: the tree as it will be once every transaction that has been prepared is applied. The next
// request is judged by it, so that many transactions can be on their way at once.
//
// It lies over the tree and holds only the znodes that differ. Always true: a znode's entry names the last
// transaction that changed it and goes when that one has been applied. Rules: outstandingChanges in Apache's
// PrepRequestProcessor.
#pragma once

#include "tree/data_tree.h"

#include <boost/unordered/unordered_flat_set.hpp>

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace zk::server {

// One znode of that future tree.
struct Future {
    Zxid zxid; // of the transaction that made it so
    bool exists = true;
    tree::StatPersisted stat;
    std::int64_t children = 0, dataSize = 0;
    std::shared_ptr<const std::vector<jute::Acl>> acl; // null: the tree's
    std::optional<std::uint32_t> content;              // tree::contentSum; null: the tree's
    std::uint32_t digest = 0;                          // of an entry: what it adds to the tree's digest
};

class Outstanding {
  public:
    Outstanding(const tree::DataTree& tree, bool withDigest)
        : tree_(tree), withDigest_(withDigest), digest_(tree.digest()) {}

    // Null where there will be no such znode.
    std::optional<Future> find(const tree::PathKey& key) const;
    // Valid until the next change here or in the tree. Precondition: `znode` was found at `key`.
    const std::vector<jute::Acl>& acl(const tree::PathKey& key, const Future& znode) const;
    void put(const tree::PathKey& key, Future znode);
    // Gives a znode that is to be put this data.
    void setData(const tree::PathKey& key, Future& znode, std::optional<std::string_view> data) const;
    // The paths of the ephemerals that this session will own.
    std::set<std::string> ephemerals(SessionId session) const;

    // A multi: what is put between begin() and keep() is taken back by rollBack().
    void begin();
    void keep();
    void rollBack();

    // The tree has applied everything up to this transaction.
    void applied(Zxid zxid);

    // As it is now.
    const tree::DataTree& tree() const { return tree_; }
    // Of the future tree.
    std::uint64_t digest() const { return digest_; }
    std::size_t size() const { return changes_.size(); }
    // Returns the number of changes that have not been applied yet. A znode may have several.
    std::int64_t queuedChanges() const { return static_cast<std::int64_t>(order_.size()); }

  private:
    struct Entry {
        std::string path; // as on disk
        std::uint32_t hash = 0;
        Future znode;
    };
    struct Hash {
        using is_transparent = void;
        std::size_t operator()(const tree::PathKey& key) const { return key.hash; }
        std::size_t operator()(const Entry* entry) const { return entry->hash; }
    };
    struct Equal {
        using is_transparent = void;
        bool operator()(const tree::PathKey& key, const Entry* entry) const {
            return key.hash == entry->hash && key.path == entry->path;
        }
        bool operator()(const Entry* entry, const tree::PathKey& key) const { return (*this)(key, entry); }
        bool operator()(const Entry* one, const Entry* other) const { return one == other; }
    };
    struct Change {
        Zxid zxid;
        Entry* entry;
    };
    struct Before {
        Entry* entry;
        std::optional<Future> znode;
    };
    static constexpr std::size_t kKeptPath =
        256; // bytes; a spare entry gives the memory of a longer one back

    Entry& add(const tree::PathKey& key);
    void erase(Entry& entry);
    void weigh(const tree::PathKey& key, Future& znode, bool isNew);
    void indexEphemeral(const std::string& path, const Future& znode);
    void unindexEphemeral(const std::string& path, const Future& znode);

    const tree::DataTree& tree_;
    bool withDigest_;
    std::uint64_t digest_;
    std::deque<Entry> entries_; // they stay where they are; as many as were ever needed at once
    std::vector<Entry*> spare_; // those of them that are not in changes_
    boost::unordered_flat_set<Entry*, Hash, Equal> changes_;
    std::unordered_map<SessionId, std::set<std::string>> newEphemerals_; // those in changes_
    std::deque<Change> order_;
    bool inMulti_ = false;
    std::vector<Before> undo_;
    std::uint64_t digestBefore_ = 0;
    std::size_t orderBefore_ = 0;
};

} // namespace zk::server
