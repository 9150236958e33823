// Displays values outside the editor, with the editor's codecs. Except for decoderFor(), the functions may be
// called on any thread. They can take long for a large value.
#pragma once

#include "summary/secrets.h"
#include "ui/value/models/value_document.h"
#include "values/content.h"

#include <functional>

namespace viv {

class ViewChoices;
using zk::summary::DisplayText;

// Decodes the value of the znode at `path`.
using ValueDecoder = std::function<ValueDocument(const zk::Buffer& bytes, std::string_view path)>;
// Returns a decoder with a copy of the user's codec rules and "Read as" choices. If `choices` is null, the
// decoder detects the codecs. Call this on the GUI thread.
ValueDecoder decoderFor(const ViewChoices* choices);

// Adapts a decoder for the functions of the core that search and check values.
zk::values::Decode contentDecoder(ValueDecoder decode);

// Returns the size to pass to BackgroundTask::run() for decoding these bytes.
std::size_t decodingCostOf(std::string_view bytes);

// Returns the text in the editor's layout, or nothing if the value can be shown only as bytes.
std::optional<std::string> readableText(const ValueDocument& document);

// Pairs a rendering of the document, such as its text or a hex dump, with its masked form. If the value has a
// secret and the rendering is not its text, all of it is masked.
DisplayText displayText(const ValueDocument& document, std::string rendering);
// Returns the text in its stored layout, or else the decompressed bytes.
DisplayText searchableText(const ValueDocument& document);

enum class SecretDisplay { Masked, Revealed };
// Returns at most `length` characters of the value on one line, after the names of its compression and
// framing: "gzip · a=1 ↵ b=2". A value without text is described instead: "(binary, 2 B)" or "(null)".
// White space at either end is marked, as in "␣on↵".
QString valueLine(const ValueDocument& document, qsizetype length,
                  SecretDisplay secrets = SecretDisplay::Masked);
// Returns the whole value for the clipboard: its text in the stored layout, or else its stored bytes in hex.
QString clipboardText(const ValueDocument& document, SecretDisplay secrets = SecretDisplay::Masked);

// Returns the output of `get --decode`: the unmasked text in its stored layout, or else a hex dump. Fails if
// a codec that a rule or a magic number calls for cannot decode the value.
zk::Result<std::string> shellText(const ValueDocument& document);
// Returns the bytes that store an edited result of shellText(). Fails if the value is read-only, or if its
// format or encoding cannot hold the text.
zk::Result<std::string> shellBytes(const ValueDocument& document, std::string_view text);

} // namespace viv
