#include "undo/operation.h"

#include "base/path.h"
#include "undo/confidential.h"

#include <algorithm>

namespace zk::undo {

namespace {

constexpr const char* kLogName = "/log";
// The first byte of each record after the first one.
constexpr std::int8_t kPlanRecord = 1, kAnnouncementRecord = 2;
constexpr std::int8_t kPlanPartRecord = 3; // It has images that precede those of the kPlanRecord.
constexpr std::int8_t kOmittedPlanRecord = 4, kOmittedAnnouncementRecord = 5;
// A plan is written in parts of about this size, so that its values are not held in memory a second time.
constexpr std::size_t kPlanPartBytes = std::size_t{1} << 20;

// The first record should be readable without a key, so that an interruption can be reported at startup.
Operation withoutValues(Operation operation) {
    operation.origin = withoutReplacedText(std::move(operation.origin));
    return operation;
}

Secrecy secrecyOf(const Operation& operation) {
    return confidentialIf(std::ranges::any_of(operation.roots, hasSecret) ||
                          std::ranges::any_of(operation.others, hasSecret) ||
                          hasSecret(operation.origin.source));
}

std::string encodePlanRecord(std::int8_t type, const acts::Images& images,
                             const std::vector<writes::Revision>& seen = {}) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i8(type);
    writeImages(out, images);
    for (const writes::Revision& revision : seen)
        writeRevision(out, revision);
    return bytes;
}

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

} // namespace

Result<std::unique_ptr<OperationLog>> OperationLog::begin(const ChangeHistory& history, Operation operation) {
    const auto disk = storage::privateDisk();
    auto log = std::make_unique<OperationLog>();
    log->folder_ = history.folder() + "/" + uniqueName(operation.atMs) + std::string(kOperationSuffix);
    log->operation_ = withoutValues(std::move(operation));
    log->keys_ = history.keys();
    if (auto made = disk->makeDirectories(log->folder_); !made) return made.error();
    auto lock = disk->lock(log->folder_);
    if (!lock) return lock.error();
    log->lock_ = std::move(*lock);
    auto writer = RecordWriter::create(log->folder_ + kLogName, log->keys_);
    if (!writer) return writer.error();
    if (auto added = writer->add(encodeOperation(log->operation_), secrecyOf(log->operation_)); !added) {
        log->finish();
        return added.error();
    }
    log->writer_ = std::move(*writer);
    return log;
}

std::unique_ptr<OperationLog> OperationLog::openInterrupted(const std::string& folder,
                                                            const std::shared_ptr<const KeyRing>& keys) {
    // The log is created after the lock has been taken, so this cannot take the lock from an operation that
    // is starting.
    const auto records = readRecords(folder + kLogName, *keys, 1);
    const auto operation = records && !records->empty() ? decodeOperation(records->front()) : std::nullopt;
    if (!operation) return nullptr;
    auto lock = storage::privateDisk()->lock(folder);
    if (!lock) return nullptr;
    auto log = std::make_unique<OperationLog>();
    log->operation_ = *operation;
    log->folder_ = folder;
    log->keys_ = keys;
    log->lock_ = std::move(*lock);
    return log;
}

std::unique_ptr<OperationLog> OperationLog::takeInterrupted(const ChangeHistory& history) {
    for (const std::string& folder : entriesOf(history.folder(), kOperationSuffix)) {
        auto log = openInterrupted(folder, history.keys());
        if (log && !lacksKey(folder + kLogName, *history.keys())) return log;
    }
    return nullptr;
}

std::vector<Operation> OperationLog::findInterrupted(const std::string& home) {
    std::vector<Operation> operations;
    for (const ChangeHistory& history : ChangeHistory::allIn(home, std::make_shared<KeyRing>()))
        for (const std::string& folder : entriesOf(history.folder(), kOperationSuffix))
            if (const auto log = openInterrupted(folder, history.keys()))
                operations.push_back(log->operation());
    return operations;
}

Result<void> OperationLog::add(std::string_view record, Secrecy secrecy, std::int8_t omissionRecord) {
    if (!writer_) return {};
    // Anyone can read a quota, although its images have no ACL.
    if (operation_.kind == Operation::Kind::SetQuota) secrecy = secrecyOf(operation_);

    Result<void> added = writer_->add(record, secrecy);
    if (!added) (void)writer_->add(std::string(1, static_cast<char>(omissionRecord)), Secrecy::Public);
    return added;
}

Result<void> OperationLog::plan(Secrecy secrecy, std::size_t count, const std::function<acts::Image()>& next,
                                const std::vector<writes::Revision>& seen) {
    acts::Images part;
    std::size_t partBytes = 0;
    for (std::size_t index = 0; index < count; ++index) {
        partBytes += part.emplace_back(next()).size();
        if (partBytes < kPlanPartBytes) continue;

        if (auto added = add(encodePlanRecord(kPlanPartRecord, part), secrecy, kOmittedPlanRecord); !added)
            return added;
        part.clear();
        partBytes = 0;
    }
    return add(encodePlanRecord(kPlanRecord, part, seen), secrecy, kOmittedPlanRecord);
}

Result<void> OperationLog::announce(const acts::Image& before) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i8(kAnnouncementRecord);
    writeImage(out, before);
    return add(bytes, confidentialIf(isConfidential(before)), kOmittedAnnouncementRecord);
}

OperationLog::Contents OperationLog::read() const {
    Contents contents;
    contents.predatesEncryption = predatesEncryption(folder_ + kLogName);

    acts::Images planned;
    const auto records = readRecords(folder_ + kLogName, *keys_);
    for (std::size_t index = 1; records && index < records->size(); ++index) {
        jute::Reader in((*records)[index]);
        const std::int8_t type = in.i8();
        if (type == kPlanPartRecord || type == kPlanRecord)
            std::ranges::move(readStoredImages(in), std::back_inserter(planned));

        if (type == kPlanRecord && in.ok()) {
            contents.wanted = std::exchange(planned, {});
            contents.omitted.plan = false;
            while (in.ok() && in.left() > 0)
                contents.seen.push_back(readRevision(in));
        } else if (type == kAnnouncementRecord) {
            if (acts::Image image = readStoredImage(in); in.ok())
                contents.announced.push_back(std::move(image));
        } else if (type == kOmittedPlanRecord) {
            contents.omitted.plan = true;
        } else if (type == kOmittedAnnouncementRecord) {
            contents.omitted.states = true;
        }
    }
    return contents;
}

void OperationLog::encryptIfEarlier() const {
    const std::string path = folder_ + kLogName;
    if (!predatesEncryption(path) || operation_.kind == Operation::Kind::SetQuota) return;
    const auto records = readRecords(path, *keys_);
    if (!records || records->empty()) return;

    const Contents contents = read();
    const Operation header = withoutValues(operation_);
    if (secrecyOf(header) == Secrecy::Confidential)
        (void)encryptRecordFile(path, *records, *keys_);
    else if (isConfidential(contents.wanted) || isConfidential(contents.announced))
        (void)encryptRecordFile(path, std::span(*records).subspan(1), *keys_, encodeOperation(header));
}

void OperationLog::encryptEarlierLogs(const ChangeHistory& history) {
    for (const std::string& folder : entriesOf(history.folder(), kOperationSuffix)) {
        if (!predatesEncryption(folder + kLogName)) continue;
        if (const auto log = openInterrupted(folder, history.keys())) log->encryptIfEarlier();
    }
}

void OperationLog::finish() {
    writer_.reset();
    std::error_code ignored;
    std::filesystem::remove(pathOf(folder_ + kLogName), ignored);
    lock_.reset();
    std::filesystem::remove_all(pathOf(folder_), ignored);
}

} // namespace zk::undo
