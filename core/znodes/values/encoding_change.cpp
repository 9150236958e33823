#include "values/encoding_change.h"

#include "base/characters.h"
#include "formats/packing.h"
#include "formats/znode_text.h"

#include <algorithm>
#include <string_view>

namespace zk::values {
namespace {

// Describes how a value is stored, as in "gzip, UTF-8". Returns an empty sentence if that is unknown.
Sentence storedFormOf(const std::string& path, const std::string& bytes, const Decode& decode) {
    const Unpacked value = unpack(bytes);
    const bool isCompressed = value.packing != formats::Packing::None;

    if (!value.content.isText) {
        const Content decoded = contentOf(path, bytes, decode);
        if (decoded.isText) return decoded.form;
        return isCompressed ? nameOf(value.packing) : Sentence();
    }

    const Sentence text =
        value.byteOrderMark.empty() ? Core::tr("UTF-8 text") : Core::tr("UTF-8 text with a byte order mark");
    return isCompressed ? Core::tr("%1 inside %2", text, nameOf(value.packing)) : text;
}

// Returns the bytes after the compressed stream that no codec decodes.
std::string_view trailerOf(const std::string& bytes) {
    const formats::Packing packing = unpack(bytes).packing;
    if (packing == formats::Packing::None) return {};
    return std::string_view(bytes).substr(bytes.size() - unknownTrailerBytes(bytes, packing));
}

bool isAsciiOnly(std::string_view bytes) {
    return std::ranges::all_of(bytes, [](unsigned char byte) { return byte < 0x80; });
}

// Returns true if both values seem to be text that is not ASCII, but only the first is UTF-8. This needs no
// codec, because text in another encoding is almost never valid UTF-8.
bool isOnlyFirstUtf8(const Content& first, const Content& second) {
    return first.isText && !isAsciiOnly(first.bytes) && mayBeTextInUnknownEncoding(second) &&
           !isUtf8(second.bytes);
}

// GBK and ISO 8859-1 include ASCII, so removing the last other character does not change the encoding.
bool keepsEncodingAsAscii(const Unpacked& before, const Unpacked& after) {
    const bool isAscii =
        after.content.isText && after.byteOrderMark.empty() && isAsciiOnly(after.content.bytes);
    return isAscii && before.packing == after.packing && mayBeTextInUnknownEncoding(before.content);
}

// Returns true if the value looks neither like text nor compressed.
bool isPlainlyBinary(const std::string& path, const std::string& bytes) {
    const Content content = contentOf(path, bytes, {});
    return !content.isText && !content.problem && content.bytes == bytes &&
           !mayBeTextInUnknownEncoding(content);
}

} // namespace

Sentence encodingChange(const std::string& path, const std::string& before, const std::string& after,
                        const Decode& decode) {
    if (before.empty() || after.empty()) return {};

    // Binary formats are not distinguished, and the shell would start a process to decode each value.
    if (isPlainlyBinary(path, before) && isPlainlyBinary(path, after)) return {};

    const Sentence oldForm = storedFormOf(path, before, decode), newForm = storedFormOf(path, after, decode);
    if (oldForm && newForm && oldForm != newForm && !keepsEncodingAsAscii(unpack(before), unpack(after)))
        return Core::tr("The encoding changes from %1 to %2.", oldForm, newForm);

    const Content oldContent = unpack(before).content, newContent = unpack(after).content;
    if (isOnlyFirstUtf8(oldContent, newContent))
        return Core::tr("The current value is UTF-8 text, but the new one is not.");
    if (isOnlyFirstUtf8(newContent, oldContent))
        return Core::tr("The new value is UTF-8 text, but the current one is not.");

    const bool hasUnknownEncoding = !oldForm && contentOf(path, before, {}).problem;
    if (hasUnknownEncoding && formats::isPlainText(after))
        return Core::tr("The current value is compressed or encoded, but the new one is plain text.");

    if (trailerOf(before) != trailerOf(after))
        return Core::tr("The bytes after the compressed data change too, but cannot be shown as text.");
    return {};
}

} // namespace zk::values
