#include "ui/value/models/value_document.h"

#include "ui/bridge/text.h"
#include "ui/value/models/java_stream.h"
#include "ui/value/models/json_text.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QImageReader>
#include <QStringList>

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
           head.find("<svg") != std::string_view::npos && !faultOf(bytes, Syntax::Xml);
}

Reading readingOf(std::string_view bytes, std::string_view path) {
    Reading reading;
    reading.packing = zk::formats::packingOf(bytes);
    const auto content = unpacked(bytes, reading.packing);
    const std::string_view view = content ? std::string_view(*content) : bytes;
    const std::string encoding = encodingOf(view);
    if (isJavaStream(view))
        reading.face = Face::Java;
    else if (isImage(view))
        reading.face = Face::Image;
    else if (encoding.empty())
        reading.face = Face::Hex;
    if (!encoding.empty()) reading.encoding = encoding;
    if (!encoding.empty()) reading.syntax = syntaxOf(decoded(view, encoding).text, path);
    return reading;
}

static QString wordsOf(const Reading& reading, std::string_view content) {
    QStringList words;
    if (content.empty())
        words += ValueText::tr("empty");
    else if (reading.face == Face::Image)
        words += ValueText::tr("image");
    else if (reading.face == Face::Java)
        words += ValueText::tr("Java objects");
    else if (reading.face == Face::Hex && encodingOf(content).empty())
        words += ValueText::tr("binary");
    else
        words += reading.syntax == Syntax::Plain ? ValueText::tr("text") : nameOf(reading.syntax);
    if (reading.packing != Packing::None) words += fromCore(nameOf(reading.packing));
    if (reading.face == Face::Text && reading.encoding != kUtf8) words += fromUtf8(reading.encoding);
    return words.join(QStringLiteral(" \u00b7 "));
}

ValueDocument::ValueDocument(zk::Buffer raw, Reading reading)
    : raw_(std::move(raw)), reading_(std::move(reading)) {
    const std::string_view stored = raw_ ? std::string_view(*raw_) : std::string_view();
    auto content = unpacked(stored, reading_.packing);
    if (!content) {
        unpackProblem_ = ValueText::tr("The value cannot be read as %1: %2")
                             .arg(fromCore(nameOf(reading_.packing)), fromCore(content.error().sentence()));
        textProblem_ = unpackProblem_;
        isDecompressed_ = false;
        content_ = stored;
        words_ = ValueText::tr("not valid %1").arg(fromCore(nameOf(reading_.packing)));
        return;
    }
    content_ = std::move(*content);
    text_ = decoded(content_, reading_.encoding);
    if (text_.exact)
        layOut();
    else
        textProblem_ = ValueText::tr("These bytes cannot be shown as %1 without losing data. Choose another "
                                     "encoding, or edit them in the hex view.")
                           .arg(fromUtf8(reading_.encoding));
    if (const std::size_t trailer = unknownTrailerBytes(stored, reading_.packing); trailer > 0)
        textProblem_ = unpackProblem_ =
            ValueText::tr("This value is read-only: the %1 stream is followed by %2 B of unknown data, which "
                          "saving would lose or invalidate. To edit the raw bytes, choose Read as > "
                          "Compression > not compressed.")
                .arg(fromCore(nameOf(reading_.packing)), countText(trailer));
    words_ = wordsOf(reading_, content_);
    isImage_ = viv::isImage(content_);
    isJava_ = isJavaStream(content_);
    longestLine_ = longestLineOf(text());
}

void ValueDocument::layOut() {
    constexpr std::size_t kReadable = 80; // a shorter line is read as it is
    const std::string_view text = text_.text;
    const std::size_t end = text.find_last_not_of(" \t\r\n") + 1; // 0: nothing but these
    if (reading_.syntax != Syntax::Json || reading_.asStored || end <= kReadable ||
        text.substr(0, end).find('\n') != std::string_view::npos)
        return;
    for (const Layout each : {Layout::Compact, Layout::Spaced}) {
        const JsonWalk line = walkJson(text.substr(0, end), each);
        if (line.faultAt) return;
        if (line.out != text.substr(0, end)) continue; // it would not come back the same
        line_ = each;
        lineEnd_ = text.substr(end);
        laidOut_ = walkJson(text, Layout::Indented).out;
        return;
    }
}

void ValueDocument::keepLayout(std::string text) {
    if (!line_ || ofText(text).bytes != raw_) return;
    laidOut_ = std::move(text);
    longestLine_ = longestLineOf(laidOut_);
}

BytesOrWhy ValueDocument::ofText(std::string_view text) const {
    if (text == this->text()) return {raw_ ? raw_ : zk::Buffer(std::string()), {}};
    if (!textProblem_.isEmpty()) return {{}, textProblem_};
    BytesOrWhy bytes = encoded(storedText(text), text_.mark, reading_.encoding);
    if (bytes) bytes.bytes = ofContent(*bytes.bytes);
    return bytes;
}

zk::Buffer ValueDocument::ofContent(std::string_view content) const {
    if (content == content_) return raw_;
    return packed(content, reading_.packing, raw_ ? std::string_view(*raw_) : std::string_view());
}

std::string ValueDocument::storedText(std::string_view text) const {
    if (!line_) return std::string(text);
    const JsonWalk walk = walkJson(text, *line_);
    return walk.faultAt ? std::string(text) : walk.out + lineEnd_; // Invalid JSON is stored as it was typed.
}

ValueDocument documentOf(const zk::Buffer& bytes, std::string_view path,
                         const std::optional<Reading>& chosen) {
    const std::string_view view = bytes ? std::string_view(*bytes) : std::string_view();
    if (chosen)
        if (ValueDocument document(bytes, *chosen); document.isDecompressed()) return document;
    return {bytes, readingOf(view, path)};
}

} // namespace viv
