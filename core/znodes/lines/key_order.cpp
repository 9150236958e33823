#include "lines/key_order.h"

#include "lines/line_outline.h"

#include <algorithm>
#include <numeric>
#include <unordered_map>
#include <utility>

namespace zk::lines {
namespace {

class KeyOrdering {
  public:
    KeyOrdering(const PerSide<std::vector<std::string_view>>& lines,
                const PerSide<std::vector<LineKey>>& keys, syntax::Syntax syntax)
        : lines_(lines.right), keys_(keys.right), syntax_(syntax) {
        for (std::size_t index = 0; index < keys.left.size(); ++index)
            leftLines_.try_emplace(keys.left[index].path, index);
    }

    // The comments at the top belong to the whole text.
    std::vector<std::size_t> order() && {
        const auto first =
            static_cast<std::size_t>(std::ranges::find_if_not(keys_, isCommentKey) - keys_.begin());
        appendLines(0, first);
        appendOrdered(first, keys_.size(), 0);
        return std::move(order_);
    }

  private:
    // A key with its comments, which start at `first`, and its nested lines. The rank is its line on the
    // left.
    struct Sibling {
        std::size_t first, head, end, rank;
    };

    void appendLines(std::size_t first, std::size_t end) {
        for (; first < end; ++first)
            order_.push_back(first);
    }

    std::size_t endOfSibling(std::size_t head, std::size_t limit) const {
        std::size_t end = head;
        int open = 0;
        for (const std::size_t nestedEnd = endOfBlock(keys_, head); end < nestedEnd || open > 0; ++end) {
            if (end == limit) break;
            if (!isCommentKey(keys_[end])) open += bracketsOpenedBy(lines_[end], syntax_);
        }
        return end;
    }

    std::vector<Sibling> siblingsIn(std::size_t first, std::size_t end) const {
        std::vector<Sibling> siblings;
        std::size_t rank = 0;
        for (std::size_t head = first; head < end; ++head) {
            if (isCommentKey(keys_[head])) continue;

            if (const auto left = leftLines_.find(keys_[head].path); left != leftLines_.end())
                rank = left->second + 1;
            siblings.push_back({first, head, endOfSibling(head, end), rank});
            first = siblings.back().end;
            head = first - 1;
        }
        return siblings;
    }

    void appendOrdered(std::size_t first, std::size_t end, int depth) {
        if (depth > syntax::kDeepest) return appendLines(first, end);

        std::vector<Sibling> siblings = siblingsIn(first, end);
        const std::size_t rest = siblings.empty() ? first : siblings.back().end;

        // No line opens the first YAML document, so its keys must stay before the other documents.
        std::ranges::stable_sort(siblings, {}, [this](const Sibling& each) {
            return std::pair(keys_[each.head].depth == 0, each.rank);
        });
        for (const Sibling& each : siblings) {
            const std::size_t nestedEnd = std::min(endOfBlock(keys_, each.head), each.end);
            appendLines(each.first, each.head + 1);
            appendOrdered(each.head + 1, nestedEnd, depth + 1);
            appendLines(nestedEnd, each.end);
        }
        appendLines(rest, end);
    }

    const std::vector<std::string_view>& lines_;
    const std::vector<LineKey>& keys_;
    const syntax::Syntax syntax_;
    std::unordered_map<std::size_t, std::size_t> leftLines_; // The key is a path.
    std::vector<std::size_t> order_;
};

bool keepsEveryLineInItsBlock(const std::vector<std::string_view>& lines,
                              const std::vector<std::size_t>& order, syntax::Syntax syntax) {
    std::vector<std::string_view> ordered;
    ordered.reserve(order.size());
    for (const std::size_t index : order)
        ordered.push_back(lines[index]);

    const std::vector<LinePlace> before = lineOutlineOf(lines, syntax),
                                 after = lineOutlineOf(ordered, syntax);
    for (std::size_t index = 0; index < order.size(); ++index) {
        const LinePlace &previous = before[order[index]], &now = after[index];
        const std::size_t parent = now.parent < order.size() ? order[now.parent] : now.parent;
        if (previous.isComment != now.isComment || (!now.isComment && previous.parent != parent))
            return false;
    }
    return true;
}

} // namespace

std::size_t endOfBlock(const std::vector<LineKey>& keys, std::size_t head) {
    std::size_t end = head + 1;
    while (end < keys.size() && keys[end].depth > keys[head].depth)
        ++end;
    return end;
}

bool isCommentKey(const LineKey& key) {
    return key.parent == 0 && !key.isNamed;
}

int bracketsOpenedBy(std::string_view line, syntax::Syntax syntax) {
    if (syntax != syntax::Syntax::Plain) return 0;

    const auto count = [line](char bracket) { return static_cast<int>(std::ranges::count(line, bracket)); };
    return count('{') + count('[') - count('}') - count(']');
}

std::vector<std::size_t> orderLikeLeft(const PerSide<std::vector<std::string_view>>& lines,
                                       const PerSide<std::vector<LineKey>>& keys, syntax::Syntax syntax) {
    std::vector<std::size_t> order = KeyOrdering(lines, keys, syntax).order();
    if (!std::ranges::is_sorted(order) && !keepsEveryLineInItsBlock(lines.right, order, syntax))
        std::iota(order.begin(), order.end(), 0);
    return order;
}

} // namespace zk::lines
