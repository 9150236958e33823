// The reader for all text files that users write or edit. It accepts UTF-8, and UTF-16 with a byte order
// mark. Lines may end in LF, CR LF or CR. The result is always UTF-8 with LF.
// Bytes that are not valid UTF-8 are passed on unchanged; see isUtf8() in base/characters.h.
//
// The functions keep no state and may be called on any thread. Those that read a file block.
#pragma once

#include "base/result.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace zk {

// Decodes text that arrives in pieces. Use each object on one thread at a time.
class TextDecoder {
  public:
    // Appends the decoded text to `out`. An incomplete character is kept for the next call.
    void add(std::string_view bytes, std::string& out);
    // Appends whatever was kept. Call it once, at the end of the input.
    void finish(std::string& out);
    // Returns true if bytes were kept that cannot be decoded until more arrive.
    bool needsMore() const { return !kept_.empty(); }

  private:
    enum class Encoding { Unknown, Utf8, Utf16Little, Utf16Big };

    void readByteOrderMark();
    void decodeBuffered(std::string& out);
    void appendLines(std::string_view text, std::string& out);

    std::string kept_;
    Encoding encoding_ = Encoding::Unknown;
    bool afterReturn_ = false;
};

// Decodes a whole file's contents.
std::string decodeText(std::string_view bytes);

// Passes a file's bytes to `take` in pieces, until the file ends or `take` returns false. Pipes work too.
// Fails if the file cannot be read, or with errc::file_too_large if it has more than `limitBytes`. The size
// of a regular file is checked before anything is read. Every error names the file.
Result<void> readPieces(const std::string& file, std::uint64_t limitBytes,
                        const std::function<bool(std::string_view bytes)>& take);
// Returns a file's bytes unchanged. It fails like readPieces(), or if there is not enough memory.
Result<std::string> readBytes(const std::string& file, std::uint64_t limitBytes);
// Returns a file's decoded text. It fails like readBytes(), or with Errc::Malformed if the file starts with
// binary data. If `startsWell` is given and returns false for the first 64 KiB, only those are returned, so
// that the caller can reject a large file of the wrong kind without reading it.
Result<std::string> readTextFile(const std::string& file, std::uint64_t limitBytes,
                                 bool (*startsWell)(std::string_view start) = nullptr);

// Returns the error for a file that contains zero bytes: binary data, or text in an unsupported encoding.
Error notTextError(const std::string& file);
// Returns the error for input that exceeds its limit.
Error tooLargeError(const std::string& file, std::uint64_t limitBytes);

inline constexpr std::uint64_t kMiB = 1024 * 1024;
// The limit for configuration files, identity files and the like.
inline constexpr std::uint64_t kSmallFileLimit = 4 * kMiB;

} // namespace zk
