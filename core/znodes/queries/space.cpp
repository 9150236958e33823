#include "queries/space.h"

#include "queries/space_scan.h"
#include "tree/path.h"

#include <algorithm>

namespace zk::queries {

void measureUsage(client::Client& client, const std::string& root, std::size_t depth,
                  scheduling::Stopped stopped, client::Callback<Usage> done) {
    const auto usage = std::make_shared<Usage>();
    const auto measured = [usage, depth](const ZnodeUsage& znode, std::size_t level) {
        if (level <= depth) usage->subtrees.push_back(znode.subtree);
    };

    const auto ended = [usage, done = std::move(done)](const SpaceScan::Status& status) {
        if (status.failure) return done(status.failure->error);
        if (status.stage == SpaceScan::Stage::Cancelled)
            return done(
                subtrees::stoppedError(Core::tr("%1 {znode was|znodes were} measured", status.znodes)));
        std::ranges::sort(usage->subtrees, tree::inTreeOrder, &SubtreeSize::path);
        usage->unreadable = status.unreadable;
        done(std::move(*usage));
    };

    std::make_shared<SpaceScan>(root, measured, ended, std::move(stopped))
        ->grant(client, SpaceScan::kUnlimited);
}

} // namespace zk::queries
