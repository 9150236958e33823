#include "lines/key_division.h"

#include "lines/key_order.h"
#include "lines/line_outline.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace zk::lines {
namespace {

// The pieces of one text that are compared. A piece is a line, or a whole block that cannot be divided.
struct ComparedPieces {
    std::vector<std::string_view> texts;
    std::vector<LineKey> keys;
    std::vector<std::size_t> starts; // The first line of each piece, followed by the number of lines.
};

class KeyDivision {
  public:
    KeyDivision(const PerSide<std::vector<std::string_view>>& lines,
                const PerSide<std::vector<LineKey>>& keys, syntax::Syntax syntax)
        : lines_(lines), keys_(keys), syntax_(syntax) {
        for (const WhichSide side : kBothSides)
            for (std::size_t index = 0; index < keys[side].size(); ++index) {
                heads_[side].try_emplace(keys[side][index].path, index);
                if (!isCommentKey(keys[side][index])) parents_[side].insert(keys[side][index].parent);
                lastPath_ = std::max(lastPath_, keys[side][index].path);
            }
    }

    std::vector<Change> changes() {
        const PerSide<ComparedPieces> pieces{piecesOf(WhichSide::Left), piecesOf(WhichSide::Right)};
        const auto &left = pieces.left.starts, &right = pieces.right.starts;

        std::vector<Change> divided;
        for (const Change& found :
             changesByKey({pieces.left.texts, pieces.right.texts}, {pieces.left.keys, pieces.right.keys})) {
            Change rest{left[found.aFrom], left[found.aTo], right[found.bFrom], right[found.bTo],
                        found.isCoarse};
            if (rest.bFrom == rest.bTo)
                for (const std::size_t start : keyStartsIn(WhichSide::Left, rest.aFrom, rest.aTo))
                    divided.push_back({std::exchange(rest.aFrom, start), start, rest.bFrom, rest.bTo});
            else if (rest.aFrom == rest.aTo)
                for (const std::size_t start : keyStartsIn(WhichSide::Right, rest.bFrom, rest.bTo))
                    divided.push_back({rest.aFrom, rest.aTo, std::exchange(rest.bFrom, start), start});
            divided.push_back(rest);
        }
        return divided;
    }

  private:
    std::string_view comparedText(WhichSide side, std::size_t first, std::size_t end) const {
        const std::string_view last = lines_[side][end - 1];
        std::string_view text(lines_[side][first].data(), last.data() + last.size());
        text.remove_suffix(syntax_ == syntax::Syntax::Json && text.ends_with(",\n") ? 2 : 1);
        return text;
    }

    // Returns the character that opens the nested lines of a key, and whether they are a YAML list.
    std::pair<char, bool> formOf(WhichSide side, std::size_t head) const {
        const auto keys = keys_[side].begin(), end = keys + std::ptrdiff_t(endOfBlock(keys_[side], head));
        const auto child = std::find_if_not(keys + std::ptrdiff_t(head) + 1, end, isCommentKey);
        const std::string_view text = trimmedLine(lines_[side][head]);
        if (child == end || text.empty()) return {};

        const bool opens = std::string_view("{[:|>,\\").find(text.back()) != std::string_view::npos;
        return {opens ? text.back() : '\0',
                trimmedLine(lines_[side][std::size_t(child - keys)]).starts_with("- ")};
    }

    // Returns true if a mixture of the lines that both sides have for this key could be invalid.
    bool isIndivisible(std::size_t path) const {
        if (!heads_.left.contains(path) || !heads_.right.contains(path)) return false;

        const std::size_t left = heads_.left.at(path), right = heads_.right.at(path);
        const bool leftNests = endOfBlock(keys_.left, left) > left + 1;
        const bool rightNests = endOfBlock(keys_.right, right) > right + 1;
        if (syntax_ == syntax::Syntax::Properties) return leftNests || rightNests;

        const bool headsDiffer =
            comparedText(WhichSide::Left, left, left + 1) != comparedText(WhichSide::Right, right, right + 1);
        return (headsDiffer || (leftNests && rightNests)) &&
               formOf(WhichSide::Left, left) != formOf(WhichSide::Right, right);
    }

    bool closesBlock(WhichSide side, std::size_t line) const {
        return !keys_[side][line].isNamed && bracketsOpenedBy(lines_[side][line], syntax_) < 0;
    }

    std::size_t fillerPathOf(std::size_t place, std::size_t subject) {
        return fillers_.try_emplace({place, subject}, lastPath_ + fillers_.size() + 1).first->second;
    }

    // Comments and empty lines are paired only between the same two shared keys, or else the comparison could
    // keep them in place and move a key instead. A closing bracket is identified by the line that it closes.
    ComparedPieces piecesOf(WhichSide side) {
        ComparedPieces pieces;
        std::size_t sharedKeys = 0;
        std::vector<std::size_t> open; // The path of the line of each open bracket.
        for (std::size_t first = 0, end = 0; first < lines_[side].size(); first = end) {
            LineKey key = keys_[side][first];
            end = !isCommentKey(key) && isIndivisible(key.path) ? endOfBlock(keys_[side], first) : first + 1;
            const std::string_view text = comparedText(side, first, end);

            if (isCommentKey(key))
                key.path = fillerPathOf(sharedKeys, trimmedLine(text).empty() ? 0 : key.path);
            else if (closesBlock(side, first) && !open.empty())
                key.path = fillerPathOf(std::string_view::npos, open.back());
            else if (heads_[otherSide(side)].contains(key.path))
                ++sharedKeys;

            const std::ptrdiff_t depth =
                std::ssize(open) + (isCommentKey(key) ? 0 : bracketsOpenedBy(text, syntax_));
            open.resize(std::size_t(std::max<std::ptrdiff_t>(depth, 0)), key.path);

            pieces.texts.push_back(text);
            pieces.keys.push_back(key);
            pieces.starts.push_back(first);
        }
        pieces.starts.push_back(lines_[side].size());
        return pieces;
    }

    // The keys of a first YAML document that the other side lacks are not separate, because no line opens it.
    bool isInOwnDocument(WhichSide side, const LineKey& key) const {
        return key.depth == 1 && parents_[side].contains(0) &&
               !parents_[otherSide(side)].contains(key.parent);
    }

    // Returns the lines at which the second and later keys start among lines that only one side has.
    std::vector<std::size_t> keyStartsIn(WhichSide side, std::size_t first, std::size_t end) const {
        std::vector<std::size_t> starts;
        const LineKey* head = nullptr;
        std::size_t afterPrevious = first;
        int open = 0;
        for (std::size_t line = first; line < end; ++line) {
            const LineKey& key = keys_[side][line];
            if (isCommentKey(key)) continue;

            if (head != nullptr && open == 0 && key.depth <= head->depth && !isInOwnDocument(side, *head)) {
                starts.push_back(afterPrevious);
                head = nullptr;
            }

            if (head == nullptr && !closesBlock(side, line)) head = &key;
            open += bracketsOpenedBy(lines_[side][line], syntax_);
            afterPrevious = line + 1;
        }
        return starts;
    }

    const PerSide<std::vector<std::string_view>>& lines_;
    const PerSide<std::vector<LineKey>>& keys_;
    const syntax::Syntax syntax_;
    PerSide<std::unordered_map<std::size_t, std::size_t>> heads_; // The first line with each path.
    PerSide<std::unordered_set<std::size_t>> parents_; // It includes 0 if a line separates two documents.
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> fillers_;
    std::size_t lastPath_ = 0;
};

} // namespace

std::vector<Change> oneChangePerKey(const PerSide<std::vector<std::string_view>>& lines,
                                    const PerSide<std::vector<LineKey>>& keys, syntax::Syntax syntax) {
    return KeyDivision(lines, keys, syntax).changes();
}

} // namespace zk::lines
