// The export format of a subtree. It has two forms: text lines, which suit diff tools, and JSON. Both
// can hold any bytes. The export files of zkui and ZooNavigator can be read too. The manual page formats.md
// describes all formats. The functions keep no state and may be called on any thread.
#pragma once

#include "subtrees/subtree_contents.h"

#include <boost/json/fwd.hpp>

#include <string>
#include <string_view>

namespace zk::formats {

// The version that is written. Version 2 added exports without ACLs, version 3 sequence counters, and version
// 4 the chroot and escape sequences.
inline constexpr int kSubtreeFileVersion = 4;
// The largest export file that is read, in bytes.
inline constexpr std::uint64_t kSubtreeFileLimit = std::uint64_t{1} << 30;
// The limits of a folder, or of a file from zkui or ZooNavigator: its number of znodes, and the number of
// names in a path. In Vivarium's own files, only the depth of a znode whose parent is not in the file is
// limited.
inline constexpr std::size_t kMaxImportZnodes = 500'000, kMaxImportDepth = 100;

enum class ExportForm { Text, Json };
// Receives the next piece of a text. It returns false to stop the writer.
using TextSink = std::function<bool(std::string_view piece)>;

// Returns an object with "path", "reason" and "expected" for each omission.
boost::json::array omissionsJson(const std::vector<subtrees::Omission>& omissions);
// Returns the form that the extension of a file name selects.
ExportForm exportFormOf(std::string_view file);
// Passes an export to `sink` in pieces of whole znodes, so that its text is never in memory as a whole.
// Returns the number of bytes. If `sink` is null, the bytes are only counted.
std::uint64_t writeSubtree(const subtrees::SubtreeContents& branch, ExportForm form, const TextSink& sink);
// Fails if the export is incomplete and the file has contents, which may be a good backup. This function
// blocks.
Result<void> checkExportTarget(const std::string& file, const subtrees::SubtreeContents& branch);
// Writes an export file, and returns its size. Only this user can read it, except that a replaced file keeps
// its owner and mode if the export is known to have no protected data. If checkExportTarget() or writing
// fails, if the file would exceed kSubtreeFileLimit, or if writing is stopped, an existing file is unchanged.
// This function blocks.
Result<std::uint64_t> saveSubtreeFile(const std::string& file, const subtrees::SubtreeContents& branch,
                                      ExportForm form, const scheduling::Stopped& stopped = {});
// Writes one value to a file. Only this user can read it, except that a replaced file keeps its owner and
// mode if `isPublic`, which means that everyone may read the znode. This function blocks.
Result<void> saveZnodeValue(const std::string& file, std::string_view bytes, bool isPublic);

struct SubtreeFile {
    // The znodes of a zkui file, a folder or a values-only export have an empty ACL, which means "not
    // specified". A comparison ignores it. An export from a chroot may contain /zookeeper.
    subtrees::SubtreeContents branch;
    Sentence problem;            // Says what is wrong and where. If it is set, the subtree is empty.
    Sentence warning = {};       // Describes what is skipped, or is valid but probably a mistake.
    Sentence importWarning = {}; // Describes a problem that arises only if the znodes are written.
};
// Returns both messages as one. Either may be empty.
Sentence joinWarnings(const Sentence& first, const Sentence& second);
// Parses the contents of an export file, whose format it detects. The contents are UTF-8 text, or a gzip
// stream of at most kUnpackedAtMost bytes of text.
SubtreeFile readSubtreeFile(std::string_view text);
// Reads an export file from the disk, in any encoding that TextDecoder accepts, or compressed with gzip. The
// problem names the file. This function blocks.
SubtreeFile openSubtreeFile(const std::string& file);

} // namespace zk::formats
