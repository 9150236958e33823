#include "base/text_file.h"

#include "base/path.h"

#include <boost/endian/conversion.hpp>
#include <boost/nowide/utf/convert.hpp>

#include <cerrno>
#include <fstream>
#include <new>
#include <utility>

namespace zk {

namespace {

namespace errc = boost::system::errc;

constexpr std::size_t kTextPieceBytes = 64 * 1024;
constexpr std::string_view kUtf8Mark = "\xEF\xBB\xBF", kUtf16LittleMark = "\xFF\xFE",
                           kUtf16BigMark = "\xFE\xFF";

Error cannotRead(const std::string& file, errc::errc_t cause) {
    const boost::system::error_code code = errc::make_error_code(cause);
    return {code, Core::tr("Cannot read %1: %2. Check the path and the file's permissions.", file, code)};
}

// Calls `read`, and converts std::bad_alloc to an error that names the file.
template <class Read>
Result<std::string> ifMemoryAllows(const std::string& file, const Read& read) {
    try {
        return read();
    } catch (const std::bad_alloc&) {
        return Error{errc::make_error_code(errc::not_enough_memory),
                     Core::tr("There is not enough memory to read %1.", file)};
    }
}

} // namespace

// Leaves the encoding unknown while the bytes may be an incomplete mark.
void TextDecoder::readByteOrderMark() {
    for (const auto& [mark, encoding] :
         {std::pair(kUtf8Mark, Encoding::Utf8), std::pair(kUtf16LittleMark, Encoding::Utf16Little),
          std::pair(kUtf16BigMark, Encoding::Utf16Big)}) {
        if (kept_.starts_with(mark)) {
            kept_.erase(0, mark.size());
            encoding_ = encoding;
            return;
        }
        if (mark.starts_with(kept_)) return;
    }
    encoding_ = Encoding::Utf8;
}

void TextDecoder::appendLines(std::string_view text, std::string& out) {
    while (!text.empty()) {
        if (std::exchange(afterReturn_, false) && text.front() == '\n') text.remove_prefix(1);
        const std::size_t end = text.find('\r');
        out += text.substr(0, end);
        if (end == std::string_view::npos) return;
        out += '\n';
        afterReturn_ = true;
        text.remove_prefix(end + 1);
    }
}

void TextDecoder::decodeBuffered(std::string& out) {
    if (encoding_ == Encoding::Utf8) return appendLines(std::exchange(kept_, {}), out);

    const auto load =
        encoding_ == Encoding::Utf16Big ? boost::endian::load_big_u16 : boost::endian::load_little_u16;
    std::u16string units;
    for (std::size_t at = 0; at + 1 < kept_.size(); at += 2)
        units += static_cast<char16_t>(load(reinterpret_cast<const unsigned char*>(&kept_[at])));
    if (!units.empty() && boost::nowide::utf::utf_traits<char16_t>::is_first_surrogate(units.back()))
        units.pop_back();

    kept_.erase(0, 2 * units.size());
    appendLines(boost::nowide::utf::convert_string<char>(units.data(), units.data() + units.size()), out);
}

void TextDecoder::add(std::string_view bytes, std::string& out) {
    if (encoding_ == Encoding::Utf8) return appendLines(bytes, out);

    kept_ += bytes;
    if (encoding_ == Encoding::Unknown) readByteOrderMark();
    if (encoding_ != Encoding::Unknown) decodeBuffered(out);
}

void TextDecoder::finish(std::string& out) {
    if (!std::exchange(kept_, {}).empty()) out += "\xEF\xBF\xBD"; // U+FFFD replaces an incomplete character.
}

std::string decodeText(std::string_view bytes) {
    TextDecoder decoder;
    std::string text;
    decoder.add(bytes, text);
    decoder.finish(text);
    return text;
}

Error notTextError(const std::string& file) {
    return {Errc::Malformed,
            Core::tr("%1 is not a text file in UTF-8. Check that it is the right file, and save it as UTF-8.",
                     file)};
}

Error tooLargeError(const std::string& file, std::uint64_t limitBytes) {
    const std::string limit = limitBytes % kMiB == 0 ? std::to_string(limitBytes / kMiB) + " MiB"
                                                     : std::to_string(limitBytes / 1024) + " KiB";
    return {errc::make_error_code(errc::file_too_large),
            Core::tr("%1 is larger than the limit of %2. Check that it is the right file.", file, limit)};
}

Result<void> readPieces(const std::string& file, std::uint64_t limitBytes,
                        const std::function<bool(std::string_view bytes)>& take) {
    const std::filesystem::path path = pathOf(file);
    std::error_code unknown;
    if (std::filesystem::is_directory(path, unknown)) return cannotRead(file, errc::is_a_directory);
    if (const auto size = std::filesystem::file_size(path, unknown); !unknown && size > limitBytes)
        return tooLargeError(file, limitBytes);

    errno = 0;
    std::ifstream in(path, std::ios::binary);
    if (!in) return cannotRead(file, errno != 0 ? static_cast<errc::errc_t>(errno) : errc::io_error);

    std::string piece(kTextPieceBytes, '\0');
    for (std::uint64_t total = 0; in;) {
        in.read(piece.data(), std::ssize(piece));
        if (in.bad()) return cannotRead(file, errc::io_error);
        const auto count = static_cast<std::size_t>(in.gcount());
        if ((total += count) > limitBytes) return tooLargeError(file, limitBytes);
        if (count > 0 && !take({piece.data(), count})) break;
    }
    return {};
}

Result<std::string> readBytes(const std::string& file, std::uint64_t limitBytes) {
    return ifMemoryAllows(file, [&]() -> Result<std::string> {
        std::string all;
        const auto done = readPieces(file, limitBytes, [&](std::string_view bytes) {
            all += bytes;
            return true;
        });
        if (!done) return done.error();
        return all;
    });
}

Result<std::string> readTextFile(const std::string& file, std::uint64_t limitBytes,
                                 bool (*startsWell)(std::string_view start)) {
    return ifMemoryAllows(file, [&]() -> Result<std::string> {
        TextDecoder decoder;
        std::string text;
        bool binary = false;

        const auto done = readPieces(file, limitBytes, [&](std::string_view bytes) {
            const bool first = text.empty();
            decoder.add(bytes, text);
            binary = first && text.find('\0') != std::string::npos;
            return !binary && (!first || startsWell == nullptr || startsWell(text));
        });
        if (!done) return done.error();
        if (binary) return notTextError(file);

        decoder.finish(text);
        return text;
    });
}

} // namespace zk
