#include "inspect/directory.h"

#include "inspect/log_indexer.h"

#include <algorithm>

namespace zk::inspect {

namespace {

// Reads `count` transactions. `positionAt` returns the position of each.
template <class PositionAt>
Result<void> scanPositions(const TxnIndex& index, std::size_t count, const PositionAt& positionAt,
                           const DataDirectory::Take& take, const OnProgress& progress) {
    constexpr std::size_t kReportEvery = 256;
    TxnCursor cursor(index);
    for (std::size_t done = 0; done < count; ++done) {
        const Position position = positionAt(done);
        const auto txn = cursor.read(position);
        if (!txn) return txn.error();
        if (done % kReportEvery == 0 && progress && !progress({cursor.stage(), done, count}))
            return cancelled();
        if (!take(position, **txn)) break;
    }
    return {};
}

} // namespace

DataDirectory::DataDirectory(std::unique_ptr<TxnIndex> index) : index_(std::move(index)) {}
DataDirectory::~DataDirectory() = default;

Result<std::shared_ptr<const DataDirectory>> DataDirectory::open(Files files, const OnProgress& progress) {
    return open(storage::systemDisk(), std::move(files), progress);
}

Result<std::shared_ptr<const DataDirectory>> DataDirectory::open(std::shared_ptr<storage::Disk> disk,
                                                                 Files files, const OnProgress& progress) {
    auto index = std::make_unique<TxnIndex>();
    index->disk = std::move(disk);
    index->files = std::move(files);
    if (auto done = indexLogs(*index, progress); !done) return done.error();
    return std::shared_ptr<const DataDirectory>(new DataDirectory(std::move(index)));
}

const Files& DataDirectory::files() const {
    return index_->files;
}

const std::vector<Damage>& DataDirectory::damage() const {
    return index_->damage;
}

std::size_t DataDirectory::unlistedDamage() const {
    return index_->unlistedDamage;
}

const std::vector<Gap>& DataDirectory::gaps() const {
    return index_->gaps;
}

Position DataDirectory::size() const {
    return index_->size();
}

Zxid DataDirectory::zxidAt(Position position) const {
    return index_->blockOf(position).zxidAt(position);
}

WallTime DataDirectory::timeAt(Position position) const {
    return {index_->blockOf(position).timeOf(index()[position])};
}

jute::OpCode DataDirectory::typeAt(Position position) const {
    return static_cast<jute::OpCode>(index()[position].type);
}

RecordPlace DataDirectory::placeOf(Position position) const {
    return index_->placeOf(position);
}

Position DataDirectory::countUpTo(Zxid zxid) const {
    return index_->countUpTo(zxid);
}

std::optional<Position> DataDirectory::lastAt(WallTime time) const {
    const std::vector<TxnIndex::Block>& blocks = index_->blocks();
    const auto block = std::find_if(blocks.rbegin(), blocks.rend(), [time](const TxnIndex::Block& each) {
        return each.earliestMs <= time.ms;
    });
    if (block == blocks.rend()) return std::nullopt;
    Position position = block->end - 1;
    while (block->timeOf(index()[position]) > time.ms)
        --position;
    return position;
}

Zxid DataDirectory::lastZxid() const {
    Zxid last = size() > 0 ? zxidAt(size() - 1) : Zxid();
    for (const DataFile& snapshot : files().snapshots)
        last = std::max(last, snapshot.zxid);
    return last;
}

std::optional<std::pair<WallTime, WallTime>> DataDirectory::timeRange() const {
    if (size() == 0) return std::nullopt;
    WallTime earliest = timeAt(0), latest = earliest;
    for (const TxnIndex::Block& block : index_->blocks()) {
        earliest.ms = std::min(earliest.ms, block.earliestMs);
        latest.ms = std::max(latest.ms, block.latestMs);
    }
    return std::pair(earliest, latest);
}

Result<jute::Txn> DataDirectory::read(Position position) const {
    TxnCursor cursor(*index_);
    const auto txn = cursor.read(position);
    if (!txn) return txn.error();
    return **txn;
}

Result<void> DataDirectory::scan(Position first, Position end, const Take& take,
                                 const OnProgress& progress) const {
    const auto positionAt = [first](std::size_t done) { return first + static_cast<Position>(done); };
    return scanPositions(*index_, end > first ? end - first : 0, positionAt, take, progress);
}

Result<void> DataDirectory::scan(std::span<const Position> positions, const Take& take,
                                 const OnProgress& progress) const {
    const auto positionAt = [positions](std::size_t done) { return positions[done]; };
    return scanPositions(*index_, positions.size(), positionAt, take, progress);
}

std::vector<Position> DataDirectory::candidatesFor(std::string_view path) const {
    const std::uint32_t hash = TxnIndex::hashOfPath(path);
    std::vector<Position> found;
    for (Position position = 0, end = size(); position < end; ++position) {
        bool named = false;
        index_->forEachKey(index()[position], [&](TxnIndex::Key key) { named |= key.path == hash; });
        if (named) found.push_back(position);
    }
    return found;
}

std::optional<Position> loggedPosition(const DataDirectory& directory, Zxid zxid) {
    const Position count = directory.countUpTo(zxid);
    if (count == 0 || directory.zxidAt(count - 1) != zxid) return std::nullopt;
    return count - 1;
}

bool logsStartAtOrigin(const DataDirectory& directory) {
    return directory.size() > 0 && (directory.zxidAt(0) == Zxid(0, 1) || directory.zxidAt(0) == Zxid(1, 1));
}

} // namespace zk::inspect
