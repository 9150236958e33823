// Implements the sort orders that need each child's stat. A stat is requested once, when the child first
// appears. The children of a znode are sorted by name until the responses have arrived.
#include "subtrees/walk.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/tree/models/tree_model.h"

namespace viv {

namespace {

constexpr std::size_t kMaxRanked = 20'000; // A znode with more children has them sorted by name.

std::int64_t rankOf(TreeOrder order, const zk::jute::Stat& stat) {
    if (order == TreeOrder::Modified) return std::int64_t(stat.mzxid.value);
    if (order == TreeOrder::Size) return stat.dataLength;
    return stat.numChildren;
}

} // namespace

void TreeModel::askRanks(TreeNode* node) {
    TreeLevel& level = *node->level;
    const std::string path = node->path();
    if (level.all->size() > kMaxRanked) {
        if (ranking_.insert(path).second)
            Q_EMIT unordered(tr("The children of %1 are sorted by name, because the selected sort order "
                                "supports at most %2 children.")
                                 .arg(fromUtf8(path), countText(kMaxRanked)));
        return;
    }
    if (ranking_.contains(path)) return;

    std::vector<std::string> names;
    for (const TreeNode* child : *level.all)
        if (!level.ranks || level.ranksOld || !level.ranks->contains(child)) names.push_back(child->name);
    level.ranksOld = false;
    if (names.empty()) return;

    ranking_.insert(path);
    using Ranked = std::vector<std::pair<std::string, std::int64_t>>;
    session_->use([path, names = std::move(names), order = order_,
                   back = guarded(this, [this, path, ticket = level.ticket, mine = generation_,
                                         order = order_](const Ranked& ranked) {
                       if (mine != generation_) return;
                       ranking_.erase(path);
                       takeRanks(path, ticket, order, ranked);
                   })](zk::client::Client& client) {
        const auto ranked = std::make_shared<Ranked>();
        std::vector<std::string> paths;
        for (const std::string& name : names) {
            paths.push_back(zk::tree::join(path, name));
            ranked->emplace_back(name, -1);
        }

        const auto rank = [ranked, order](std::size_t at, const zk::Result<zk::client::Data>& znode) {
            if (znode) (*ranked)[at].second = rankOf(order, znode->stat);
        };
        zk::subtrees::readZnodes(client, std::move(paths),
                                 {.read = rank, .ended = [ranked, back] { back(*ranked); }});
    });
}

void TreeModel::takeRanks(const std::string& path, std::uint32_t ticket, TreeOrder order,
                          const std::vector<std::pair<std::string, std::int64_t>>& ranked) {
    TreeNode* node = find(path);
    if (node == nullptr || !node->level || node->level->ticket != ticket) return;
    TreeLevel& level = *node->level;
    if (order != order_) {
        if (isByStat(order_)) askRanks(node);
        return;
    }
    auto ranks = level.ranks ? std::make_shared<TreeRanks>(*level.ranks) : std::make_shared<TreeRanks>();
    for (const auto& [name, rank] : ranked)
        if (const TreeNode* child = level.find(name)) ranks->insert_or_assign(child, rank);
    level.ranks = std::move(ranks);
    take(node, std::nullopt);
}

// Removes the sort keys of deleted nodes. They are stored by pointer, and a new node may reuse the address.
void TreeModel::forgetRanks(TreeLevel& level, const TreeRows& gone) {
    if (!level.ranks || gone.empty()) return;
    auto ranks = std::make_shared<TreeRanks>(*level.ranks);
    for (const TreeNode* node : gone)
        ranks->erase(node);
    level.ranks = std::move(ranks);
}

} // namespace viv
