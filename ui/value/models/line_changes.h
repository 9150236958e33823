// LineChanges applies the chosen changes between two texts (lines/keyed_changes.h) to a stored value.
//
// Invariant: the value keeps its encoding and compression, so the other lines keep their bytes. An ASCII
// destination has no encoding of its own, so the chosen lines keep the source's.
// An object is immutable, and may be created and used on any thread.
#pragma once

#include "lines/keyed_changes.h"
#include "ui/value/models/compare_text.h"

namespace viv {

class LineChanges : private KeyedChanges {
  public:
    // Returns nothing if the values have the same lines, if one is not text or is JSON with a missing or
    // extra comma, or if the source's text cannot be stored exactly in the destination's form. Such a value
    // can only be copied whole. If both are JSON on one line, the changes refer to their indented forms.
    static std::optional<LineChanges> between(ValueDocument destination, const ValueDocument& source);

    using KeyedChanges::changes, KeyedChanges::changesToMaskedText, KeyedChanges::differsInOrder,
        KeyedChanges::mayMisplaceLines, KeyedChanges::texts;

    // Returns true if copying the whole value would also change line endings, which texts() does not show.
    bool differsInLineEndings() const { return differsInLineEndings_; }
    // Describes how copying the whole value would change its encoding, or returns an empty string.
    const QString& encodingChange() const { return encodingChange_; }

    // Returns the bytes to write. `chosen` has one element for each change.
    BytesOrWhy apply(const std::vector<bool>& chosen) const;
    // Like KeyedChanges::problemOf(), but it is also a problem if a chosen line is converted to other bytes
    // than it has in the source.
    zk::Sentence problemOf(const std::vector<bool>& chosen) const;

  private:
    LineChanges(ValueDocument destination, const ValueDocument& source, const PerSide<std::string>& texts,
                Syntax syntax);
    std::string editorTextWith(const std::vector<bool>& chosen) const;

    ValueDocument destination_, source_;
    std::optional<zk::syntax::JsonLine>
        shortLine_; // It is set if only the comparison indents the destination.
    QString encodingChange_;
    bool differsInLineEndings_ = false;
};

} // namespace viv
