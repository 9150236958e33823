#include "lines/common_subsequence.h"

#include <algorithm>
#include <cstdint>

namespace zk::lines {
namespace {

// Hirschberg's algorithm, with the bit-parallel lengths of Crochemore, Iliopoulos, Pinzon and Reid.
class SubsequenceSearch {
  public:
    using Symbols = std::span<const std::size_t>;

    SubsequenceSearch(Symbols a, Symbols b, std::size_t symbols) : a_(a), b_(b), positions_(symbols) {}

    std::vector<std::pair<std::size_t, std::size_t>> run() && {
        search(a_, b_);
        return std::move(pairs_);
    }

  private:
    // Halves `b`, and divides `a` at the point that gives both halves the most common elements.
    void search(Symbols a, Symbols b) {
        if (a.empty() || b.empty()) return;
        if (b.size() == 1) {
            if (const auto found = std::ranges::find(a, b.front()); found != a.end())
                pairs_.emplace_back(&*found - a_.data(), b.data() - b_.data());
            return;
        }

        const Symbols head = b.first(b.size() / 2), tail = b.subspan(b.size() / 2);
        const std::vector<std::size_t> before = lengths(a, head);
        const std::vector<std::size_t> after = lengths(reversed(a), reversed(tail));
        std::size_t best = 0;
        for (std::size_t cut = 1; cut <= a.size(); ++cut)
            if (before[cut] + after[a.size() - cut] > before[best] + after[a.size() - best]) best = cut;

        search(a.first(best), head);
        search(a.subspan(best), tail);
    }

    static std::vector<std::size_t> reversed(Symbols symbols) { return {symbols.rbegin(), symbols.rend()}; }

    // Returns the length of the longest common subsequence of `b` and each prefix of `a`, from the empty one.
    std::vector<std::size_t> lengths(Symbols a, Symbols b) {
        constexpr std::size_t kBits = 64;
        std::vector<std::size_t> found{0};
        std::vector<std::uint8_t> carries(b.size());
        for (std::size_t first = 0; first < a.size(); first += kBits) {
            const Symbols block = a.subspan(first, std::min(kBits, a.size() - first));
            for (std::size_t bit = 0; bit < block.size(); ++bit)
                positions_[block[bit]] |= std::uint64_t{1} << bit;

            // A bit of `row` is 0 if the length grows at that element of the block.
            std::uint64_t row = ~std::uint64_t{0};
            for (std::size_t index = 0; index < b.size(); ++index) {
                const std::uint64_t matches = row & positions_[b[index]];
                const std::uint64_t partial = row + matches, sum = partial + carries[index];
                carries[index] = static_cast<std::uint8_t>(partial < row || sum < partial);
                row = sum | (row & ~matches);
            }

            for (std::size_t bit = 0; bit < block.size(); ++bit) {
                positions_[block[bit]] = 0;
                found.push_back(found.back() + (~row >> bit & 1U));
            }
        }
        return found;
    }

    const Symbols a_, b_;
    std::vector<std::uint64_t> positions_; // For each symbol, its positions in the current block.
    std::vector<std::pair<std::size_t, std::size_t>> pairs_;
};

} // namespace

std::vector<std::pair<std::size_t, std::size_t>> longestCommonSubsequence(std::span<const std::size_t> a,
                                                                          std::span<const std::size_t> b,
                                                                          std::size_t symbols) {
    return SubsequenceSearch(a, b, symbols).run();
}

} // namespace zk::lines
