// Reads and writes recording files: JSON Lines, with one event per line in chronological order.
// resources/help/formats.md describes the format. Files whose names end in .gz are compressed.
//
// These functions block, possibly for a second. They may be called from any thread.
#pragma once

#include "recording/recorded.h"

#include <string>
#include <string_view>

namespace zk::recording {

// The format version that is written. Version 2 added the Logged event, version 3 changes of the members,
// version 4 the user's writes, and version 5 unknown IDs and zxids. Every version can be read.
inline constexpr int kVersion = 5;
inline constexpr std::size_t kMostBytes = std::size_t(512) << 20; // The limit for the uncompressed text.

std::string write(const Recorded& recorded);
// Fails with Errc::Malformed if the text is not a recording, has an unsupported version, or is truncated or
// corrupt. `file` is used only in the error message.
Result<Recorded> read(std::string_view text, const std::string& file);

// Writes the file atomically, replacing any existing file.
Result<void> save(const Recorded& recorded, const std::string& file);
Result<Recorded> open(const std::string& file);

} // namespace zk::recording
