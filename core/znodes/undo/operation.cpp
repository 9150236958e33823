#include "undo/operation.h"

#include "base/path.h"

namespace zk::undo {

namespace {

constexpr std::string_view kOperationSuffix = ".operation";
constexpr const char* kLogName = "/log";
// The first byte of each record after the first one.
constexpr std::int8_t kPlanRecord = 1, kAnnouncementRecord = 2;

std::string encodeOperation(const Operation& operation) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i32(static_cast<std::int32_t>(operation.kind));
    jute::write(out, operation.roots);
    jute::write(out, operation.others);
    out.boolean(operation.sameConnection);
    out.bytes(operation.connection);
    out.bytes(operation.place);
    out.i64(operation.atMs);
    writeOrigin(out, operation.origin);
    out.i32(operation.sessionTimeoutMs);
    return bytes;
}

std::optional<Operation> decodeOperation(std::string_view bytes) {
    jute::Reader in(bytes);
    Operation operation;
    const std::int32_t kind = in.i32();
    jute::read(in, operation.roots);
    jute::read(in, operation.others);
    operation.sameConnection = in.boolean();
    operation.connection = in.ustring();
    operation.place = in.ustring();
    operation.atMs = in.i64();
    operation.origin = readOrigin(in);
    if (in.left() > 0) operation.sessionTimeoutMs = in.i32(); // Earlier releases did not write it.
    if (!in.ok() || operation.roots.empty() || kind < 0 ||
        kind > static_cast<int>(Operation::Kind::CreateSequential))
        return {};
    operation.kind = static_cast<Operation::Kind>(kind);
    return operation;
}

// Returns the paths of a folder's entries whose names end with the suffix, oldest first.
} // namespace

Result<std::unique_ptr<OperationLog>> OperationLog::begin(const ChangeHistory& history, Operation operation) {
    const auto disk = storage::privateDisk();
    auto log = std::make_unique<OperationLog>();
    log->folder_ = history.folder() + "/" + uniqueName(operation.atMs) + std::string(kOperationSuffix);
    log->operation_ = std::move(operation);
    if (auto made = disk->makeDirectories(log->folder_); !made) return made.error();
    auto lock = disk->lock(log->folder_);
    if (!lock) return lock.error();
    log->lock_ = std::move(*lock);
    auto writer = RecordWriter::create(log->folder_ + kLogName);
    if (!writer) return writer.error();
    if (auto added = writer->add(encodeOperation(log->operation_)); !added) return added.error();
    log->writer_ = std::move(*writer);
    return log;
}

std::unique_ptr<OperationLog> OperationLog::openInterrupted(const std::string& folder) {
    // The log is created after the lock has been taken, so this cannot take the lock from an operation that
    // is starting.
    const auto records = readRecords(folder + kLogName, 1);
    const auto operation = records && !records->empty() ? decodeOperation(records->front()) : std::nullopt;
    if (!operation) return nullptr;
    auto lock = storage::privateDisk()->lock(folder);
    if (!lock) return nullptr;
    auto log = std::make_unique<OperationLog>();
    log->operation_ = *operation;
    log->folder_ = folder;
    log->lock_ = std::move(*lock);
    return log;
}

std::unique_ptr<OperationLog> OperationLog::takeInterrupted(const ChangeHistory& history) {
    for (const std::string& folder : entriesOf(history.folder(), kOperationSuffix))
        if (auto log = openInterrupted(folder)) return log;
    return nullptr;
}

std::vector<Operation> OperationLog::findInterrupted(const std::string& home) {
    std::vector<Operation> operations;
    for (const std::string& history : entriesOf(home, ""))
        for (const std::string& folder : entriesOf(history, kOperationSuffix))
            if (const auto log = openInterrupted(folder)) operations.push_back(log->operation());
    return operations;
}

Result<void> OperationLog::plan(std::size_t count, const std::function<acts::Image()>& next,
                                const std::vector<writes::Revision>& seen) {
    std::string revisions;
    jute::Writer out(revisions);
    for (const writes::Revision& revision : seen)
        writeRevision(out, revision);

    std::string bytes;
    jute::Writer(bytes).i8(kPlanRecord);
    return writer_ ? writer_->addImages(bytes, count, next, revisions) : Result<void>();
}

Result<void> OperationLog::announce(const acts::Image& before) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i8(kAnnouncementRecord);
    writeImage(out, before);
    return writer_ ? writer_->add(bytes) : Result<void>();
}

OperationLog::Contents OperationLog::read() const {
    Contents contents;
    const auto records = readRecords(folder_ + kLogName);
    for (std::size_t index = 1; records && index < records->size(); ++index) {
        jute::Reader in((*records)[index]);
        if (in.i8() == kPlanRecord) {
            if (acts::Images wanted = readStoredImages(in); in.ok()) contents.wanted = std::move(wanted);
            while (in.ok() && in.left() > 0)
                contents.seen.push_back(readRevision(in));
        } else if (acts::Image image = readStoredImage(in); in.ok()) {
            contents.announced.push_back(std::move(image));
        }
    }
    return contents;
}

void OperationLog::finish() {
    writer_.reset();
    std::error_code ignored;
    std::filesystem::remove(pathOf(folder_ + kLogName), ignored);
    lock_.reset();
    std::filesystem::remove_all(pathOf(folder_), ignored);
}

} // namespace zk::undo
