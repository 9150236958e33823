#include "ui/value/models/value_display.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/value/models/java_stream.h"
#include "ui/value/models/view_choices.h"
#include "ui/znode/models/stat_model.h"

#include <QCoreApplication>

namespace viv {

ValueDecoder decoderFor(const ViewChoices* choices) {
    if (choices != nullptr) return choices->decoder();
    return [](const zk::Buffer& bytes, std::string_view path) { return documentOf(bytes, path, {}); };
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

QString valueLine(const ValueDocument& document, qsizetype length, SecretDisplay secrets) {
    if (document.content().empty()) return QCoreApplication::translate("Value", "(empty)");
    const std::optional<std::string> readable = readableText(document);
    if (!readable)
        return QCoreApplication::translate("Value", "(%1, %2)")
            .arg(document.words(), sizeText(qint64(document.content().size())));
    std::string text = document.storedText(*readable);
    if (secrets == SecretDisplay::Masked) text = maskedText(document, text);
    const QString whole = fromUtf8(text).trimmed();
    QString line = whole.left(length);
    if (document.reading().syntax != Syntax::Json) line.replace(u'\n', QStringLiteral(" \u21b5 "));
    for (const zk::codecs::Codec* codec :
         {document.reading().codecs.framing, document.reading().codecs.compression})
        if (codec != nullptr) line.prepend(fromCore(codec->name) + QStringLiteral(" \u00b7 "));
    if (whole.size() > length) line += QChar(0x2026);
    return line.simplified();
}

zk::Result<std::string> shellText(const ValueDocument& document) {
    if (!document.notice().isEmpty())
        return zk::Error{zk::Errc::Malformed, zk::Sentence::data(document.notice().toStdString())};
    const std::optional<std::string> text = readableText(document);
    return text ? document.storedText(*text) : zk::shell::hexDump(document.content());
}

} // namespace viv
