// Reader is a summary's only access to the tree. It has no client, so a summary cannot write. It returns
// what has been read so far, and records the remaining reads for summarise(), which sends them to the
// server and then runs the summary again. It also enforces the limits. Use it on one thread.
#pragma once

#include "client/client.h"

#include <boost/json/object.hpp>

#include <deque>
#include <map>
#include <set>
#include <span>

namespace zk::summary {

// The limits of one summary.
inline constexpr std::size_t kMaxZnodes = 20'000;               // Each znode takes at most three requests.
inline constexpr std::size_t kMaxBytes = std::size_t{8} << 20;  // Limits the total size of the values.
inline constexpr std::size_t kMaxChildren = 100'000;            // A znode with more children is never listed.
inline constexpr std::size_t kMaxRows = 500;                    // Limits the rows of one table.
inline constexpr std::size_t kMaxUnpackedBytes = kMaxBytes * 2; // Limits a decompressed value.

// Access is the result of a read. Denied and all later enumerators make a summary incomplete.
enum class Access { Pending, Ok, Missing, Denied, TooManyChildren, OverBudget, Invalid };

// A Read points to data that its Reader owns, so the Reader must outlive it.
template <class T>
struct Read {
    Access access = Access::Pending;
    const T* item = nullptr; // Null unless the read has succeeded.

    explicit operator bool() const { return item != nullptr; }
    const T& operator*() const { return *item; }
    const T* operator->() const { return item; }
    // Returns true if the znode does not exist. It may have been deleted after its parent was listed.
    bool missing() const { return access == Access::Missing; }
    // Returns true if the read has succeeded or the znode does not exist.
    bool known() const { return item != nullptr || missing(); }
};

using Names = std::vector<std::string>;

class Reader {
  public:
    Read<jute::Stat> stat(const std::string& path);
    Read<std::string> value(const std::string& path);
    // Returns the value as a JSON object. It may be compressed.
    Read<boost::json::object> json(const std::string& path);
    // Returns the names of the children in natural order.
    Read<Names> children(const std::string& path);
    // Returns true if the znode can be listed and has all these children.
    bool hasChildren(const std::string& path, std::initializer_list<std::string_view> names);

    // Returns the first kMaxRows items, and records a gap if there are more.
    template <class Item>
    std::span<const Item> limited(const std::vector<Item>& items) {
        if (items.size() <= kMaxRows) return items;
        longestTable_ = std::max(longestTable_, items.size());
        return {items.data(), kMaxRows};
    }
    // Returns the first kMaxRows names, or none if the znode could not be listed.
    std::span<const std::string> limited(const Read<Names>& names) {
        return names ? limited(*names) : std::span<const std::string>();
    }
    // Records that the znode's name or value does not have the expected format.
    void reportInvalid(const std::string& path) { gaps_[Access::Invalid].insert(path); }

  private:
    friend class Fetcher;

    template <class T>
    struct Part {
        bool wanted = false;
        Access access = Access::Pending;
        T item = {};
    };
    struct Znode {
        Part<jute::Stat> stat;
        Part<std::string> value;
        Part<Names> children;
        Part<boost::json::object> json;
        bool queued = false;
    };
    using Entry = std::pair<const std::string, Znode>;

    template <class T>
    Read<T> read(const std::string& path, Part<T> Znode::* member);
    // Describes the gaps that were recorded since the last call, and forgets them.
    std::vector<Sentence> takeGaps();

    std::map<std::string, Znode> znodes_;
    std::deque<Entry*> queue_; // The znodes that have a pending read.
    std::map<Access, std::set<std::string>> gaps_;
    std::size_t longestTable_ = 0;
};

} // namespace zk::summary
