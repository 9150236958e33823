#include "inspect/check_defects.h"

#include "base/bytes.h"
#include "tree/quota_data.h"

#include <algorithm>

namespace zk::inspect {
namespace {

constexpr std::size_t kShownPathBytes = 100;

bool isValidQuotaData(std::optional<std::string_view> data) {
    return data && tree::QuotaNumbers::parse(*data);
}

// Apache ZooKeeper takes a quota's subtree from the text between the quota root and this name.
bool hasNoSubtree(std::string_view path) {
    return tree::nameOf(path) == tree::kQuotaLimits &&
           path.find("/" + std::string(tree::kQuotaLimits)) == tree::kQuotaRoot.size();
}

Sentence editWithVivarium() {
    return Core::tr(
        "Start Vivarium on a copy of the directory, and correct or delete the znodes. Then repair "
        "that copy into a new directory.");
}

} // namespace

Finding DefectFinder::findingInTree(Finding::Kind kind, Sentence problem) const {
    return {.severity = Finding::Severity::Warning,
            .kind = kind,
            .file = state_.snapshot ? state_.snapshot->path : std::string(),
            .problem = std::move(problem),
            .remedy = editWithVivarium()};
}

std::vector<std::string> DefectFinder::invalidZnodes() const {
    std::vector<std::string> invalid;
    for (std::vector<std::string> pending{std::string(tree::kQuotaRoot)}; !pending.empty();) {
        const std::string path = std::move(pending.back());
        pending.pop_back();
        const tree::Znode* const znode = tree_.find(path);
        if (znode == nullptr) continue;
        if (!tree::checkQuotaData(path, znode->data())) invalid.push_back(path);
        for (const std::string_view child : znode->children())
            pending.push_back(tree::join(path, child));
    }
    std::ranges::sort(invalid);
    return invalid;
}

// A server recalculates the usage of each quota when it loads a snapshot, so only the locations matter.
void DefectFinder::checkSnapshot() {
    for (const std::string& path : invalidZnodes()) {
        if (!hasNoSubtree(path) || tree_.find(path)->childCount() > 0) continue;
        Finding finding = findingInTree(
            Finding::Kind::Quota,
            Core::tr(
                "The snapshot contains the misplaced quota znode %1, which stops Apache ZooKeeper before "
                "3.8.8 and 3.9.7 (CVE-2026-100300).",
                shortened(path, kShownPathBytes)));
        finding.apacheError = "Invalid path";
        run_.add(std::move(finding), {kApacheWithDefects});
        stopsAtQuota_ = true;
    }
}

// Returns true if the operation creates or deletes a limit that belongs to no subtree.
static bool changesLimitOfRoot(const TxnPart& part) {
    if (tree::nameOf(part.path) != tree::kQuotaLimits) return false;
    const std::string_view parent = tree::parentOf(part.path);
    if (part.kind == OpKind::Create) return parent == tree::kQuotaRoot;

    // A deletion needs only the prefix "/zookeeper" to be treated as that of a quota.
    const bool isNearRoot = parent.starts_with("/zookeeper") && parent.size() <= tree::kQuotaRoot.size();
    return part.kind == OpKind::Delete && isNearRoot;
}

void DefectFinder::trackInvalidStats(const TxnPart& part) {
    const auto subtree = tree::quotaSubject(part.path);
    if (!subtree) return;

    if (tree::nameOf(part.path) == tree::kQuotaStats) {
        const auto* const set = std::get_if<jute::SetDataTxn>(part.body);
        if (set != nullptr && !isValidQuotaData(set->data))
            invalidStats_.emplace(*subtree);
        else
            invalidStats_.erase(std::string(*subtree));
    } else if (part.kind == OpKind::Create) {
        const tree::Znode* const stats = tree_.find(tree::quotaStatsPath(*subtree));
        if (stats != nullptr && !isValidQuotaData(stats->data())) invalidStats_.emplace(*subtree);
    }
}

std::string DefectFinder::failingZnode(const TxnPart& part) {
    const bool changesUsage =
        part.kind == OpKind::Create || part.kind == OpKind::Delete || part.kind == OpKind::SetData;
    if (part.rolledBack || !changesUsage) return {};
    const std::string_view path = part.path;
    if (!tree::isValidPath(path) || path == "/") return {};

    if (changesLimitOfRoot(part)) return std::string(path);

    trackInvalidStats(part);
    if (invalidStats_.empty()) return {};
    const std::string_view counted = tree_.quotaOf(path);
    return !counted.empty() && invalidStats_.contains(counted) ? tree::quotaStatsPath(counted)
                                                               : std::string();
}

void DefectFinder::checkTransaction(Position position, const jute::Txn& txn) {
    // The replay may start at an older snapshot than the one that a server loads.
    if (stopsAtQuota_ || txn.header.zxid <= run_.vivarium.snapshot) return;

    std::string znode;
    decoder_.forEachPart(txn, [&](const TxnPart& part) {
        if (znode.empty()) znode = failingZnode(part);
    });
    if (znode.empty()) return;

    stopsAtQuota_ = true;
    const RecordPlace place = run_.directory.placeOf(position);
    run_.add(
        {.kind = Finding::Kind::Quota,
         .file = run_.directory.files().logs[place.log].path,
         .offset = place.offset,
         .zxid = txn.header.zxid,
         .problem = Core::tr("Apache ZooKeeper before 3.8.8 and 3.9.7 cannot apply transaction %1, because "
                             "the quota znode %2 is invalid (CVE-2026-100300).",
                             hex(txn.header.zxid), shortened(znode, kShownPathBytes)),
         .remedy = tree::nameOf(znode) == tree::kQuotaStats
                       ? Core::tr("Repair the directory into a copy, which keeps this transaction.")
                       : editWithVivarium()},
        {kApacheWithDefects});
}

void DefectFinder::checkResult(const std::string& deepest) {
    for (const std::string& path : invalidZnodes()) {
        Finding finding = findingInTree(Finding::Kind::Quota,
                                        Core::tr("The quota znode %1 has an invalid location or value.",
                                                 shortened(path, kShownPathBytes)));
        finding.consequence =
            Core::tr("A write or a restart can stop Apache ZooKeeper before 3.8.8 and 3.9.7 "
                     "(CVE-2026-100300).");
        if (hasNoSubtree(path)) state_.defects.push_back(finding.problem);
        if (!stopsAtQuota_) run_.add(std::move(finding));
    }

    const auto depth = static_cast<std::size_t>(std::ranges::count(deepest, '/'));
    if (depth < kDoubtfulDepth) return;

    Finding finding = findingInTree(
        Finding::Kind::Depth,
        Core::tr("The subtree %1 is %2 levels deep, which can overflow the stack of Apache ZooKeeper before "
                 "3.8.8 and 3.9.7 when it writes a snapshot (CVE-2026-115448).",
                 shortened(deepest.substr(0, deepest.find('/', 1)), kShownPathBytes), depth));
    finding.consequence =
        Core::tr("Whether Apache ZooKeeper starts depends on the stack size of its JVM (-Xss).");
    finding.remedy =
        Core::tr("Start Apache ZooKeeper with a larger stack, such as -Xss64m. Then delete the deep znodes.");
    finding.apacheError = "StackOverflowError";

    state_.defects.push_back(finding.problem);
    run_.add(std::move(finding), {depth >= kFatalDepth ? kApacheWithDefects : 0});
}

} // namespace zk::inspect
