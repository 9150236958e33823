#include "lines/line_excerpt.h"

#include <algorithm>
#include <functional>
#include <optional>

namespace zk::lines {
namespace {

constexpr std::size_t kExcerptContext = 48; // The bytes that remain at each end of a gap.
constexpr std::size_t kShortestGap = 64;    // A shorter gap would save no room.
constexpr std::size_t kAnchorBytes = 128;   // So many equal bytes end a change.
constexpr std::size_t kShownOfChange = 1024;
constexpr std::size_t kExcerptBytes = 2048; // No further change is added to an excerpt of this size.

struct ChangeLengths {
    std::size_t a, b;
};

std::size_t commonPrefixLength(std::string_view a, std::string_view b) {
    return static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

std::size_t commonSuffixLength(std::string_view a, std::string_view b) {
    return static_cast<std::size_t>(std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first -
                                    a.rbegin());
}

// Returns the last offset, up to `offset`, at which `other` has the anchor that `text` has at `offset`.
std::optional<std::size_t> findAnchor(std::string_view text, std::size_t offset, std::string_view other) {
    if (offset + kAnchorBytes > text.size()) return {};

    const std::string_view anchor = text.substr(offset, kAnchorBytes);
    const std::string_view searched = other.substr(0, offset + kAnchorBytes);
    const std::boyer_moore_horspool_searcher search(anchor.rbegin(), anchor.rend());
    const auto [first, last] = search(searched.rbegin(), searched.rend());
    if (first == last) return {};
    return static_cast<std::size_t>(searched.rend() - last);
}

// Returns the lengths of the change with which both texts begin. The search doubles its distance, so the
// result can include further changes.
ChangeLengths lengthsOfFirstChange(std::string_view a, std::string_view b) {
    const auto endingBefore = [&](std::size_t inA, std::size_t inB) {
        const std::size_t equal = commonSuffixLength(a.substr(0, inA), b.substr(0, inB));
        return ChangeLengths{inA - equal, inB - equal};
    };

    for (std::size_t offset = kAnchorBytes; offset < std::max(a.size(), b.size()); offset *= 2) {
        const auto inB = findAnchor(a, offset, b), inA = findAnchor(b, offset, a);
        // If the text repeats itself, both are found, and the smaller shift is the more likely one.
        if (inB && inB >= inA) return endingBefore(offset, *inB);
        if (inA) return endingBefore(*inA, offset);
    }
    return {a.size(), b.size()};
}

std::size_t startOfCharacterAt(std::string_view text, std::size_t offset) {
    constexpr std::size_t kMaxContinuationBytes = 3;
    const std::size_t lowest = offset - std::min(offset, kMaxContinuationBytes);
    while (offset > lowest && offset < text.size() && (text[offset] & 0xC0) == 0x80)
        --offset;
    return offset;
}

// Scans both lines from left to right, and collects the gaps.
class GapSearch {
  public:
    GapSearch(std::string_view a, std::string_view b) : a_(a), b_(b) {}

    std::vector<Gap> run() && {
        if (a_ == b_) {
            pass({a_.size(), b_.size()}, kShownOfChange);
            return std::move(gaps_);
        }

        const std::size_t head = commonPrefixLength(a_, b_);
        const std::size_t tail = commonSuffixLength(a_.substr(head), b_.substr(head));
        const auto restOfA = [&] { return a_.substr(inA_, a_.size() - tail - inA_); };
        const auto restOfB = [&] { return b_.substr(inB_, b_.size() - tail - inB_); };

        pass({head, head}, kExcerptContext);
        while (restOfA().size() + restOfB().size() > 0 && shown_ < kExcerptBytes) {
            pass(lengthsOfFirstChange(restOfA(), restOfB()), kShownOfChange);
            const std::size_t equal = commonPrefixLength(restOfA(), restOfB());
            pass({equal, equal}, kExcerptContext);
        }
        pass({restOfA().size(), restOfB().size()}, kExcerptContext);
        pass({tail, tail}, kExcerptContext);
        return std::move(gaps_);
    }

  private:
    // Moves past the next bytes of both lines. Only the first `shown` of them and their end remain.
    void pass(ChangeLengths lengths, std::size_t shown) {
        const std::size_t longest = std::max(lengths.a, lengths.b);
        const bool hasGap = longest >= shown + kShortestGap + kExcerptContext;
        if (hasGap) {
            const auto rangeIn = [shown](std::string_view line, std::size_t start, std::size_t length) {
                const std::size_t from = std::min(shown, length);
                const std::size_t to = length - std::min(length - from, kExcerptContext);
                return std::pair(startOfCharacterAt(line, start + from),
                                 startOfCharacterAt(line, start + to));
            };
            const auto [aFrom, aTo] = rangeIn(a_, inA_, lengths.a);
            const auto [bFrom, bTo] = rangeIn(b_, inB_, lengths.b);
            const bool differs = a_.substr(aFrom, aTo - aFrom) != b_.substr(bFrom, bTo - bFrom);
            gaps_.push_back({aFrom, aTo, bFrom, bTo, differs});
        }

        shown_ += hasGap ? shown + kExcerptContext : longest;
        inA_ += lengths.a;
        inB_ += lengths.b;
    }

    const std::string_view a_, b_;
    std::size_t inA_ = 0, inB_ = 0, shown_ = 0;
    std::vector<Gap> gaps_;
};

} // namespace

std::vector<Gap> gapsOfExcerpt(std::string_view a, std::string_view b) {
    return GapSearch(a, b).run();
}

} // namespace zk::lines
