#include "undo/operation.h"

#include "base/path.h"
#include "undo/confidential.h"

#include <algorithm>

namespace zk::undo {

namespace {

std::string logFileIn(const std::string& folder) {
    return folder + std::string(kLogName);
}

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
    auto writer = RecordWriter::create(logFileIn(log->folder_), log->keys_);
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
    const auto records = readRecords(logFileIn(folder), *keys, 1);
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
    std::vector<std::string> folders = entriesOf(history.folder(), kOperationSuffix);
    std::ranges::reverse(folders);

    for (const std::string& folder : folders) {
        auto log = openInterrupted(folder, history.keys());
        if (log && !lacksKey(logFileIn(folder), *history.keys())) return log;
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

Result<void> OperationLog::add(const LogRecord& record, Secrecy secrecy) {
    if (!writer_) return {};

    Result<void> added = writer_->add(encodeLogRecord(record), secrecy);
    const Omitted omitted = std::holds_alternative<Intents>(record) ? Omitted::Intents : Omitted::Attempt;
    if (!added) (void)writer_->add(encodeLogRecord(omitted), Secrecy::Public);
    return added;
}

OperationLog::Contents OperationLog::read() const {
    Contents contents{.predatesEncryption = predatesEncryption(logFileIn(folder_))};
    plan::WantedZnodes intents;

    const auto records = readRecords(logFileIn(folder_), *keys_);
    for (std::size_t index = 1; records && index < records->size(); ++index) {
        std::optional<LogRecord> record = decodeLogRecord((*records)[index]);
        if (!record) continue;

        if (auto* part = std::get_if<Intents>(&*record)) {
            std::ranges::move(part->znodes, std::back_inserter(intents));
            if (!part->isLastPart) continue;
            contents.intents = std::exchange(intents, {});
            contents.omitted.intents = false;
        } else if (auto* attempt = std::get_if<plan::Attempt>(&*record)) {
            contents.attempts.push_back(std::move(*attempt));
        } else if (const auto* quota = std::get_if<QuotaChange>(&*record)) {
            contents.quota = *quota;
        } else if (const auto* acl = std::get_if<SubtreeAcl>(&*record)) {
            contents.subtreeAcl = *acl;
        } else if (std::get<Omitted>(*record) == Omitted::Intents) {
            contents.omitted.intents = true;
        } else {
            contents.omitted.attempts = true;
        }
    }
    return contents;
}

void OperationLog::encryptIfEarlier() const {
    const std::string path = logFileIn(folder_);
    if (!predatesEncryption(path)) return;
    const auto records = readRecords(path, *keys_);
    if (!records || records->empty()) return;

    const auto isConfidentialRecord = [](const std::string& bytes) {
        const std::optional<LogRecord> record = decodeLogRecord(bytes);
        return record && isConfidential(*record);
    };
    const Operation header = withoutValues(operation_);
    const std::span<const std::string> rest = std::span(*records).subspan(1);
    if (secrecyOf(header) == Secrecy::Confidential)
        (void)encryptRecordFile(path, *records, *keys_);
    else if (std::ranges::any_of(rest, isConfidentialRecord))
        (void)encryptRecordFile(path, rest, *keys_, encodeOperation(header));
}

void OperationLog::encryptEarlierLogs(const ChangeHistory& history) {
    for (const std::string& folder : entriesOf(history.folder(), kOperationSuffix)) {
        if (!predatesEncryption(logFileIn(folder))) continue;
        if (const auto log = openInterrupted(folder, history.keys())) log->encryptIfEarlier();
    }
}

void OperationLog::finish() {
    writer_.reset();
    std::error_code ignored;
    std::filesystem::remove(pathOf(logFileIn(folder_)), ignored);
    lock_.reset();
    std::filesystem::remove_all(pathOf(folder_), ignored);
}

} // namespace zk::undo
