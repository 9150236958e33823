// The rule about releases of Apache ZooKeeper with known defects. The table comes from Apache's advisories,
// which the security policy in the repository's root lists, and from the commits that fix the other bugs.
#include "base/join.h"
#include "health/command_risk.h"
#include "health/rules.h"
#include "health/rules_wording.h"

#include <algorithm>
#include <set>

namespace zk::health::rules {

namespace {

// The date of the newest advisory that was considered. Update it, and the rule's remedy, with the table.
constexpr const char* kDefectListDate = "2026-11-04";
// Apache's advisories do not state whether they apply to the series before this one.
constexpr RequestRow::Version kOldestSupported{3, 8, 0};

// A defect that loses or exposes data.
struct KnownDefect {
    std::string_view name;
    RequestRow::Version since;
    // The first fixed release of each series, oldest first. Any later series has the fix too.
    std::vector<RequestRow::Version> fixes;

    bool affects(const RequestRow::Version& version) const {
        const auto hasFix = [&version](const RequestRow::Version& fix) {
            return fix[0] == version[0] && fix[1] == version[1] && fix <= version;
        };
        return since <= version && version < fixes.back() && std::ranges::none_of(fixes, hasFix);
    }
};

// A defect starts at the oldest release that is known to have it.
const std::vector<KnownDefect>& knownDefects() {
    constexpr RequestRow::Version kAnyRelease{3, 0, 0};
    static const std::vector<KnownDefect> table{
        {"ZOOKEEPER-4925", {3, 9, 3}, {{3, 9, 4}}},
        {"ZOOKEEPER-4872", {3, 9, 0}, {{3, 9, 4}}},
        {"ZOOKEEPER-4785", kOldestSupported, {{3, 8, 5}, {3, 9, 2}}},
        {"CVE-2018-8012", kAnyRelease, {{3, 4, 10}, {3, 5, 4}}},
        {"CVE-2019-0201", kAnyRelease, {{3, 4, 14}, {3, 5, 5}}},
        {"CVE-2023-44981", kAnyRelease, {{3, 7, 2}, {3, 8, 3}, {3, 9, 1}}},
        {"CVE-2024-23944", {3, 6, 0}, {{3, 8, 4}, {3, 9, 2}}},
        {"CVE-2024-51504", {3, 9, 0}, {{3, 9, 3}}},
        {"CVE-2025-58457", {3, 9, 0}, {{3, 9, 4}}},
        {"CVE-2026-59739", {3, 8, 0}, {{3, 8, 7}, {3, 9, 6}}},
        {"CVE-2026-79993", {3, 8, 0}, {{3, 8, 7}, {3, 9, 6}}},
        {"CVE-2026-100235", kAnyRelease, {{3, 8, 8}, {3, 9, 7}}},
        {"CVE-2026-100252", {3, 5, 10}, {{3, 8, 8}, {3, 9, 7}}},
        {"CVE-2026-100300", kAnyRelease, {{3, 8, 8}, {3, 9, 7}}},
        {"CVE-2026-115448", {3, 5, 10}, {{3, 8, 8}, {3, 9, 7}}},
    };
    return table;
}

} // namespace

void checkVersions(const Situation& situation, Alarm& alarm) {
    std::set<std::string> versions, unsupported;
    std::vector<std::string> names;
    for (const KnownDefect& defect : knownDefects())
        for (const MemberTrend& each : situation.members) {
            const RequestRow::Version version = apacheVersionOf(each.member.product, each.member.version);
            if (!defect.affects(version)) continue;
            if (version < kOldestSupported) unsupported.insert(each.member.version);
            versions.insert(each.member.version);
            if (names.empty() || names.back() != defect.name) names.emplace_back(defect.name);
        }
    if (names.empty()) return;

    Finding& finding = alarm.raise(
        kEnsemble,
        Core::tr("Apache ZooKeeper %1 has known defects that can lose or expose data",
                 listText({versions.begin(), versions.end()})),
        Core::tr("Defects known on %1: %2. Some apply only to certain configurations. Distributions "
                 "often backport fixes without changing the version number.",
                 std::string(kDefectListDate), joinWith(names, ", ")));
    if (!unsupported.empty())
        finding.evidence = followedBy(
            finding.evidence, Core::tr("This list is incomplete for %1, because releases before 3.8 are "
                                       "unsupported and Apache no longer checks them for defects.",
                                       listText({unsupported.begin(), unsupported.end()})));
}

} // namespace zk::health::rules
