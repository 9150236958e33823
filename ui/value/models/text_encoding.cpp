#include "ui/value/models/text_encoding.h"

#include "ui/bridge/text.h"
#include "ui/value/models/byte_order_mark.h"

#include <QCoreApplication>
#include <QStringDecoder>
#include <QStringEncoder>

#include <algorithm>

namespace viv {
namespace {

constexpr auto kStateless = QStringConverter::Flag::Stateless | QStringConverter::Flag::ConvertInitialBom;

struct EncodingText {
    Q_DECLARE_TR_FUNCTIONS(Encoding)
};

// Unlike QString::fromUtf8(), which drops a byte order mark.
QString wide(std::string_view text) {
    QStringDecoder decoder(QStringDecoder::Utf8, kStateless);
    return decoder(QByteArrayView(text.data(), qsizetype(text.size())));
}

bool isControl(unsigned char byte) {
    return (byte < 0x20 && byte != '\t' && byte != '\n' && byte != '\r') || byte == 0x7f;
}

// How many of the letters of two bytes are among the common ones of their character set, which stand in a
// range of their own; -1 where the bytes are no letters of the set.
double commonShare(std::string_view bytes, int from, int to, bool lowSeconds) {
    int letters = 0, common = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const auto first = static_cast<unsigned char>(bytes[i]);
        if (first < 0x80) continue;
        if (++i == bytes.size()) return -1;
        const auto second = static_cast<unsigned char>(bytes[i]);
        if (second < 0x40 || (!lowSeconds && second < 0xa1)) return -1;
        ++letters;
        // Punctuation stands below the letters and is as common.
        common += (first >= from && first <= to) || (first >= 0xa1 && first <= 0xa3);
    }
    return letters == 0 ? -1 : double(common) / letters;
}

bool looksLikeUtf16(std::string_view bytes, std::size_t zeroAt) {
    if (bytes.size() < 4 || bytes.size() % 2 != 0) return false;
    std::size_t zeros = 0, others = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
        if (bytes[i] == '\0') ++(i % 2 == zeroAt ? zeros : others);
    return others == 0 && zeros * 10 >= bytes.size() / 2 * 6;
}

} // namespace

const std::vector<std::string>& encodings() {
    static const std::vector<std::string> known = [] {
        std::vector<std::string> all;
        for (const char* name :
             {kUtf8, "UTF-16LE", "UTF-16BE", "GBK", "GB18030", "Big5", "Shift_JIS", "EUC-JP", "EUC-KR",
              "ISO-8859-1", "ISO-8859-15", "windows-1251", "windows-1252", "KOI8-R"})
            if (QStringDecoder(name).isValid() && QStringEncoder(name).isValid()) all.emplace_back(name);
        return all;
    }();
    return known;
}

std::string encodingOf(std::string_view bytes) {
    for (const char* marked : {"UTF-16LE", "UTF-16BE"})
        if (!byteOrderMarkOf(bytes, marked).empty() && decoded(bytes, marked).exact) return marked;
    if (isPlainText(bytes)) return kUtf8;
    if (looksLikeUtf16(bytes, 1) && decoded(bytes, "UTF-16LE").exact) return "UTF-16LE";
    if (looksLikeUtf16(bytes, 0) && decoded(bytes, "UTF-16BE").exact) return "UTF-16BE";
    if (std::any_of(bytes.begin(), bytes.end(),
                    [](char c) { return isControl(static_cast<unsigned char>(c)); }))
        return {};
    constexpr double kEnough = 0.8;
    if (commonShare(bytes, 0xb0, 0xd7, false) >= kEnough && decoded(bytes, "GBK").exact) return "GBK";
    if (commonShare(bytes, 0xa4, 0xc6, true) >= kEnough && decoded(bytes, "Big5").exact) return "Big5";
    return {};
}

bool fitsRememberedEncoding(std::string_view bytes, const std::string& encoding) {
    const bool isSingleByte =
        encoding.starts_with("ISO-8859-") || encoding.starts_with("windows-") || encoding == "KOI8-R";
    const bool isAscii = std::ranges::all_of(bytes, [](unsigned char byte) { return byte < 0x80; });
    if (isSingleByte && !isAscii && decoded(bytes, kUtf8).exact) return false;

    return decoded(bytes, encoding).exact;
}

Decoded decoded(std::string_view bytes, const std::string& encoding) {
    Decoded result;
    result.mark = byteOrderMarkOf(bytes, encoding);
    const std::string_view rest = bytes.substr(result.mark.size());
    QStringDecoder decoder(encoding.c_str(), kStateless);
    if (!decoder.isValid()) return result;
    const QString text = decoder(QByteArrayView(rest.data(), qsizetype(rest.size())));
    result.text = text.toStdString();
    const BytesOrWhy back = encoded(result.text, result.mark, encoding);
    result.exact = back && *back.bytes == bytes;
    return result;
}

BytesOrWhy encoded(std::string_view text, const std::string& mark, const std::string& encoding) {
    if (encoding == kUtf8) {
        // Nothing to convert; but is it UTF-8?
        if (wide(text).toStdString() == text) return {mark + std::string(text), {}};
        return {{}, EncodingText::tr("The text is not valid UTF-8.")};
    }
    QStringEncoder encoder(encoding.c_str(), QStringConverter::Flag::Stateless);
    if (!encoder.isValid())
        return {{}, EncodingText::tr("This build does not support the encoding %1.").arg(fromUtf8(encoding))};
    const QString wanted = wide(text);
    const QByteArray bytes = encoder(wanted);
    QStringDecoder decoder(encoding.c_str(), kStateless);
    const QString got = decoder(bytes);
    if (got == wanted) return {mark + bytes.toStdString(), {}};
    const auto end = std::mismatch(wanted.begin(), wanted.end(), got.begin(), got.end()).first;
    const qsizetype at = std::min(qsizetype(end - wanted.begin()), wanted.size() - 1);
    const qsizetype line = wanted.left(at).count(QLatin1Char('\n')) + 1;
    const char32_t letter = wanted[at].isHighSurrogate() && at + 1 < wanted.size()
                                ? QChar::surrogateToUcs4(wanted[at], wanted[at + 1])
                                : char32_t(wanted[at].unicode());
    return {
        {},
        EncodingText::tr(
            "The character “%2” on line %3 cannot be encoded in %1. Remove it, or choose another encoding.")
            .arg(fromUtf8(encoding), QString::fromUcs4(&letter, 1), QString::number(line))};
}

} // namespace viv
