// NameIndex keeps the names of a tree in memory, and finds znodes by the words in their paths.
//
// Listings may arrive in any order. Each has the zxid at which it was true, and an older listing never
// overrides a newer one. The class does no I/O. Use each object on one thread at a time.
#pragma once

#include "base/characters.h"
#include "base/ids.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace zk::queries {

// The children of one znode, as they were at `zxid`.
struct NameListing {
    enum class Kind {
        Complete,
        Partial, // The znode may have further children, because of a limit or an ACL.
        Missing, // The znode does not exist.
    };
    std::string path;
    std::vector<std::string> names;
    Zxid zxid;
    Kind kind = Kind::Complete;
};

class NameIndex {
  public:
    // A function that removes the differences of case from UTF-8 text.
    using Fold = std::function<std::string(std::string_view text)>;
    explicit NameIndex(Fold fold = lowered) : fold_(std::move(fold)) {}

    // Records a listing. The children that remain keep their descendants.
    void update(NameListing listing);

    struct Match {
        std::string path;
        std::optional<std::size_t> children; // It is empty if the children have not been listed.
        bool isCompletion = false; // True if the text is its path, or a prefix that ends in its name.
        bool operator==(const Match&) const = default;
    };
    struct Matches {
        std::vector<Match> best; // The best match is first.
        std::size_t count = 0;   // The number of all matches.
        std::size_t names = 0;   // The number of names that were searched.
    };
    // Finds the znodes whose decoded paths contain every word of `text`, in any order and case, and returns
    // the best `limit` of them. Completions are first, followed by the znodes with the most words in their
    // own names. A text with more than 64 words matches only its completions.
    Matches find(std::string_view text, std::size_t limit) const;

    // Returns the decoded words of a text. Spaces and slashes separate them.
    static std::vector<std::string> wordsOf(std::string_view text);

  private:
    struct Node {
        std::string name, folded;
        std::vector<Node> children = {};   // They are sorted by name.
        Zxid seenAt = {};                  // The latest zxid at which the znode is known to have existed.
        std::optional<Zxid> listedAt = {}; // The zxid of the latest complete listing.
    };
    class Ranking;

    Node makeNode(std::string name) const;
    Node* reach(std::string_view path, Zxid zxid);
    const Node* nodeAt(std::string_view path) const;
    void merge(Node& parent, NameListing listing) const;
    void remove(std::string_view path, Zxid zxid);

    Fold fold_;
    Node root_;
};

} // namespace zk::queries
