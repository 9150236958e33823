// Line merge: two texts that were both made from a third, brought together. What only one side changed is
// taken; what both changed alike is taken once; what both changed differently is a conflict, and somebody
// chooses. Changes in different places that may concern the same setting, such as two additions of one key,
// form one conflict with several pieces.
#pragma once

#include "lines/line_diff.h"

#include <string>
#include <string_view>
#include <vector>

namespace zk::lines {

// Where one of two texts, or both, stand otherwise than in the third. Lines [from, to) of each.
struct MergePlace {
    struct Lines {
        std::size_t from, to;
    };
    Lines base, mine, theirs;
    bool byMine, byTheirs; // who has changed it
};
// In order; what lies between them is the same in all three.
std::vector<MergePlace> placesThatDiffer(const std::vector<Change>& mine, const std::vector<Change>& theirs);

enum class Side { Base, Mine, Theirs, MineThenTheirs };

// A stretch of the merged text. Where it is no conflict, `mine` is what is taken.
struct MergePiece {
    bool conflict = false;
    std::string base, mine, theirs;
    Side chosen = Side::Mine; // of a conflict
    std::size_t number = 0;   // The index of its conflict.
    std::string text() const;
};

class LineMerge {
  public:
    LineMerge(std::string_view base, std::string_view mine, std::string_view theirs);

    std::size_t conflicts() const { return conflicts_; }
    // Returns the first piece of a conflict.
    const MergePiece& conflict(std::size_t index) const;
    void choose(std::size_t index, Side side);
    std::string text() const;
    // The line on which a conflict begins in text(), from 0.
    int lineOf(std::size_t index) const;
    // Returns the lines of text() that belong to a conflict, from 0. An empty piece has the next line.
    std::vector<int> conflictLines() const;

  private:
    std::vector<MergePiece> pieces_;
    std::size_t conflicts_ = 0;
};

} // namespace zk::lines
