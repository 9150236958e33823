// KeyedChanges divides the difference between two texts into changes that the user can choose one by one, and
// builds the destination's text with the chosen ones.
//
// Invariant: a line that no chosen change concerns stays the same, and the text keeps its line endings. The
// only exception is a JSON comma that a chosen line needs or makes invalid. An object is immutable, and may
// be created and used on any thread. Each argument `chosen` has one element for each change.
#pragma once

#include "lines/line_keys.h"

namespace zk::lines {

// Adds or removes the comma after the last value of each JSON line, as the next line requires.
std::string withJsonSeparators(std::string_view text);

class KeyedChanges {
  public:
    KeyedChanges(const summary::DisplayText& destination, const summary::DisplayText& source,
                 syntax::Syntax syntax);

    // Returns the destination's text on the left and the source's on the right. Each line ends with a line
    // feed. If only one text ends with a line end, it has an additional empty line. The source's keys are in
    // the destination's order.
    const PerSide<summary::DisplayText>& texts() const { return texts_; }
    // Returns true if the source has its keys in another order than texts() shows.
    bool differsInOrder() const { return differsInOrder_; }
    // Returns the changes to the lines of texts(), in order. Each adds, removes or replaces one key.
    const std::vector<Change>& changes() const { return changes_; }
    // Returns one element for each change. It is true if the change replaces a line whose masked text
    // differs.
    std::vector<bool> changesToMaskedText() const;

    // A line of texts() that is part of the rebuilt text.
    struct LineOrigin {
        WhichSide side;
        std::size_t index;
        std::size_t replaced; // The index of the destination's line whose ending it gets, or npos.
    };
    // Returns the lines of textWith().
    std::vector<LineOrigin> linesWith(const std::vector<bool>& chosen) const;
    // Returns the destination's text with the chosen changes.
    std::string textWith(const std::vector<bool>& chosen) const;

    // Returns a problem if these changes would move a line into another block, repeat a key, or remove one
    // that both texts have. The result is empty otherwise.
    Sentence problemOf(const std::vector<bool>& chosen) const;
    // Returns true if the format is unknown, and a chosen line follows an unchosen change that might open or
    // close a block. problemOf() cannot rule out that such a line ends up in another block.
    bool mayMisplaceLines(const std::vector<bool>& chosen) const;

  private:
    void reorderSource(const std::vector<std::size_t>& order);

    std::string destination_;
    bool bothEndWithLineEnd_, differsInOrder_ = false;
    PerSide<summary::DisplayText> texts_;
    syntax::Syntax syntax_;
    PerSide<std::vector<LineKey>> keys_;
    std::vector<Change> changes_;
};

} // namespace zk::lines
