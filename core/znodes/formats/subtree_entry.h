// Declarations that the parsers of export files share. See subtree_file.h.
#pragma once

#include "acts/znode_kind.h"
#include "base/result.h"
#include "formats/subtree_file.h"

#include <boost/json/value.hpp>

#include <initializer_list>
#include <memory>
#include <optional>
#include <string_view>

namespace zk::formats {

inline constexpr std::string_view kLinesBegin = "vivarium-branch ", kJsonVersion = "vivariumBranch";
// The text form announces its last line, so that a truncated file is detected. Both lines are comments, which
// handwritten files do not need.
inline constexpr std::string_view kLinesEndNotice =
                                      "# This file is complete only if it has the line \"# end of export\".",
                                  kLinesEnd = "# end of export";
inline constexpr std::string_view kLinesValuesOnly = "values-only", kLinesChroot = "chroot ",
                                  kLinesOmitted = "# Omitted: ";
inline constexpr std::string_view kLinesEphemeral = "# Ephemeral, not exported: ",
                                  kLinesQuota = "# Quota, not exported: ";
// This comment distinguishes an export that needs no counter from one that has omitted its counters.
inline constexpr std::string_view kLinesCountersNotice =
    "# Sequence counters are included if they are needed.";
// A file of version 3 always has its counters. Other versions state whether they do.
inline constexpr int kVersionWithCounters = 3, kFirstVersionWithEscapes = 4;

struct EntriesRead {
    // Unknown applies to a file that may be handwritten.
    enum class Counters { Unknown, Recorded, Lost };

    acts::Images entries;
    std::vector<int> lines; // The first line of each entry. Empty for JSON.
    Sentence problem;       // The first error, with its position.
    Sentence warning;       // The user should see this before importing the entries.
    std::vector<subtrees::Omission> omissions = {};
    std::vector<std::string> quotas = {};
    Counters counters = Counters::Unknown;
    bool valuesOnly = false;
    std::int64_t version = 0; // It is 0 for the files of other programs.
    std::optional<std::string> chroot = {};
};
// Completes the entries of one of Vivarium's own files. Unless the file has only values, an entry without an
// ACL gets the open one. The escape sequences in ACLs are resolved. `omitted` is the number of znodes that
// the export could not read.
void completeEntries(EntriesRead& read, std::size_t omitted);
// Records the chroot of the export, which is "/" if it had none. Fails if it is invalid or repeated.
Result<void> setChroot(EntriesRead& read, std::string_view path);
// Records that the export has skipped a znode. It ignores an invalid path.
void addOmission(EntriesRead& read, std::string_view path, bool isEphemeral);

// Returns true if a server may have generated the name of one of the znodes.
bool hasSequentialNames(const acts::Images& znodes);
// Returns the warning for a source without sequence counters.
Sentence missingCountersWarning();

// Parses one format from UTF-8 text that arrives in pieces. Use each object on one thread at a time.
class ExportParser {
  public:
    virtual ~ExportParser() = default;
    // Parses the next piece, which may end anywhere. Returns false if an error makes the rest irrelevant.
    virtual bool add(std::string_view text) = 0;
    // Ends the input, and returns the result. Call it once.
    virtual EntriesRead finish() = 0;
};
std::unique_ptr<ExportParser> makeLinesParser();
// The first character of the text other than white space must be an opening brace.
std::unique_ptr<ExportParser> makeJsonParser();
// The first character of the text other than white space must be an opening bracket.
std::unique_ptr<ExportParser> makeZooNavigatorParser();
EntriesRead entriesOfZkui(std::string_view text);

// Returns true if the text, which may be only the start of a file, has zkui's header or its kind of lines.
bool isZkuiExport(std::string_view text);
// Fails if the znode with this number and path exceeds kMaxImportZnodes or kMaxImportDepth.
Result<void> checkImportLimits(std::size_t number, std::string_view path);

// Fails at the first key that is not among the known ones.
Result<void> checkKeys(const boost::json::object& object, std::initializer_list<std::string_view> known);

// Parses an ACL entry such as "digest:alice:hash:cdrwa". The id may contain colons.
std::optional<jute::Acl> aclFrom(std::string_view word);
// Makes the image a TTL znode. Returns false if a server would reject this time to live.
bool setTtl(acts::Image& image, std::int64_t ms);
// Sets the image's sequence counter. Returns an error that quotes `text` if the number is invalid.
Result<void> setCounter(acts::Image& image, std::int64_t counter, std::string_view text);
// Fails unless this format version is supported.
Result<void> checkSubtreeFileVersion(std::int64_t version);

} // namespace zk::formats
