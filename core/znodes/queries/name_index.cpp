#include "queries/name_index.h"

#include "acts/glob.h"
#include "acts/names.h"
#include "acts/natural_order.h"
#include "base/join.h"
#include "base/parse.h"
#include "client/typed_input.h"
#include "tree/path.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <iterator>
#include <tuple>

namespace zk::queries {
namespace {

// Returns the last of the forms that acts::matchesName() tries.
std::string fullyDecoded(std::string_view name) {
    std::string decoded;
    acts::matchesName(name, [&decoded](std::string_view form) {
        decoded = form;
        return false;
    });
    return decoded;
}

// Returns the position that a name has, or would have, among sorted nodes.
auto positionOfName(auto& nodes, std::string_view name) {
    return std::ranges::partition_point(nodes, [name](const auto& node) { return node.name < name; });
}

std::vector<std::string_view> namesInPath(std::string_view path) {
    std::vector<std::string_view> names = splitAt(path, '/');
    std::erase(names, std::string_view());
    return names;
}

} // namespace

// Runs one query. A word cannot span two names, so each name is searched once, and not once per descendant.
class NameIndex::Ranking {
  public:
    Ranking(const NameIndex& index, std::string_view text) {
        for (const std::string& word : wordsOf(text))
            words_.push_back(index.fold_(word));
        if (words_.size() > kMaxWords) words_.clear();
        phrase_ = joinWith(words_, "");
        std::ranges::transform(words_, std::back_inserter(isGlob_), acts::hasWildcards);

        if (text.starts_with('/')) {
            const std::size_t slash = text.rfind('/');
            exact_ = index.nodeAt(client::withoutTrailingSlash(text));
            completedParent_ = index.nodeAt(text.substr(0, slash));
            prefix_ = text.substr(slash + 1);
        }

        visits_.push_back({&index.root_});
        if (exact_ == &index.root_) candidates_.push_back({.kind = Kind::Exact});
        for (std::size_t parent = 0; parent < visits_.size(); ++parent)
            for (const Node& child : visits_[parent].node->children)
                visit(child, parent);
    }

    Matches best(std::size_t limit) {
        const auto end = candidates_.begin() + std::ptrdiff_t(std::min(limit, candidates_.size()));
        std::partial_sort(
            candidates_.begin(), end, candidates_.end(),
            [this](const Candidate& one, const Candidate& other) { return precedes(one, other); });

        Matches matches{{}, candidates_.size(), visits_.size() - 1};
        for (auto candidate = candidates_.begin(); candidate != end; ++candidate) {
            const Node& node = *visits_[candidate->visit].node;
            matches.best.push_back({pathOf(candidate->visit),
                                    node.listedAt ? std::optional(node.children.size()) : std::nullopt,
                                    candidate->kind <= Kind::Completion});
        }
        return matches;
    }

  private:
    static constexpr std::size_t kMaxWords = 64;

    struct Visit {
        const Node* node;
        std::size_t parent = 0, depth = 0;
        std::uint64_t found = 0; // It has a bit for each word that occurs in the path.
    };
    // The better kinds are first. The phrase consists of all words, without spaces. The descendants of a
    // match are last, because Dubbo, for example, repeats a service's name in each of its providers.
    enum class Kind { Exact, Completion, NameIsPhrase, NameHasPhrase, Words, BelowMatch };
    struct Candidate {
        std::size_t visit = 0;
        Kind kind = Kind::Words;
        int wordsInName = 0;
    };

    bool hasWord(const Node& node, std::size_t word) const {
        return node.folded.find(words_[word]) != std::string::npos ||
               (isGlob_[word] && acts::matchesGlob(words_[word], node.folded, false));
    }

    void visit(const Node& node, std::size_t parent) {
        std::uint64_t inName = 0;
        for (std::size_t word = 0; word < words_.size(); ++word)
            if (hasWord(node, word)) inName |= std::uint64_t{1} << word;

        const Visit above = visits_[parent];
        const std::size_t index = visits_.size();
        visits_.push_back({&node, parent, above.depth + 1, above.found | inName});

        if (&node == exact_) {
            candidates_.push_back({index, Kind::Exact});
        } else if (above.node == completedParent_ && node.name.starts_with(prefix_)) {
            candidates_.push_back({index, Kind::Completion});
        } else if (hasAllWords(above.found | inName)) {
            candidates_.push_back({index, kindOfMatch(node, above), std::popcount(inName)});
        }
    }

    bool hasAllWords(std::uint64_t found) const {
        return !words_.empty() && std::size_t(std::popcount(found)) == words_.size();
    }

    Kind kindOfMatch(const Node& node, const Visit& parent) const {
        if (node.folded == phrase_) return Kind::NameIsPhrase;
        if (hasAllWords(parent.found)) return Kind::BelowMatch;
        return node.folded.find(phrase_) != std::string::npos ? Kind::NameHasPhrase : Kind::Words;
    }

    bool precedes(const Candidate& one, const Candidate& other) const {
        const auto rank = [this](const Candidate& candidate) {
            return std::tuple(candidate.kind, -candidate.wordsInName, visits_[candidate.visit].depth);
        };
        if (rank(one) != rank(other)) return rank(one) < rank(other);

        const std::string &name = visits_[one.visit].node->name, &otherName = visits_[other.visit].node->name;
        return name == otherName ? one.visit < other.visit : acts::naturallyBefore(name, otherName);
    }

    std::string pathOf(std::size_t visit) const {
        std::string path;
        for (; visit != 0; visit = visits_[visit].parent)
            path.insert(0, '/' + visits_[visit].node->name);
        return path.empty() ? "/" : path;
    }

    std::vector<std::string> words_;
    std::vector<bool> isGlob_; // It has one element for each word.
    std::string phrase_, prefix_;
    const Node *exact_ = nullptr, *completedParent_ = nullptr;
    std::vector<Visit> visits_; // They are ordered level by level.
    std::vector<Candidate> candidates_;
};

std::vector<std::string> NameIndex::wordsOf(std::string_view text) {
    std::string decoded = fullyDecoded(text);
    constexpr std::string_view kFullWidthSpace = "\xE3\x80\x80";
    for (std::size_t at = 0; (at = decoded.find(kFullWidthSpace, at)) != std::string::npos;)
        decoded.replace(at, kFullWidthSpace.size(), " ");
    std::ranges::replace(decoded, ' ', '/');
    const std::vector<std::string_view> words = namesInPath(decoded);
    return {words.begin(), words.end()};
}

NameIndex::Matches NameIndex::find(std::string_view text, std::size_t limit) const {
    return Ranking(*this, text).best(limit);
}

NameIndex::Node NameIndex::makeNode(std::string name) const {
    std::string folded = fold_(fullyDecoded(name));
    return {std::move(name), std::move(folded)};
}

const NameIndex::Node* NameIndex::nodeAt(std::string_view path) const {
    const Node* node = &root_;
    for (const std::string_view name : namesInPath(path)) {
        const auto child = positionOfName(node->children, name);
        if (child == node->children.end() || child->name != name) return nullptr;
        node = &*child;
    }
    return node;
}

// Records that a znode and its ancestors existed at `zxid`. Returns null if a newer listing lacks one of
// them.
NameIndex::Node* NameIndex::reach(std::string_view path, Zxid zxid) {
    Node* node = &root_;
    for (const std::string_view name : namesInPath(path)) {
        auto child = positionOfName(node->children, name);
        if (child == node->children.end() || child->name != name) {
            if (node->listedAt >= zxid) return nullptr;
            child = node->children.insert(child, makeNode(std::string(name)));
        }
        node = &*child;
        node->seenAt = std::max(node->seenAt, zxid);
    }
    return node;
}

void NameIndex::update(NameListing listing) {
    if (listing.kind == NameListing::Kind::Missing) return remove(listing.path, listing.zxid);

    Node* const node = reach(listing.path, listing.zxid);
    if (node == nullptr || node->listedAt > listing.zxid) return;
    if (listing.kind == NameListing::Kind::Complete) node->listedAt = listing.zxid;
    merge(*node, std::move(listing));
}

void NameIndex::merge(Node& parent, NameListing listing) const {
    std::ranges::sort(listing.names);
    std::vector<Node> merged;
    merged.reserve(listing.names.size());

    auto old = parent.children.begin();
    const auto passUnlisted = [&] {
        const bool mayExist = listing.kind == NameListing::Kind::Partial || old->seenAt > listing.zxid;
        if (mayExist) merged.push_back(std::move(*old));
        ++old;
    };

    for (std::string& name : listing.names) {
        while (old != parent.children.end() && old->name < name)
            passUnlisted();

        const bool isKnown = old != parent.children.end() && old->name == name;
        merged.push_back(isKnown ? std::move(*old++) : makeNode(std::move(name)));
        merged.back().seenAt = std::max(merged.back().seenAt, listing.zxid);
    }
    while (old != parent.children.end())
        passUnlisted();
    parent.children = std::move(merged);
}

void NameIndex::remove(std::string_view path, Zxid zxid) {
    const Node* const node = nodeAt(path);
    if (node == nullptr || node == &root_ || node->seenAt > zxid) return;

    std::vector<Node>& siblings = reach(tree::parentOf(path), node->seenAt)->children;
    siblings.erase(positionOfName(siblings, tree::nameOf(path)));
}

} // namespace zk::queries
