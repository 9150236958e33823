#include "ui/value/models/value_display.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/value/models/byte_order_mark.h"
#include "ui/value/models/java_stream.h"
#include "ui/value/models/view_choices.h"

#include <QCoreApplication>

namespace viv {

ValueDecoder decoderFor(const ViewChoices* choices) {
    if (choices != nullptr) return choices->decoder();
    return [](const zk::Buffer& bytes, std::string_view path) { return documentOf(bytes, path, {}); };
}

// Binary formats are not distinguished, because they are often guessed from a few bytes.
static zk::Sentence storedFormOf(const ValueDocument& document) {
    const Reading& reading = document.reading();
    const bool isBinary = reading.codecs.format != nullptr || document.isJava();
    zk::Sentence form = isBinary ? zk::Core::tr("binary data") : zk::Core::tr("%1 text", reading.encoding);
    if (!isBinary && !byteOrderMarkOf(document.content(), reading.encoding).empty())
        form = zk::Core::tr("%1 text with a byte order mark", reading.encoding);

    for (const zk::codecs::Codec* codec : {reading.codecs.framing, reading.codecs.compression})
        if (codec != nullptr) form = zk::Core::tr("%1 inside %2", form, codec->name);
    return form;
}

zk::values::Decode contentDecoder(ValueDecoder decode) {
    return [decode = std::move(decode)](const std::string& path, const std::string& bytes) {
        const ValueDocument document = decode(bytes, path);
        const std::optional<std::string> text = readableText(document);
        return zk::values::Content{text ? document.storedText(*text) : document.content(), text.has_value(),
                                   zk::Sentence::data(document.notice().toStdString()),
                                   storedFormOf(document)};
    };
}

std::size_t decodingCostOf(std::string_view bytes) {
    constexpr std::size_t assumedRatio = 256;
    if (bytes.empty() || bytes.size() > BackgroundTask::kInlineBytes || isPlainText(bytes))
        return bytes.size();
    return zk::codecs::mayExpandGreatly(bytes) ? zk::codecs::kMaxDecodedBytes : bytes.size() * assumedRatio;
}

std::optional<std::string> readableText(const ValueDocument& document) {
    if (document.isJava()) return outlineText(document.content()).toStdString();
    // Text remains readable if the user has last viewed it in hex.
    const bool isText = document.reading().face == Face::Text ||
                        document.reading().codecs.format != nullptr ||
                        (document.textLockedBecause().isEmpty() && isPlainText(document.text()));
    return isText ? std::optional(document.text()) : std::nullopt;
}

DisplayText searchableText(const ValueDocument& document) {
    const std::string text = document.storedText(readableText(document).value_or(document.content()));
    return {text, maskedText(document, text)};
}

DisplayText displayText(const ValueDocument& document, std::string rendering) {
    const bool hidesAll = rendering != readableText(document) && searchableText(document).hasSecret();
    std::string masked = hidesAll ? std::string(zk::summary::kMask) : maskedText(document, rendering);
    return {std::move(rendering), std::move(masked)};
}

QString clipboardText(const ValueDocument& document, SecretDisplay secrets) {
    const DisplayText text =
        readableText(document)
            ? searchableText(document)
            : displayText(document,
                          QByteArray::fromStdString(document.raw().value_or("")).toHex().toStdString());
    return fromUtf8(secrets == SecretDisplay::Masked ? text.masked : text.revealed);
}

// Puts the beginning of a text on one line. Text with several lines loses its indentation.
static QString previewLine(const QString& whole, qsizetype length, Syntax syntax) {
    QString line = whole.left(length);
    const auto mark = [](QChar& each) {
        if (!each.isSpace()) return false;
        const qsizetype kind = QStringView(u"\n\r\t").indexOf(each);
        each = kind < 0 ? QChar(u'␣') : QStringView(u"↵←→")[kind];
        return true;
    };

    if (whole.size() > length) line += u'…';
    for (qsizetype at = 0; at < line.size() && mark(line[at]);)
        ++at;
    for (qsizetype at = line.size(); at > 0 && mark(line[at - 1]);)
        --at;

    const bool hasLines = line.contains(u'\n');
    if (syntax != Syntax::Json) line.replace(u'\r', u'←').replace(u'\n', QStringLiteral(" ↵ "));
    return hasLines ? line.simplified() : line.replace(u'\t', u'→');
}

QString valueLine(const ValueDocument& document, qsizetype length, SecretDisplay secrets) {
    if (!document.raw()) return QCoreApplication::translate("Value", "(null)");
    if (document.content().empty()) return QCoreApplication::translate("Value", "(empty)");
    const std::optional<std::string> readable = readableText(document);
    if (!readable)
        return QCoreApplication::translate("Value", "(%1, %2)")
            .arg(document.words(), sizeText(qint64(document.content().size())));
    std::string text = document.storedLayout(*readable);
    if (secrets == SecretDisplay::Masked) text = maskedText(document, text);
    QString line = previewLine(fromUtf8(text), length, document.reading().syntax);
    for (const zk::codecs::Codec* codec :
         {document.reading().codecs.framing, document.reading().codecs.compression})
        if (codec != nullptr) line.prepend(fromCore(codec->name) + QStringLiteral(" \u00b7 "));
    return line;
}

zk::Result<std::string> shellText(const ValueDocument& document) {
    if (!document.notice().isEmpty())
        return zk::Error{zk::Errc::Malformed, zk::Sentence::data(document.notice().toStdString())};
    const std::optional<std::string> text = readableText(document);
    return text ? document.storedText(*text) : zk::shell::hexDump(document.content());
}

zk::Result<std::string> shellBytes(const ValueDocument& document, std::string_view text) {
    if (document.isJava())
        return zk::Error{zk::Errc::Malformed, zk::Core::tr("serialised Java objects cannot be rewritten.")};

    const BytesOrWhy stored = document.ofText(text);
    if (!stored) return zk::Error{zk::Errc::Malformed, zk::Sentence::data(stored.why.toStdString())};
    return stored.bytes.value();
}

} // namespace viv
