#include "undo/known_versions.h"

#include "tree/path.h"

#include <algorithm>

namespace zk::undo {
namespace {

using VersionsByNumber = std::map<std::int32_t, KnownVersion>;

bool isSameCreation(const jute::Stat& one, const jute::Stat& other) {
    return one.czxid == other.czxid && one.ctime == other.ctime;
}

// Returns the step with which a change has written the value of this znode, or null.
const plan::Step* findWrite(const Change& change, const std::string& path, const jute::Stat& znode) {
    const auto containsZnode = [&path](const std::string& root) { return tree::isAtOrBelow(path, root); };
    if (!change.steps || std::ranges::none_of(change.roots, containsZnode)) return nullptr;

    const auto step = std::ranges::find(*change.steps, path, &plan::Step::path);
    if (step == change.steps->end() || !step->hasSetValue()) return nullptr;
    if (change.estimatesRevisions && step->before && step->hasSetAcl()) return nullptr;

    // Servers that have been wiped use their zxids again.
    const bool isOfEarlierData =
        step->before && step->before->stat.czxid == znode.czxid && step->before->stat.ctime != znode.ctime;
    return step->after.value().czxid == znode.czxid && !isOfEarlierData ? &*step : nullptr;
}

void addWrite(VersionsByNumber& versions, const Change& change, const plan::Step& step,
              const jute::Stat& znode) {
    const std::int32_t number = step.after.value().version;
    KnownVersion& written = versions[number];
    written.isOwn = true;

    // A change of several znodes can take minutes, and a write without a response has no known time.
    if (!written.time && number == 0) written.time = WallTime{znode.ctime};
    if (!written.time && change.count == 1 && change.unknown == 0) written.time = WallTime{change.atMs};

    if (!step.before || !step.before->value || !isSameCreation(step.before->stat, znode)) return;
    KnownVersion& replaced = versions[step.before->stat.version];
    if (!replaced.value) replaced.value = {change.steps, &*step.before->value};
}

} // namespace

void KnownVersions::drop(const std::deque<Reading>::iterator& reading) {
    bytes_ -= *reading->value ? reading->value->value().size() : 0;
    readings_.erase(reading);
}

bool KnownVersions::record(const std::string& path, const Buffer& value, const jute::Stat& stat) {
    const auto isRepeated = [&](const Reading& each) {
        return each.path == path && isSameCreation(each.stat, stat) && each.stat.version == stat.version;
    };
    if (std::ranges::any_of(readings_, isRepeated)) return false;

    const auto oldestOfPath = [&] { return std::ranges::find(readings_, path, &Reading::path); };
    while (oldestOfPath() != readings_.end() && !isSameCreation(oldestOfPath()->stat, stat))
        drop(oldestOfPath());
    if (std::size_t(std::ranges::count(readings_, path, &Reading::path)) == kMaxVersionsPerZnode)
        drop(oldestOfPath());

    readings_.push_back({path, stat, std::make_shared<const Buffer>(value)});
    bytes_ += value ? value->size() : 0;
    while (readings_.size() > kMaxVersions || (bytes_ > kMaxBytes && readings_.size() > 1))
        drop(readings_.begin());
    return true;
}

std::vector<KnownVersion> KnownVersions::versionsOf(const std::string& path,
                                                    const ChangeList& changes) const {
    const auto oldest = std::ranges::find(readings_, path, &Reading::path);
    if (oldest == readings_.end()) return {};

    VersionsByNumber versions;
    for (const Reading& each : readings_)
        if (each.path == path)
            versions[each.stat.version] = {.value = each.value, .time = WallTime{each.stat.mtime}};

    for (const Change& change : changes.entries())
        if (const plan::Step* step = findWrite(change, path, oldest->stat))
            addWrite(versions, change, *step, oldest->stat);

    std::vector<KnownVersion> newestFirst;
    for (auto version = versions.rbegin(); version != versions.rend(); ++version)
        newestFirst.emplace_back(std::move(version->second)).number = version->first;
    return newestFirst;
}

} // namespace zk::undo
