#include "ui/value/models/value_document.h"

#include "base/parse.h"
#include "codecs/bookkeeper.h"
#include "codecs/proto_schema.h"
#include "summary/secret_ranges.h"
#include "summary/secrets.h"
#include "ui/bridge/text.h"
#include "ui/value/models/byte_order_mark.h"
#include "ui/value/models/codec_rules.h"
#include "ui/value/models/java_stream.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QImageReader>
#include <QStringList>

#include <algorithm>

namespace viv {
namespace {
struct ValueText {
    Q_DECLARE_TR_FUNCTIONS(Value)
};
} // namespace

bool isImage(std::string_view bytes) {
    if (bytes.size() < 8) return false;
    for (const std::string_view magic : {"\x89PNG\r\n", "\xff\xd8\xff", "GIF87a", "GIF89a", "BM"})
        if (bytes.starts_with(magic)) {
            QByteArray held = QByteArray::fromRawData(bytes.data(), qsizetype(bytes.size()));
            QBuffer buffer(&held);
            return QImageReader(&buffer).canRead();
        }
    if (bytes.starts_with("RIFF") && bytes.substr(8).starts_with("WEBP")) return true;
    // SVG is text too: only where its first element says so.
    const std::string_view head = bytes.substr(0, 1024);
    const std::size_t first = head.find_first_not_of(" \t\r\n");
    return first != std::string_view::npos && head[first] == '<' &&
           head.find("<svg") != std::string_view::npos && canParse(bytes, Syntax::Xml);
}

namespace {

// A format that has its own view instead of a text.
struct ViewedFormat {
    Face face;
    bool (*recognises)(std::string_view content);
    QString (*name)();
};
constexpr ViewedFormat kViewedFormats[] = {
    {Face::Java, isJavaStream, [] { return ValueText::tr("Java objects"); }},
    {Face::Image, isImage, [] { return ValueText::tr("image"); }},
};

const ViewedFormat* viewedFormatOf(std::string_view content) {
    for (const ViewedFormat& format : kViewedFormats)
        if (format.recognises(content)) return &format;
    return nullptr;
}

// Windows editors store the euro sign, quotation marks and dashes where ISO 8859-1 has control characters.
bool isWindows1252Properties(std::string_view content, std::string_view path) {
    constexpr std::string_view kPunctuation = "\x80\x85\x91\x92\x93\x94\x95\x96\x97\x99";
    constexpr char kLatin1Dot = '\xB7';
    if (content.find_first_of(kPunctuation) == std::string_view::npos) return false;

    std::string latin1(content);
    std::ranges::replace_if(
        latin1, [&](char byte) { return kPunctuation.find(byte) != std::string_view::npos; }, kLatin1Dot);
    return zk::values::isLatin1Properties(latin1, path) && decoded(content, "windows-1252").exact;
}

// Returns the encoding of a znode's text, or an empty string if its content is not text.
std::string encodingAt(std::string_view path, std::string_view content) {
    if (std::string encoding = encodingOf(content); !encoding.empty()) return encoding;
    if (zk::values::isLatin1Properties(content, path)) return "ISO-8859-1";
    return isWindows1252Properties(content, path) ? "windows-1252" : "";
}

zk::codecs::Detected detectCodecs(std::string_view bytes, std::string_view path,
                                  const zk::codecs::Assignment& assignment = {}) {
    return zk::codecs::detect(bytes, path, assignment, [path](std::string_view content) {
        return viewedFormatOf(content) != nullptr || !encodingAt(path, content).empty();
    });
}

Reading readingOfDetected(const zk::codecs::Detected& detected, std::string_view path,
                          const ReadingChoice& chosen = {}) {
    Reading reading{detected.chain};
    reading.isSecret = zk::summary::isSecretZnode(path) || zk::summary::isWholeValueSecret(path, detected.content);
    reading.face = chosen.face.value_or(Face::Text);
    if (reading.codecs.format != nullptr) return reading;

    const bool encodingFits = chosen.encoding && fitsRememberedEncoding(detected.content, *chosen.encoding);
    const std::string encoding = encodingFits ? *chosen.encoding : encodingAt(path, detected.content);
    const ViewedFormat* viewed = viewedFormatOf(detected.content);
    const bool faceFits = chosen.face && (chosen.face != Face::Text || !encoding.empty());
    if (!faceFits)
        reading.face = viewed != nullptr ? viewed->face : encoding.empty() ? Face::Hex : Face::Text;
    if (encoding.empty()) return reading;

    reading.encoding = encoding;
    reading.syntax =
        chosen.syntax ? *chosen.syntax : syntaxOf(decoded(detected.content, encoding).text, path);
    reading.asStored = chosen.asStored.value_or(false);
    return reading;
}

QString contentNameOf(const Reading& reading, std::string_view content) {
    if (const zk::codecs::Codec* format = reading.codecs.format)
        return format->needsMessageType && reading.codecs.messageType
                   ? fromUtf8(reading.codecs.messageType->name())
                   : fromCore(format->name);
    if (content.empty()) return ValueText::tr("empty");
    for (const ViewedFormat& format : kViewedFormats)
        if (format.face == reading.face) return format.name();
    if (reading.face == Face::Hex && encodingOf(content).empty()) return ValueText::tr("binary");
    return reading.syntax == Syntax::Plain ? ValueText::tr("text") : nameOf(reading.syntax);
}

Fault faultOfEncoded(const zk::codecs::Encoded& encoded) {
    return {encoded.line, encoded.column, encoded.error};
}

} // namespace

Reading readingOf(std::string_view bytes, std::string_view path) {
    return readingOfDetected(detectCodecs(bytes, path), path);
}

std::optional<Fault> faultOf(std::string_view text, const Reading& reading) {
    if (reading.codecs.format == nullptr) return faultOf(text, reading.syntax);
    if (reading.codecs.format->encode == nullptr) return {}; // The text cannot have been edited.
    const zk::codecs::Encoded encoded = encodeText(text, reading.codecs);
    return encoded.error ? std::optional(faultOfEncoded(encoded)) : std::nullopt;
}

std::optional<std::string> integerTextOf(std::string_view bytes) {
    for (const char* id : {"int32", "int64"})
        if (const auto number = decode(*zk::codecs::findCodec(id), bytes)) return number->content;
    return {};
}

static QString wordsOf(const Reading& reading, std::string_view content) {
    QStringList words{contentNameOf(reading, content)};
    for (const zk::codecs::Codec* codec : {reading.codecs.framing, reading.codecs.compression})
        if (codec != nullptr) words += fromCore(codec->name);
    if (reading.face == Face::Text && reading.encoding != kUtf8) words += fromUtf8(reading.encoding);
    if (reading.face == Face::Text && !byteOrderMarkOf(content, reading.encoding).empty())
        words += QStringLiteral("BOM");
    return words.join(QStringLiteral(" \u00b7 "));
}

ValueDocument::ValueDocument(zk::Buffer raw, Reading reading, QString notice)
    : raw_(std::move(raw)), reading_(std::move(reading)), notice_(std::move(notice)) {
    zk::codecs::DecodedValue value =
        decodeValue(raw_ ? std::string_view(*raw_) : std::string_view(), reading_.codecs);
    content_ = std::move(value.content);
    text_.text = std::move(value.text);
    isDecoded_ = value.failed == nullptr;
    if (isDecoded_ && reading_.codecs.format == nullptr) decodeText();
    if (value.contentReadOnly)
        textProblem_ = unpackProblem_ =
            oneAfterTheOther({fromCore(value.contentReadOnly),
                              ValueText::tr("To edit the stored bytes, choose Read as > Raw bytes.")});
    else if (value.textReadOnly)
        textProblem_ = oneAfterTheOther(
            {fromCore(value.textReadOnly), ValueText::tr("You can edit the bytes in the hex view.")});
    words_ = isDecoded_ ? wordsOf(reading_, content_)
                        : ValueText::tr("not valid %1").arg(fromCore(value.failed->name));
    isImage_ = viv::isImage(content_);
    isJava_ = isJavaStream(content_);
    scanText();
}

static bool isMaskedWhole(const ValueDocument& document) {
    if (document.content().empty()) return false;
    return (document.reading().isSecret && !zk::summary::isFlagValue(zk::trimmed(document.text()))) ||
           zk::codecs::hasUnnamedLedgerPassword(document.content(), document.reading().codecs);
}

std::string maskedText(const ValueDocument& document, std::string_view text) {
    return isMaskedWhole(document) ? std::string(zk::summary::kMask) : zk::summary::withoutSecrets(text);
}

SecretRanges secretRangesOf(const ValueDocument& document, std::string_view text) {
    const bool isNamedSecret = document.reading().isSecret && !zk::summary::isFlagValue(zk::trimmed(text));
    if (!text.empty() && (isNamedSecret || isMaskedWhole(document))) return {{0, text.size()}};
    return zk::summary::secretRanges(text);
}

std::size_t countSecrets(const ValueDocument& document, std::string_view text) {
    return isMaskedWhole(document) ? 1 : zk::summary::secretRanges(text).size();
}

void ValueDocument::scanText() {
    constexpr std::size_t kLargeText = 1024 * 1024;
    longestLine_ = longestLineOf(text());
    hasNoSecret_ = text().size() > kLargeText && maskedText(*this, text()) == text();
}

void ValueDocument::decodeText() {
    text_ = decoded(content_, reading_.encoding);
    if (text_.exact) return layOut();
    textProblem_ = ValueText::tr("These bytes cannot be shown as %1 without losing data. Choose another "
                                 "encoding, or edit them in the hex view.")
                       .arg(fromUtf8(reading_.encoding));
}

void ValueDocument::layOut() {
    if (reading_.syntax != Syntax::Json || reading_.asStored) return;
    if (auto json = displayedJson(text_.text, zk::values::Layouts::StoredAndIndented)) {
        conversion_ = std::move(json->conversion);
        laidOut_ = std::move(json->text);
    }
}

void ValueDocument::keepLayout(std::string text) {
    if (!isLaidOut() || ofText(text).bytes != raw_) return;
    laidOut_ = std::move(text);
    scanText();
}

BytesOrWhy ValueDocument::ofText(std::string_view text) const {
    if (text == this->text()) return {raw_ ? raw_ : zk::Buffer(std::string()), {}};
    if (!textProblem_.isEmpty()) return {{}, textProblem_};
    if (reading_.codecs.format != nullptr) {
        const zk::codecs::Encoded content = encodeText(text, reading_.codecs);
        if (content.error) return {{}, sentenceOf(faultOfEncoded(content))};
        return {ofContent(content.bytes).value_or(""), {}};
    }
    BytesOrWhy bytes = encoded(storedText(text), text_.mark, reading_.encoding);
    if (bytes) bytes.bytes = ofContent(*bytes.bytes);
    return bytes;
}

zk::Buffer ValueDocument::ofContent(std::string_view content) const {
    if (content == content_ || !unpackProblem_.isEmpty()) return raw_;
    return encodeContent(content, raw_ ? std::string_view(*raw_) : std::string_view(), reading_.codecs);
}

ValueDocument documentOf(const zk::Buffer& bytes, std::string_view path, const ReadingChoice& chosen,
                         const LoadedRule* rule) {
    const std::string_view view = bytes ? std::string_view(*bytes) : std::string_view();
    const bool hasRule = rule != nullptr && rule->problem.isEmpty();
    const zk::codecs::Detected detected =
        detectCodecs(view, path, hasRule ? rule->assignment : zk::codecs::Assignment());
    QString notice = view.empty() ? QString() : fromCore(detected.problem);
    if (rule != nullptr && !view.empty() && !(hasRule && detected.isAssigned))
        notice = ValueText::tr("The codec rule for %1 was not applied. %2")
                     .arg(rule->rule.pattern, hasRule ? notice : rule->problem);

    const bool followsRule = hasRule && detected.isAssigned;
    if (!followsRule && chosen.codecs != ReadingChoice().codecs)
        if (const auto asChosen = detectCodecs(view, path, {chosen.codecs}); asChosen.isAssigned)
            return {bytes, readingOfDetected(asChosen, path, chosen), rule != nullptr ? notice : QString()};
    return {bytes, readingOfDetected(detected, path, chosen), notice};
}

} // namespace viv
