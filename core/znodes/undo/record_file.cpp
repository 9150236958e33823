#include "undo/record_file.h"

#include "base/checksum.h"
#include "base/text_file.h"

#include <atomic>
#include <cstdio>
#include <random>

namespace zk::undo {

namespace {

constexpr std::string_view kFileMagic = "VIVUNDO\n";
constexpr std::size_t kFrameBytes = 8;

std::string fileHeader() {
    std::string header(kFileMagic);
    jute::Writer(header).i32(kFileVersion);
    return header;
}

std::string recordFrame(std::uint64_t length, std::uint32_t checksum) {
    std::string frame;
    jute::Writer out(frame);
    out.i32(static_cast<std::int32_t>(length));
    out.i32(static_cast<std::int32_t>(checksum));
    return frame;
}

std::string framedRecord(std::string_view record) {
    return recordFrame(record.size(), adler32(record)).append(record);
}

} // namespace

Result<RecordWriter> RecordWriter::create(const std::string& path) {
    auto file = storage::privateDisk()->createPrivate(path);
    if (!file) return file.error();
    const std::string header = fileHeader();
    if (auto written = (*file)->write(0, header); !written) return written.error();
    RecordWriter writer(std::move(*file));
    writer.size_ = header.size();
    return writer;
}

Result<void> RecordWriter::add(std::string_view record) {
    const std::string framed = framedRecord(record);
    if (state_) state_ = file_->write(size_, framed);
    size_ += framed.size();
    return state_;
}

// The frame is written last. Until then it consists of zeros, which readers take for a damaged record.
Result<void> RecordWriter::addImages(std::string_view prefix, std::size_t count,
                                     const std::function<acts::Image()>& next, std::string_view suffix) {
    constexpr std::size_t kPieceBytes = std::size_t{1} << 20;
    const std::uint64_t start = size_;
    size_ += kFrameBytes;

    std::uint32_t checksum = 1;
    std::string piece(prefix);
    const auto flush = [&] {
        checksum = adler32(piece, checksum);
        if (state_) state_ = file_->write(size_, piece);
        size_ += piece.size();
        piece.clear();
    };

    jute::Writer(piece).i32(static_cast<std::int32_t>(count));
    for (std::size_t index = 0; index < count; ++index) {
        if (piece.size() >= kPieceBytes) flush();
        jute::Writer out(piece);
        writeImage(out, next());
    }
    piece += suffix;
    flush();

    if (state_) state_ = file_->write(start, recordFrame(size_ - start - kFrameBytes, checksum));
    return state_;
}

Result<void> replaceRecordFile(const std::string& path, std::string_view record) {
    return storage::replaceFile(*storage::privateDisk(), path, fileHeader() + framedRecord(record),
                                {.permissions = {.isPrivate = true}, .syncs = false});
}

Result<std::vector<std::string>> readRecords(const std::string& path, std::size_t most) {
    const auto file = storage::systemDisk()->openToRead(path);
    if (!file) return file.error();
    const auto size = (*file)->size();
    if (!size) return size.error();
    if (*size > kLargestFile) return tooLargeError(path, kLargestFile);

    std::uint64_t offset = kFileMagic.size() + sizeof kFileVersion;
    const auto header = (*file)->read(0, offset);
    if (!header) return header.error();
    if (header->size() < offset || !header->starts_with(kFileMagic) ||
        loadBigEndian<std::int32_t>(header->data() + kFileMagic.size()) != kFileVersion)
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
        records.push_back(std::move(*record));
    }
    return records;
}

void writeImage(jute::Writer& out, const acts::Image& image) {
    out.bytes(image.path);
    jute::write(out, image.bytes);
    jute::write(out, image.acl);
    jute::write(out, image.stat);
    out.boolean(image.deleted);
}

acts::Image readStoredImage(jute::Reader& in) {
    acts::Image image;
    jute::read(in, image.path);
    jute::read(in, image.bytes);
    jute::read(in, image.acl);
    jute::read(in, image.stat);
    image.deleted = in.boolean();
    return image;
}

void writeImages(jute::Writer& out, const acts::Images& images) {
    out.i32(static_cast<std::int32_t>(images.size()));
    for (const acts::Image& image : images)
        writeImage(out, image);
}

acts::Images readStoredImages(jute::Reader& in) {
    acts::Images images;
    for (std::int32_t left = in.count(); left > 0 && in.ok(); --left)
        images.push_back(readStoredImage(in));
    return images;
}

void writeRevision(jute::Writer& out, const writes::Revision& revision) {
    out.i64(revision.czxid.value);
    out.i32(revision.version);
    out.i32(revision.aversion);
}

writes::Revision readRevision(jute::Reader& in) {
    return {Zxid(in.i64()), in.i32(), in.i32()};
}

void writeOrigin(jute::Writer& out, const Origin& origin) {
    out.i32(static_cast<std::int32_t>(origin.kind));
    out.bytes(origin.source);
}

Origin readOrigin(jute::Reader& in) {
    if (in.left() == 0) return {};
    return {static_cast<Origin::Kind>(in.i32()), std::string(in.ustring())};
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

} // namespace zk::undo
