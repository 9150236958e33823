// ValueDocument: a znode's bytes as somebody looks at them: unpacked, and as text in an encoding.
//
// What is always true: bytes pass through text only where the way back is exact. What has not been edited
// gives back the very bytes that were read; what cannot be given back exactly is not editable, and says why.
//
// JSON that stands in one long line is laid out to be read, and is one line again when it is written: the
// same one, letter for letter, but for what was edited.
#pragma once

#include "formats/packing.h"
#include "ui/value/models/structured_text.h"
#include "ui/value/models/text_encoding.h"

namespace viv {

using zk::formats::Packing;

// How a value is shown.
enum class Face { Text, Hex, Image, Java };

struct Reading {
    Packing packing = Packing::None;
    std::string encoding = kUtf8;
    Face face = Face::Text;
    Syntax syntax = Syntax::Plain;
    bool asStored = false; // a long line of JSON, too, which is laid out otherwise
    bool operator==(const Reading&) const = default;
};

// How the bytes want to be read, by what they look like.
Reading readingOf(std::string_view bytes, std::string_view path);
bool isImage(std::string_view bytes);

class ValueDocument {
  public:
    ValueDocument() = default;
    ValueDocument(zk::Buffer raw, Reading reading);

    const zk::Buffer& raw() const { return raw_; }
    const Reading& reading() const { return reading_; }
    // Returns the decompressed bytes, or the stored ones if they cannot be decompressed.
    const std::string& content() const { return content_; }
    // Returns false if the bytes are not valid in the compression that the reading names.
    bool isDecompressed() const { return isDecompressed_; }
    // In UTF-8, without a byte order mark.
    const std::string& text() const { return line_ ? laidOut_ : text_.text; }
    bool isLaidOut() const { return line_.has_value(); }
    std::size_t longestLine() const { return longestLine_; } // of the text, in bytes
    // "JSON · gzip · GBK": what a summary says of it.
    const QString& words() const { return words_; }
    // What its content can be shown as, beside text and hex.
    bool isImage() const { return isImage_; }
    bool isJava() const { return isJava_; }
    // From now on it is laid out like this text, where that is written as the same bytes.
    void keepLayout(std::string text);
    // Why it cannot be edited as bytes, or as text; empty where it can.
    const QString& bytesLockedBecause() const { return unpackProblem_; }
    const QString& textLockedBecause() const { return textProblem_; }

    // What to write where this is the text, or these are the unpacked bytes. Unedited: raw().
    BytesOrWhy ofText(std::string_view text) const;
    zk::Buffer ofContent(std::string_view content) const;
    // Returns the text in the layout in which it would be stored: on one line if isLaidOut().
    std::string storedText(std::string_view text) const;

  private:
    void layOut();

    zk::Buffer raw_;
    Reading reading_;
    std::string content_;
    Decoded text_;
    std::string laidOut_;        // the text, where it stands in one line
    std::optional<Layout> line_; // how that line is spaced
    std::string lineEnd_;        // white space behind it
    QString unpackProblem_, textProblem_;
    // Found once, by whoever makes it: of a large value it takes long.
    QString words_;
    std::size_t longestLine_ = 0;
    bool isImage_ = false, isJava_ = false, isDecompressed_ = true;
};

// As it was chosen for these bytes before, where that fits them, and otherwise as they look. Any thread.
ValueDocument documentOf(const zk::Buffer& bytes, std::string_view path,
                         const std::optional<Reading>& chosen);

} // namespace viv
