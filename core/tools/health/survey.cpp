#include "health/survey.h"

#include "tree/path.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace zk::health {

namespace {

constexpr std::size_t kSurveyRequestsInFlight = 16;
constexpr std::int64_t kSurveyNamesPerRun = 100'000; // No further list is requested after this many names.
constexpr std::size_t kSurveyListsRemembered = 1024;
constexpr double kAssumedNameBytes = 16;
// The response to getChildren2 has a header, a count and a stat. Each name is preceded by its length.
constexpr std::int64_t kListOverheadBytes = 16 + 4 + 68, kNameOverheadBytes = 4;

// The server counts the creations of children, and reports twice that count minus the remaining children.
std::int64_t nextSequenceNumber(const jute::Stat& stat) {
    return (static_cast<std::uint32_t>(stat.cversion) + static_cast<std::uint32_t>(stat.numChildren)) / 2;
}

// Returns true if the error concerns one znode, and not the connection.
bool concernsOneZnode(const Error& error) {
    return client::is(error, jute::ErrorCode::NoNode) || client::is(error, jute::ErrorCode::NoAuth) ||
           client::is(error, jute::ErrorCode::BadArguments) ||
           client::is(error, jute::ErrorCode::MarshallingError);
}

} // namespace

struct Survey::Memory {
    struct Listed {
        std::int64_t children = 0;
        double nameBytes = kAssumedNameBytes; // The mean length of the children's names.
    };
    std::string chroot;
    std::vector<std::string> included;
    std::vector<ZnodeSize> largest;       // The previous result.
    std::map<std::string, Listed> listed; // For the znodes in `largest`, and for long lists.
    SurveyCoverage coverage;
    std::size_t searches = 0;
    int runsSinceSearch = 0;
    Instant searchedAt;
};

// One run. A search visits the znodes in order of their cost, which is the parent's cost times the znode's
// position among its siblings. It therefore reaches deep paths even if an upper level is very wide. The
// positions rotate from one search to the next.
class Survey::Run : public std::enable_shared_from_this<Run> {
  public:
    Run(const std::shared_ptr<Memory>& memory, client::Client& client, Instant now,
        std::function<void(std::vector<ZnodeSize>)> done)
        : memory_(memory), client_(client), now_(now), done_(std::move(done)) {
        for (const ZnodeSize& znode : memory->largest)
            wanted_.insert(znode.path);
        wanted_.insert(memory->included.begin(), memory->included.end());
        searching_ = memory->searches == 0 || (++memory->runsSinceSearch >= kRunsPerSearch &&
                                               now - memory->searchedAt >= kSearchPause);
        if (searching_) frontier_.emplace(1, "/");
    }

    bool hasEnded() const { return !done_; }

    // Sends requests until the window is full, and ends the run when nothing is left to do.
    void advance() {
        const auto memory = memory_.lock();
        if (!memory || std::exchange(advancing_, true)) return;

        while (!interrupted_ && inFlight_ < kSurveyRequestsInFlight) {
            if (!frontier_.empty() && stats_ < kStatsPerSearch) {
                auto next = frontier_.extract(frontier_.begin());
                ++stats_;
                wanted_.erase(next.mapped());
                requestStat(*memory, next.mapped(), next.key());
            } else if (!wanted_.empty() && (inFlight_ == 0 || !searching_ || stats_ == kStatsPerSearch)) {
                const std::string path = std::move(wanted_.extract(wanted_.begin()).value());
                requestStat(*memory, path, 0);
            } else {
                break;
            }
        }

        advancing_ = false;
        if (inFlight_ == 0 && done_) finish(*memory);
    }

  private:
    static std::string absolute(const Memory& memory, const std::string& path) {
        return path == "/" && !memory.chroot.empty() ? memory.chroot : memory.chroot + path;
    }

    // `cost` is 0 for a znode whose children are not searched.
    void requestStat(const Memory& memory, const std::string& path, double cost) {
        if (tree::isReserved(absolute(memory, path))) return;
        ++inFlight_;
        client_.exists(absolute(memory, path), nullptr,
                       [self = shared_from_this(), path, cost](Result<std::optional<jute::Stat>> stat) {
                           if (stat && *stat) self->measure(path, **stat, cost);
                           if (stat && !*stat && path == "/") self->coverage_.lacksRoot = true;
                           if (!stat) ++self->coverage_.unlisted;
                           self->received(stat || concernsOneZnode(stat.error()));
                       });
    }

    void measure(const std::string& path, const jute::Stat& stat, double cost) {
        const auto memory = memory_.lock();
        if (!memory) return;
        found_[path] = {path, stat.dataLength, stat.numChildren, 0, nextSequenceNumber(stat)};
        if (cost > 0) ++coverage_.measured;
        if (!shouldList(*memory, path, stat.numChildren, cost > 0)) {
            if (cost > 0 && stat.numChildren > 0) coverage_.isSample = true;
            return;
        }

        names_ += stat.numChildren;
        // This is recorded first, so that a list that fails is not requested again in every run.
        memory->listed[path].children = stat.numChildren;
        ++inFlight_;
        client_.getChildren(absolute(*memory, path), nullptr,
                            [self = shared_from_this(), path, cost](Result<client::Children> children) {
                                if (children) self->takeNames(path, children->names, cost);
                                if (!children && !client::is(children.error(), jute::ErrorCode::NoNode))
                                    ++self->coverage_.unlisted;
                                self->received(children || concernsOneZnode(children.error()));
                            });
    }

    bool shouldList(const Memory& memory, const std::string& path, std::int64_t children, bool search) const {
        if (interrupted_ || children <= 0 || children > kLongestList || names_ >= kSurveyNamesPerRun)
            return false;
        if (search && children <= kShortList) return true;
        const auto known = memory.listed.find(path);
        return known == memory.listed.end() ? longLists(memory) < kSurveyListsRemembered
                                            : children >= 4 * known->second.children;
    }

    static std::size_t longLists(const Memory& memory) {
        return static_cast<std::size_t>(std::ranges::count_if(
            memory.listed, [](const auto& each) { return each.second.children > kShortList; }));
    }

    void takeNames(const std::string& path, std::vector<std::string>& names, double cost) {
        const auto memory = memory_.lock();
        if (!memory || names.empty()) return;
        double bytes = 0;
        for (const std::string& name : names)
            bytes += static_cast<double>(name.size());
        memory->listed[path].nameBytes = bytes / static_cast<double>(names.size());
        if (cost == 0) return;

        constexpr std::size_t kRotation = 97;
        for (std::size_t position = 0; position < std::min(names.size(), kStatsPerSearch); ++position) {
            const std::string& name = names[(position + memory->searches * kRotation) % names.size()];
            frontier_.emplace(cost * static_cast<double>(position + 1), tree::join(path, name));
            if (frontier_.size() > kStatsPerSearch) frontier_.erase(std::prev(frontier_.end()));
        }
    }

    void received(bool connected) {
        --inFlight_;
        if (!connected) interrupted_ = true;
        advance();
    }

    void finish(Memory& memory) {
        if (!interrupted_) memory.largest = largest(memory);
        if (!interrupted_ && searching_) {
            memory.coverage = coverage_;
            memory.coverage.isSample = coverage_.isSample || stats_ == kStatsPerSearch;
            ++memory.searches;
            memory.runsSinceSearch = 0;
            memory.searchedAt = now_;
        }
        std::erase_if(memory.listed, [&](const auto& each) {
            const auto& [path, list] = each;
            if (std::ranges::find(memory.largest, path, &ZnodeSize::path) != memory.largest.end())
                return false;
            return list.children <= kShortList || (searching_ && !interrupted_ && !found_.contains(path));
        });
        std::exchange(done_, nullptr)(memory.largest);
    }

    // Returns the included znodes and the largest ones by each measure.
    std::vector<ZnodeSize> largest(const Memory& memory) {
        std::vector<ZnodeSize> all;
        for (auto& [path, znode] : found_) {
            const auto list = memory.listed.find(path);
            const double nameBytes = list == memory.listed.end() ? kAssumedNameBytes : list->second.nameBytes;
            znode.listBytes = kListOverheadBytes + znode.children * kNameOverheadBytes +
                              static_cast<std::int64_t>(static_cast<double>(znode.children) * nameBytes);
            all.push_back(znode);
        }

        std::set<std::string> kept(memory.included.begin(), memory.included.end());
        for (const auto size : {&ZnodeSize::valueBytes, &ZnodeSize::listBytes, &ZnodeSize::sequence}) {
            std::sort(all.begin(), all.end(), [size](const ZnodeSize& a, const ZnodeSize& b) {
                return a.*size != b.*size ? a.*size > b.*size : a.path < b.path;
            });
            for (std::size_t index = 0; index < std::min(all.size(), kLargestKept); ++index)
                kept.insert(all[index].path);
        }

        std::erase_if(all, [&](const ZnodeSize& znode) { return !kept.contains(znode.path); });
        return all;
    }

    std::weak_ptr<Memory> memory_;
    client::Client& client_;
    Instant now_;
    std::function<void(std::vector<ZnodeSize>)> done_;
    std::set<std::string> wanted_;                // The known znodes that have not been measured yet.
    std::multimap<double, std::string> frontier_; // The znodes that the search may visit, by cost.
    std::map<std::string, ZnodeSize> found_;
    SurveyCoverage coverage_;
    std::size_t inFlight_ = 0, stats_ = 0;
    std::int64_t names_ = 0;
    bool searching_ = false, advancing_ = false, interrupted_ = false;
};

Survey::Survey(std::string chroot) : memory_(std::make_shared<Memory>()) {
    memory_->chroot = std::move(chroot);
}

void Survey::include(const std::vector<std::string>& paths) {
    memory_->included = paths;
    std::erase_if(memory_->included, [](const std::string& path) { return !tree::isValidPath(path); });
}

const SurveyCoverage& Survey::coverage() const {
    return memory_->coverage;
}

void Survey::run(client::Client& client, Instant now, std::function<void(std::vector<ZnodeSize>)> done) {
    if (const auto current = run_.lock(); current && !current->hasEnded()) return;
    const auto started = std::make_shared<Run>(memory_, client, now, std::move(done));
    run_ = started;
    started->advance();
}

} // namespace zk::health
