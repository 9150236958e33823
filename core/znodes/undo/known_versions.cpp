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

std::size_t valueSizeOf(const plan::State& state) {
    const Buffer& value = state.value.value();
    return value ? value->size() : 0;
}

} // namespace

void KnownVersions::drop(Rank rank) {
    const auto ofPath = readings_.find(paths_.at(rank));
    bytes_ -= valueSizeOf(*ofPath->second.at(rank));
    ofPath->second.erase(rank);
    if (ofPath->second.empty()) readings_.erase(ofPath);
    paths_.erase(rank);
}

bool KnownVersions::record(const std::string& path, const Buffer& value, const jute::Stat& stat,
                           Shown shown) {
    Readings& ofPath = readings_[path];
    const auto repeated = std::ranges::find_if(ofPath, [&stat](const auto& each) {
        return isSameCreation(each.second->stat, stat) && each.second->stat.version == stat.version;
    });
    if (repeated != ofPath.end() && repeated->first.first >= shown) return false;

    const Rank rank(shown, ++recorded_);
    const auto state = std::make_shared<const plan::State>(plan::State{value, {}, stat});
    const bool isNew = repeated == ofPath.end();
    ofPath.emplace(rank, state);
    paths_.emplace(rank, path);
    bytes_ += valueSizeOf(*state);

    if (!isNew) drop(repeated->first);
    if (ofPath.size() > kMaxVersionsPerZnode) drop(ofPath.begin()->first);
    while (paths_.size() > kMaxVersions || (bytes_ > kMaxBytes && paths_.size() > 1))
        drop(paths_.begin()->first);
    return isNew;
}

std::vector<KnownVersion> KnownVersions::versionsOf(const std::string& path, const ChangeList& changes,
                                                    const States& tracked) const {
    States states = tracked;
    if (const auto ofPath = readings_.find(path); ofPath != readings_.end())
        for (const auto& [rank, state] : ofPath->second)
            states.push_back(state);

    // The key is the creation, whose time comes first because wiped servers use their zxids again.
    std::map<std::pair<std::int64_t, Zxid>, VersionsByNumber> znodes;
    for (const auto& state : states)
        znodes[{state->stat.ctime, state->stat.czxid}][state->stat.version] = {
            .value = {state, &state->value.value()}, .time = WallTime{state->stat.mtime}};

    std::vector<KnownVersion> all;
    for (auto& [creation, versions] : znodes) {
        jute::Stat znode;
        std::tie(znode.ctime, znode.czxid) = creation;
        for (const Change& change : changes.entries())
            if (const plan::Step* step = findWrite(change, path, znode))
                addWrite(versions, change, *step, znode);

        for (auto& [number, version] : versions) {
            version.number = number;
            version.znode = {znode.czxid, znode.ctime};
            all.push_back(std::move(version));
        }
    }
    std::ranges::reverse(all);
    return all;
}

} // namespace zk::undo
