// ValueDocument: a znode's bytes as the editor shows them: decoded by their codecs, and as text.
//
// What is always true: bytes pass through text only where the way back is exact. What has not been edited
// gives back the very bytes that were read; what cannot be given back exactly is not editable, and says why.
//
// JSON that stands in one long line is laid out to be read, and is one line again when it is written: the
// same one, letter for letter, but for what was edited.
#pragma once

#include "codecs/chain.h"
#include "formats/packing.h"
#include "ui/value/models/syntax_text.h"
#include "ui/value/models/text_encoding.h"
#include "values/displayed_text.h"
#include "values/secret_chips.h"

namespace viv {

using zk::formats::Packing;
using zk::values::SecretRanges;

struct LoadedRule;

// How a value is shown.
enum class Face { Text, Hex, Image, Java };

struct Reading {
    zk::codecs::Chain codecs{}; // If it has a format, the text comes from that instead of the encoding.
    std::string encoding = kUtf8;
    Face face = Face::Text;
    Syntax syntax = Syntax::Plain;
    bool asStored = false; // a long line of JSON, too, which is laid out otherwise
    bool isSecret = false; // True if the znode has the name of a secret. The user cannot choose this.
    bool operator==(const Reading&) const = default;
};

// The properties that the user has chosen explicitly. An absent property is detected for each value.
struct ReadingChoice {
    decltype(zk::codecs::Assignment::codecs) codecs{}; // Indexed by layer. Null stands for no codec.
    std::optional<std::string> encoding{};
    std::optional<Syntax> syntax{};
    std::optional<bool> asStored{};
    std::optional<Face> face{}; // It selects the view, and has no effect on decoding.

    // Returns a copy in which `layer` has this codec, or no codec if it is null.
    ReadingChoice withCodec(zk::codecs::Layer layer, const zk::codecs::Codec* codec) const {
        ReadingChoice choice = *this;
        choice.codecs[std::size_t(layer)] = codec;
        return choice;
    }
    bool operator==(const ReadingChoice&) const = default;
};

// How the bytes want to be read, by what they look like.
Reading readingOf(std::string_view bytes, std::string_view path);
bool isImage(std::string_view bytes);
// Returns the first error in an edited text, according to its format or else its syntax.
std::optional<Fault> faultOf(std::string_view text, const Reading& reading);
// Returns the bytes as a big-endian integer of any magnitude, if there are 4 or 8 of them.
std::optional<std::string> integerTextOf(std::string_view bytes);

class ValueDocument {
  public:
    ValueDocument() = default;
    ValueDocument(zk::Buffer raw, Reading reading, QString notice = {});

    const zk::Buffer& raw() const { return raw_; }
    const Reading& reading() const { return reading_; }
    // Returns the bytes inside the compression and the framing, or the stored ones if those are invalid.
    const std::string& content() const { return content_; }
    // Returns false if one of the reading's codecs cannot decode the bytes.
    bool isDecoded() const { return isDecoded_; }
    // Returns why a codec was not used although a rule or a magic number called for it. It is usually empty.
    const QString& notice() const { return notice_; }
    // In UTF-8, without a byte order mark.
    const std::string& text() const { return conversion_.changesText() ? laidOut_ : text_.text; }
    bool isLaidOut() const { return conversion_.line.has_value(); }
    std::size_t longestLine() const { return longestLine_; } // of the text, in bytes
    // "JSON · gzip · GBK": what a summary says of it.
    const QString& words() const { return words_; }
    // What its content can be shown as, beside text and hex.
    bool isImage() const { return isImage_; }
    bool isJava() const { return isJava_; }
    // Returns true if text() is large and contains no secret, which spares the GUI thread from scanning it.
    bool isKnownToHaveNoSecret() const { return hasNoSecret_; }
    // From now on it is laid out like this text, where that is written as the same bytes.
    void keepLayout(std::string text);
    // Why it cannot be edited as bytes, or as text; empty where it can.
    const QString& bytesLockedBecause() const { return unpackProblem_; }
    const QString& textLockedBecause() const { return textProblem_; }

    // What to write where this is the text, or these are the unpacked bytes. Unedited: raw().
    BytesOrWhy ofText(std::string_view text) const;
    zk::Buffer ofContent(std::string_view content) const;
    // Returns the text in the layout in which it would be stored: on one line if isLaidOut().
    std::string storedLayout(std::string_view text) const { return conversion_.storedLayout(text); }
    // Returns the text as it would be stored: in its stored layout, and with the escapes that JSON had.
    std::string storedText(std::string_view text) const { return conversion_.storedText(text); }

  private:
    void decodeText();
    void layOut();
    void scanText();

    zk::Buffer raw_;
    Reading reading_;
    std::string content_;
    Decoded text_;
    std::string laidOut_;        // the text, where it stands in one line
    zk::values::TextConversion conversion_; // It describes how laidOut_ differs from the stored text.
    QString unpackProblem_, textProblem_, notice_;
    // Found once, by whoever makes it: of a large value it takes long.
    QString words_;
    std::size_t longestLine_ = 0;
    bool isImage_ = false, isJava_ = false, isDecoded_ = true, hasNoSecret_ = false;
};

// Decodes the bytes with the codecs of `rule`, or else as `chosen`, or else as detected; each applies only if
// it fits the bytes. `rule` may be null. The function may be called on any thread.
ValueDocument documentOf(const zk::Buffer& bytes, std::string_view path, const ReadingChoice& chosen,
                         const LoadedRule* rule = nullptr);

// Returns `text` with its secrets masked. `text` must be a rendering of the document's value.
std::string maskedText(const ValueDocument& document, std::string_view text);
// Returns the places of the secrets in the document's text, or in an edit of it.
SecretRanges secretRangesOf(const ValueDocument& document, std::string_view text);
// Returns the number of secrets that maskedText() masks.
std::size_t countSecrets(const ValueDocument& document, std::string_view text);

} // namespace viv
