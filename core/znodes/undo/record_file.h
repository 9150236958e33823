// The file format of the undo history and of operation logs.
//
// A file starts with the eight bytes "VIVUNDO\n" and a version number. Records follow, each with its length
// and the Adler-32 of its contents. Numbers are 32 bits and big-endian, and the contents are in ZooKeeper's
// jute encoding. A record that is cut short or damaged ends the file. Only the owner can read a file.
//
// All calls block. Use each object on one thread at a time.
#pragma once

#include "acts/image.h"
#include "jute/archive.h"
#include "storage/disk.h"
#include "undo/history.h"

namespace zk::undo {

inline constexpr std::int32_t kFileVersion = 1;
inline constexpr std::uint64_t kLargestFile = std::uint64_t{1} << 30; // The limit is in bytes.

// Writes a new file. The records survive the end of the process as soon as add() returns, but they are not
// synced.
class RecordWriter {
  public:
    // Replaces any file at the path.
    static Result<RecordWriter> create(const std::string& path);
    // After one call has failed, all later ones fail too.
    Result<void> add(std::string_view record);
    // Adds one record that consists of `prefix`, the encoding of writeImages(), and `suffix`. It is written
    // in pieces, so that the values are not held in memory a second time. `next` is called once for each
    // image.
    Result<void> addImages(std::string_view prefix, std::size_t count,
                           const std::function<acts::Image()>& next, std::string_view suffix = {});

  private:
    explicit RecordWriter(std::unique_ptr<storage::File> file) : file_(std::move(file)) {}

    std::unique_ptr<storage::File> file_;
    std::uint64_t size_ = 0;
    Result<void> state_;
};

// Atomically replaces a file with one that contains only this record. The file is not synced.
Result<void> replaceRecordFile(const std::string& path, std::string_view record);

// Returns a file's intact records, up to `most`. Fails if the file cannot be read, is too large or has
// another format or version.
Result<std::vector<std::string>> readRecords(const std::string& path, std::size_t most = SIZE_MAX);

// These encode and decode the images of znodes. After malformed input, the reader's ok() is false.
void writeImage(jute::Writer& out, const acts::Image& image);
acts::Image readStoredImage(jute::Reader& in);
void writeImages(jute::Writer& out, const acts::Images& images);
acts::Images readStoredImages(jute::Reader& in);
// A revision consists of the czxid, the version and the ACL version.
void writeRevision(jute::Writer& out, const writes::Revision& revision);
writes::Revision readRevision(jute::Reader& in);
// An origin consists of its kind and its source. It is unknown if the record has ended, as those of earlier
// releases do.
void writeOrigin(jute::Writer& out, const Origin& origin);
Origin readOrigin(jute::Reader& in);

// Returns the sorted paths of the entries in `folder` whose names have this suffix.
std::vector<std::string> entriesOf(const std::string& folder, std::string_view suffix);

// Returns a file name that is unique across processes, and that sorts by the time, which is in milliseconds
// since 1970.
std::string uniqueName(std::int64_t atMs);

} // namespace zk::undo
