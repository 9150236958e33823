// LineChanges divides the difference between two text values into changes that the user can choose one by
// one, and builds the destination's value with the chosen ones.
//
// Invariant: a line that no chosen change concerns keeps its bytes, and the value keeps its encoding,
// compression and line endings. The only exception is a JSON comma that a chosen line needs or makes invalid.
// An ASCII destination has no encoding of its own, so the chosen lines keep the source's.
// An object is immutable, and may be created and used on any thread.
#pragma once

#include "ui/value/models/compare_text.h"
#include "ui/value/models/line_diff.h"
#include "ui/value/models/line_keys.h"

namespace viv {

class LineChanges {
  public:
    // Returns nothing if the values have the same lines, if one is not text or is JSON with a missing or
    // extra comma, or if the source's text cannot be stored exactly in the destination's form. Such a value
    // can only be copied whole.
    static std::optional<LineChanges> between(ValueDocument destination, const ValueDocument& source);

    // Returns the destination's text on the left and the source's on the right. Each line ends with a line
    // feed. If only one value ends with a line end, its text has an additional empty line.
    const PerSide<DisplayText>& texts() const { return texts_; }
    // Returns the changes to the lines of texts(), in order. A change replaces one line with another version
    // of it that has the same key path, or adds or removes a block of lines.
    const std::vector<Change>& changes() const { return changes_; }
    // Returns one element for each change. It is true if the change replaces a line whose masked text
    // differs.
    std::vector<bool> changesToMaskedText() const;
    // Returns true if copying the whole value would also change line endings, which texts() does not show.
    bool differsInLineEndings() const { return differsInLineEndings_; }
    // Describes how copying the whole value would change its encoding, or returns an empty string.
    const QString& encodingChange() const { return encodingChange_; }

    // Returns the bytes to write. `chosen` has one element for each change.
    BytesOrWhy apply(const std::vector<bool>& chosen) const;
    // Returns a problem if these changes would move a line into another block, or repeat a key. A change
    // can depend on others, such as the one that adds its block. It is also a problem if a chosen line
    // is converted to other bytes than it has in the source. The result is empty otherwise.
    zk::Sentence problemOf(const std::vector<bool>& chosen) const;
    // Returns true if the format is unknown, and a chosen line follows an unchosen change that might open or
    // close a block. problemOf() cannot rule out that such a line ends up in another block.
    bool mayMisplaceLines(const std::vector<bool>& chosen) const;

  private:
    // A line of texts() that is part of the rebuilt value.
    struct LineOrigin {
        WhichSide side;
        std::size_t index;
        std::size_t replaced; // The index of the destination's line whose ending it gets, or npos.
    };

    LineChanges(ValueDocument destination, const ValueDocument& source);
    std::vector<LineOrigin> linesWith(const std::vector<bool>& chosen) const;
    std::string textWith(const std::vector<bool>& chosen) const;
    zk::Sentence conversionOf(const std::vector<bool>& chosen) const;

    ValueDocument destination_, source_;
    QString encodingChange_;
    bool bothEndWithLineEnd_;
    bool differsInLineEndings_ = false;
    PerSide<DisplayText> texts_;
    Syntax syntax_;
    PerSide<std::vector<LineKey>> keys_;
    std::vector<Change> changes_;
};

} // namespace viv
