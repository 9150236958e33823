// The tolerant log reader of inspect, and its parsers of filters, zxids and times.
#include "input.h"
#include "targets.h"

#include "inspect/moment.h"
#include "inspect/operations.h"
#include "inspect/timeline.h"
#include "storage/log_file.h"
#include "storage/memory_disk.h"

namespace zk::fuzz {

namespace {

std::shared_ptr<const inspect::DataDirectory> inspectedLogs(const std::vector<std::string_view>& logs) {
    const auto disk = std::make_shared<storage::MemoryDisk>();
    require(disk->makeDirectories("data").has_value());
    inspect::Files files;
    for (const std::string_view bytes : logs) {
        const std::string path = "data/log." + std::to_string(files.logs.size() + 1);
        require(storage::replaceFile(*disk, path, bytes).has_value());
        files.logs.push_back({path, Zxid(static_cast<std::int64_t>(files.logs.size()) + 1), bytes.size()});
    }
    const auto directory = inspect::DataDirectory::open(disk, std::move(files));
    require(directory.has_value());
    return *directory;
}

// Corrects the checksums, so that changed bytes reach the decoder and the rules for overlapping logs.
std::string withValidChecksums(std::string_view bytes) {
    std::string log(bytes);
    for (std::size_t at = storage::kLogHeader; at + storage::kRecordFraming <= log.size();) {
        const std::size_t length = loadBigEndian<std::uint32_t>(log.data() + at + storage::kChecksum);
        if (length == 0 || length > log.size() - at - storage::kRecordFraming) break;
        storeBigEndian(
            log.data() + at,
            std::uint64_t{adler32(std::string_view(log).substr(at + storage::kRecordHeader, length))});
        at += length + storage::kRecordFraming;
    }
    return log;
}

void requireReadableRows(const std::shared_ptr<const inspect::DataDirectory>& directory,
                         const inspect::Filter& filter) {
    const auto selection = inspect::Selection::of(directory, filter);
    require(selection.has_value());
    const auto rows = (*selection)->rows(0, SIZE_MAX);
    require(rows.has_value() && rows->size() == (*selection)->size());
    if (!rows->empty()) require((*rows)[(*selection)->rowOf(rows->back().zxid)].zxid == rows->back().zxid);
}

std::string logOfOneDeletion() {
    const std::string txn =
        jute::encode(jute::Txn{{1, 1, Zxid(7, 18), 1'772'366'400'000, 2}, jute::DeleteTxn{"/app/a"}, {}});
    std::string log("ZKLG");
    log.resize(storage::kLogHeader + storage::kChecksum);
    jute::Writer(log).bytes(txn);
    return withValidChecksums(log + storage::kEndOfRecord);
}

} // namespace

void inspectLog(std::string_view bytes) {
    const std::string valid = withValidChecksums(bytes);
    const auto directory = inspectedLogs({bytes, valid});
    for (inspect::Position position = 0; position < directory->size(); ++position) {
        require(directory->countUpTo(directory->zxidAt(position)) == position + 1);
        require(directory->lastAt(directory->timeAt(position)) >= position);
    }
    for (const inspect::Damage& damage : directory->damage())
        require(damage.next <= directory->size() && damage.offset + damage.bytes <= bytes.size());
    for (const inspect::Gap& gap : directory->gaps())
        require(directory->zxidAt(gap.next - 1) == gap.after && directory->zxidAt(gap.next) == gap.before);
    requireReadableRows(directory, {});
    std::size_t counted = 0;
    for (const inspect::Timeline::Bar& bar : inspect::timelineOf(*directory, 7).bars)
        counted += bar.transactions;
    require(counted == directory->size());
    require(inspect::findBursts(*directory).has_value());
}

void inspectFilter(std::string_view bytes) {
    static const auto directory = inspectedLogs({logOfOneDeletion()});
    require(directory->size() == 1);
    if (const auto zxid = inspect::parseMoment(bytes, *directory)) require(*zxid == directory->lastZxid());
    if (const auto filter = inspect::parseFilter(bytes, *directory)) requireReadableRows(directory, *filter);
}

} // namespace zk::fuzz
