// The file format of a saved Space scan. Version 1 is one JSON object; the manual page formats.md lists its
// keys. It has paths and sizes, but no values. The functions keep no state and may be called on any thread.
#pragma once

#include "base/text_file.h"
#include "queries/space_summary.h"

namespace zk::formats {

inline constexpr int kSpaceFileVersion = 1;
// The largest file that is read, in bytes. The limits of a SpaceSummary keep every file smaller.
inline constexpr std::uint64_t kSpaceFileLimit = 32 * kMiB;

// Returns the contents of the file for a complete scan.
std::string writeSpaceFile(const queries::SpaceSummary& scan);
// Parses the contents of a file. Fails with Errc::Malformed if they are invalid or have a newer version.
Result<queries::SpaceSummary> readSpaceFile(std::string_view text);
// Reads a file from the disk. Every error names the file. This function blocks.
Result<queries::SpaceSummary> openSpaceFile(const std::string& file);

} // namespace zk::formats
