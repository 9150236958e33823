// Obtains the content of a stored value, which may be compressed or encoded. The functions may block, and may
// be called on any thread.
#pragma once

#include "base/result.h"
#include "formats/packing.h"

#include <functional>

namespace zk::values {

// What a value contains, as far as it could be decoded.
struct Content {
    std::string bytes;     // The text in UTF-8 without a byte order mark, or else the innermost known bytes.
    bool isText = false;   // True if `bytes` is the text that the console displays, in its stored layout.
    Sentence problem = {}; // If set, it explains why a part of the value is missing from `bytes`.
    Sentence form = {};    // A Decode function names the encoding and codecs of a text here, as in "GBK".
};

// Decodes a value with the console's codecs. A program without them passes a null function.
using Decode = std::function<Content(const std::string& path, const std::string& bytes)>;
// Returns the bytes that store an edited text of Decode in the same form as `bytes`.
using Encode = std::function<Result<std::string>(const std::string& path, const std::string& bytes,
                                                 const std::string& text)>;

// Returns the content of a value. UTF-8 text is never passed to `decode`.
Content contentOf(const std::string& path, const std::string& bytes, const Decode& decode);

// Returns true if the content was not decoded as text, although it has no control characters.
bool mayBeTextInUnknownEncoding(const Content& content);

// A value that has been decoded with the codecs that every program has: gzip, zlib and Snappy.
struct Unpacked {
    Content content;
    formats::Packing packing = formats::Packing::None;
    std::string_view byteOrderMark = {}; // It is empty if the text had none.
};
Unpacked unpack(const std::string& bytes);

} // namespace zk::values
