#include "undo/record_file.h"

#include "base/checksum.h"
#include "base/text_file.h"
#include "undo/earlier_formats.h"

#include <atomic>
#include <cstdio>
#include <random>

namespace zk::undo {

namespace {

constexpr std::string_view kFileMagic = "VIVUNDO\n";
constexpr std::size_t kFileHeaderBytes = kFileMagic.size() + sizeof kFileVersion, kFrameBytes = 8;
// The first byte of a record's contents.
constexpr std::string_view kClearMarker("\0", 1), kEncryptedMarker = "\1", kInheritedMarker = "\2";

std::string fileHeader(std::int32_t version = kFileVersion) {
    std::string header(kFileMagic);
    jute::Writer(header).i32(version);
    return header;
}

std::string framedRecord(std::string_view marker, std::string_view contents) {
    std::string framed;
    jute::Writer out(framed);
    out.i32(static_cast<std::int32_t>(marker.size() + contents.size()));
    out.i32(static_cast<std::int32_t>(adler32(contents, adler32(marker))));
    framed.append(marker).append(contents);
    return framed;
}

Result<std::string> storedRecord(std::string_view record, Secrecy secrecy, const KeyRing& keys) {
    if (secrecy == Secrecy::Public) return framedRecord(kClearMarker, record);
    if (secrecy == Secrecy::Inherited) return framedRecord(kInheritedMarker, record);

    const Result<std::string> encrypted = keys.encrypt(record);
    if (!encrypted) return encrypted.error();
    return framedRecord(kEncryptedMarker, *encrypted);
}

Result<std::string> restoredRecord(std::string contents, const KeyRing& keys) {
    if (contents.starts_with(kEncryptedMarker)) return keys.decrypt(std::string_view(contents).substr(1));
    if (!contents.starts_with(kClearMarker) && !contents.starts_with(kInheritedMarker))
        return Error{Errc::Malformed, {}};

    contents.erase(0, 1);
    return contents;
}

} // namespace

Result<RecordWriter> RecordWriter::create(const std::string& path, std::shared_ptr<const KeyRing> keys) {
    auto file = storage::privateDisk()->createPrivate(path);
    if (!file) return file.error();
    const std::string header = fileHeader();
    if (auto written = (*file)->write(0, header); !written) return written.error();
    RecordWriter writer(std::move(*file), std::move(keys));
    writer.size_ = header.size();
    return writer;
}

Result<void> RecordWriter::add(std::string_view record, Secrecy secrecy) {
    const Result<std::string> stored = storedRecord(record, secrecy, *keys_);
    if (!stored) return stored.error();

    if (state_) state_ = file_->write(size_, *stored);
    size_ += stored->size();
    return state_;
}

Result<void> replaceRecordFile(const std::string& path, std::string_view record, Secrecy secrecy,
                               const KeyRing& keys) {
    const Result<std::string> stored = storedRecord(record, secrecy, keys);
    if (!stored) return stored.error();
    return storage::replaceFile(*storage::privateDisk(), path, fileHeader() + *stored,
                                {.permissions = {.isPrivate = true}});
}

Result<void> encryptRecordFile(const std::string& path, std::span<const std::string> records,
                               const KeyRing& keys, std::string_view publicRecord) {
    std::string bytes = fileHeader();
    if (!publicRecord.empty()) bytes += framedRecord(kClearMarker, publicRecord);
    for (const std::string& record : records) {
        const Result<std::string> stored = storedRecord(record, Secrecy::Confidential, keys);
        if (!stored) return stored.error();
        bytes += *stored;
    }
    return storage::replaceFile(*storage::privateDisk(), path, bytes, storage::kPrivateFile);
}

Result<std::vector<std::string>> readRecords(const std::string& path, const KeyRing& keys, std::size_t most) {
    const auto file = storage::systemDisk()->openToRead(path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    if (*size > kLargestFile) return tooLargeError(path, kLargestFile);

    std::uint64_t offset = kFileHeaderBytes;
    const auto header = (*file)->read(0, offset);
    if (!header) return header.error();
    const bool hasMarkers = *header != fileHeader(1), isEarlier = !hasMarkers || *header == fileHeader(2);
    if (!isEarlier && *header != fileHeader())
        return Error{Errc::Malformed, Core::tr("%1 is not an undo file of format version %2. It may have "
                                               "been written by a newer version of Vivarium.",
                                               path, kFileVersion)};

    std::vector<std::string> records;
    while (records.size() < most) {
        const auto frame = (*file)->read(offset, kFrameBytes);
        if (!frame) return frame.error();
        if (frame->size() < kFrameBytes) break;
        const auto length = loadBigEndian<std::uint32_t>(frame->data());
        if (length > *size - offset - kFrameBytes) break;

        auto record = (*file)->read(offset + kFrameBytes, length);
        if (!record) return record.error();
        if (adler32(*record) != loadBigEndian<std::uint32_t>(frame->data() + 4)) break;
        offset += kFrameBytes + length;

        if (hasMarkers) record = restoredRecord(std::move(*record), keys);
        if (!record && record.error().code == KeyErrc::Missing) return record.error();
        if (!record) break;
        records.push_back(std::move(*record));
    }

    if (isEarlier) return convertEarlierRecords(path, std::move(records));
    return records;
}

bool lacksKey(const std::string& path, const KeyRing& keys) {
    const auto records = readRecords(path, keys);
    return !records && records.error().code == KeyErrc::Missing;
}

bool predatesEncryption(const std::string& path) {
    const auto file = storage::systemDisk()->openToRead(path);
    if (!file) return false;

    constexpr std::size_t kMarkerOffset = kFileHeaderBytes + kFrameBytes;
    const auto start = (*file)->read(0, kMarkerOffset + 1);
    if (!start || !start->starts_with(kFileMagic)) return false;
    return start->starts_with(fileHeader(1)) ||
           (start->size() > kMarkerOffset && start->ends_with(kInheritedMarker));
}

std::vector<std::string> entriesOf(const std::string& folder, std::string_view suffix) {
    std::vector<std::string> paths;
    if (const auto names = storage::systemDisk()->list(folder))
        for (const std::string& name : *names)
            if (name.ends_with(suffix)) paths.push_back(folder + "/" + name);
    return paths;
}

std::string uniqueName(std::int64_t atMs) {
    static const unsigned kProcess = std::random_device()();
    static std::atomic<unsigned> count = 0;
    char name[64];
    std::snprintf(name, sizeof name, "%015lld-%08x-%08x", static_cast<long long>(atMs), kProcess, count++);
    return name;
}

std::string recoveredName(std::int64_t atMs) {
    char name[64];
    std::snprintf(name, sizeof name, "%015lld-recovered", static_cast<long long>(atMs));
    return name;
}

} // namespace zk::undo
