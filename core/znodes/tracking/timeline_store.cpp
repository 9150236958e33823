#include "tracking/timeline_store.h"

#include "base/digest.h"
#include "base/path.h"
#include "summary/secrets.h"
#include "tree/path.h"
#include "undo/confidential.h"
#include "undo/history_copy.h"

#include <charconv>
#include <cstdio>

namespace zk::tracking {
namespace {

constexpr std::string_view kSnapshotSuffix = ".snapshot", kLogSuffix = ".log";

std::string encodeCoverage(const Coverage& coverage) {
    std::string bytes;
    jute::Writer out(bytes);
    out.i32(TimelineStore::kFormatVersion);
    out.bytes(coverage.root);
    out.boolean(coverage.includesEphemerals);
    for (const std::int64_t timeMs : {coverage.sinceMs, coverage.droppedUntilMs, coverage.shortLivedUntilMs})
        out.i64(timeMs);
    return bytes;
}

std::optional<Coverage> decodeCoverage(std::string_view bytes) {
    jute::Reader in(bytes);
    if (in.i32() != TimelineStore::kFormatVersion) return {};

    Coverage coverage{std::string(in.ustring()), in.boolean(), in.i64(), in.i64(), in.i64()};
    return in.ok() && tree::isValidPath(coverage.root) ? std::optional(std::move(coverage)) : std::nullopt;
}

std::string encodeObservation(const Observation& observation, bool withContents) {
    std::string bytes;
    jute::Writer out(bytes);
    out.bytes(observation.path);
    out.i8(static_cast<std::int8_t>(observation.source));
    out.i64(observation.atMs);
    out.i64(observation.firstMs);
    out.i32(observation.unreadWrites);
    out.boolean(observation.version != nullptr);
    if (!observation.version) return bytes;

    const Version& version = *observation.version;
    const bool hasContents = withContents && version.value && version.acl;
    out.boolean(version.isUnreadable);
    jute::write(out, version.stat);
    out.boolean(hasContents);
    if (hasContents) {
        jute::write(out, version.value.value());
        jute::write(out, version.acl.value());
    }
    return bytes;
}

std::optional<Observation> decodeObservation(std::string_view bytes) {
    jute::Reader in(bytes);
    Observation observation{
        std::string(in.ustring()), nullptr, static_cast<Source>(in.i8()), in.i64(), in.i64(), in.i32()};
    if (in.boolean()) {
        Version version;
        version.isUnreadable = in.boolean();
        jute::read(in, version.stat);
        if (in.boolean()) {
            jute::read(in, version.value.emplace());
            jute::read(in, version.acl.emplace());
        }
        observation.version = std::make_shared<const Version>(std::move(version));
    }

    const Source source = observation.source;
    const bool hasValidPath = source >= Source::Seen || tree::isValidPath(observation.path);
    if (!in.ok() || source < Source::Baseline || source > Source::OmittedName || !hasValidPath) return {};
    return observation;
}

bool isConfidentialObservation(const Observation& observation) {
    const SharedVersion& version = observation.version;
    if (!version || !version->value || !version->acl) return undo::hasSecret(observation.path);
    return undo::isConfidential(observation.path, *version->value, *version->acl);
}

Error invalidSnapshot(const std::string& path) {
    return {Errc::Malformed, Core::tr("%1 is damaged, or was written by a newer version of Vivarium.", path)};
}

// Applies the records up to the first invalid one, and returns their size in bytes.
std::size_t replay(std::span<const std::string> records, Timeline& timeline) {
    std::size_t bytes = 0;
    for (const std::string& record : records) {
        const std::optional<Observation> observation = decodeObservation(record);
        if (!observation) break;
        timeline.apply(*observation);
        bytes += record.size();
    }
    return bytes;
}

Result<void> syncFile(const std::string& path) {
    const auto file = storage::systemDisk()->open(path);
    if (!file) return file.error();
    return (*file)->sync();
}

} // namespace

// The name starts with a letter, because pruneHistories() reads leading digits as a time.
TimelineStore::TimelineStore(const undo::ChangeHistory& history, const std::string& root)
    : folder_(history.folder() + "/subtree-" +
              toHex(messageDigest("SHA-256", summary::withoutSecrets(root))).substr(0, 32) +
              std::string(undo::kTrackedSuffix)),
      keys_(history.keys()) {}

std::vector<std::shared_ptr<TimelineStore>> TimelineStore::allIn(const undo::ChangeHistory& history) {
    std::vector<std::shared_ptr<TimelineStore>> stores;
    for (const std::string& folder : undo::entriesOf(history.folder(), undo::kTrackedSuffix)) {
        const auto store = std::make_shared<TimelineStore>(history, "/");
        store->folder_ = folder;
        if (store->exists()) stores.push_back(store);
    }
    return stores;
}

bool TimelineStore::exists() const {
    return !undo::entriesOf(folder_, kSnapshotSuffix).empty();
}

std::string TimelineStore::readRoot() const {
    const std::vector<std::string> snapshots = undo::entriesOf(folder_, kSnapshotSuffix);
    if (snapshots.empty()) return {};

    const auto records = undo::readRecords(snapshots.back(), *keys_, 1);
    if (!records || records->empty()) return {};
    return decodeCoverage(records->front()).value_or(Coverage()).root;
}

Result<void> TimelineStore::lock() {
    if (lock_) return {};

    const auto disk = storage::privateDisk();
    if (auto made = disk->makeDirectories(folder_); !made) return made;
    auto locked = disk->lock(folder_);
    if (!locked) return locked.error();
    lock_ = std::move(*locked);
    return {};
}

Result<Timeline> TimelineStore::load() {
    (void)lock();
    const std::vector<std::string> snapshots = undo::entriesOf(folder_, kSnapshotSuffix);
    if (snapshots.empty()) return invalidSnapshot(folder_);
    const auto records = undo::readRecords(snapshots.back(), *keys_);
    if (!records) return records.error();

    // The znodes that an incomplete snapshot lacks would count as created, and a restoration would delete
    // them.
    const bool isComplete = records->size() >= 2 && records->back().empty();
    const std::optional<Coverage> coverage = isComplete ? decodeCoverage(records->front()) : std::nullopt;
    if (!coverage) return invalidSnapshot(snapshots.back());

    Timeline timeline(*coverage);
    snapshotBytes_ = replay(std::span(*records).subspan(1), timeline);
    logBytes_ = logs_ = 0;
    for (const std::string& log : undo::entriesOf(folder_, kLogSuffix)) {
        if (log < snapshots.back()) continue;
        ++logs_;

        // A crash can leave a log without its header.
        const auto logged = undo::readRecords(log, *keys_);
        if (!logged && logged.error().code != Errc::Malformed) return logged.error();
        if (logged) logBytes_ += replay(*logged, timeline);
    }

    isCurrent_ = lock_ != nullptr;
    return timeline;
}

std::string TimelineStore::nextFile(std::string_view suffix) const {
    unsigned long long last = 0;
    for (const std::string& path : undo::entriesOf(folder_, "")) {
        unsigned long long number = 0;
        (void)std::from_chars(path.data() + folder_.size() + 1, path.data() + path.size(), number);
        last = std::max(last, number);
    }

    char name[32];
    std::snprintf(name, sizeof name, "/%012llu", last + 1);
    return folder_ + name + std::string(suffix);
}

Result<TimelineStore::Saved>
TimelineStore::write(undo::RecordWriter& writer, const Observations& observations, std::size_t& bytes) const {
    Saved saved;
    for (const Observation& observation : observations) {
        std::string record = encodeObservation(observation, true);
        Result<void> added = writer.add(record, undo::confidentialIf(isConfidentialObservation(observation)));
        if (!added && added.error().code == undo::KeyErrc::Missing) {
            saved.lacksKey = true;
            const Observation omitted{.path = {}, .source = Source::OmittedName};
            record = encodeObservation(undo::hasSecret(observation.path) ? omitted : observation, false);
            added = writer.add(record, undo::Secrecy::Public);
        }

        if (!added) return added.error();
        bytes += record.size();
    }
    return saved;
}

Result<TimelineStore::Saved> TimelineStore::replace(const Coverage& coverage,
                                                    const Observations& observations) {
    isCurrent_ = false;
    log_.reset();
    if (const auto locked = lock(); !locked) return locked.error();

    const auto disk = storage::privateDisk();
    const std::string temporary = folder_ + "/snapshot.new", snapshot = nextFile(kSnapshotSuffix);
    const auto writeSnapshot = [&]() -> Result<Saved> {
        auto writer = undo::RecordWriter::create(temporary, keys_);
        if (!writer) return writer.error();
        const undo::Secrecy secrecy = undo::confidentialIf(undo::hasSecret(coverage.root));
        if (const auto added = writer->add(encodeCoverage(coverage), secrecy); !added) return added.error();

        snapshotBytes_ = 0;
        Result<Saved> written = write(*writer, observations, snapshotBytes_);
        if (!written) return written;
        if (const auto ended = writer->add({}, undo::Secrecy::Public); !ended) return ended.error();
        return written;
    };

    Result<Saved> saved = writeSnapshot();
    Result<void> done = saved ? syncFile(temporary) : saved.error();
    if (done) done = disk->rename(temporary, snapshot);
    if (done) done = disk->syncDirectory(folder_);
    if (!done) {
        (void)disk->remove(temporary);
        return done.error();
    }

    for (const std::string_view suffix : {kSnapshotSuffix, kLogSuffix})
        for (const std::string& file : undo::entriesOf(folder_, suffix))
            if (file < snapshot) (void)disk->remove(file);
    logBytes_ = logs_ = 0;
    isCurrent_ = true;
    return saved;
}

Result<TimelineStore::Saved> TimelineStore::append(const Observations& observations) {
    if (const auto locked = lock(); !locked) return locked.error();
    if (!isCurrent_) return Saved{.needsSnapshot = true};

    if (!log_ && !observations.empty()) {
        auto created = undo::RecordWriter::create(nextFile(kLogSuffix), keys_);
        isCurrent_ = created.has_value();
        if (!created) return created.error();
        log_.emplace(std::move(*created));
        ++logs_;
    }

    Result<Saved> saved = log_ ? write(*log_, observations, logBytes_) : Saved();
    isCurrent_ = saved.has_value();
    if (saved) saved->needsSnapshot = logs_ > kMaxLogs || logBytes_ > std::max(kLogBytes, snapshotBytes_);
    return saved;
}

Result<void> TimelineStore::erase() {
    if (auto locked = lock(); !locked) return locked;
    isCurrent_ = false;
    log_.reset();
    lock_.reset();

    std::error_code error;
    std::filesystem::remove_all(pathOf(folder_), error);
    if (error) return Error{error, {}};
    return {};
}

} // namespace zk::tracking
