#include "plan/comparison.h"

#include "acts/hidden_digests.h"
#include "queries/compare_counts.h"

namespace zk::plan {
namespace {

// Counts the rows and the omissions of a comparison by how much of them it has examined.
struct Coverage {
    std::size_t differing = 0, incomplete = 0, excluded = 0;
    std::size_t withoutValue = 0, withoutAcl = 0;

    void add(const Row& row) {
        if (row.skip == Skip::Reserved || row.skip == Skip::Ephemeral || row.skip == Skip::Omitted)
            ++excluded;
        else if (row.skip != Skip::None)
            ++incomplete;
        else if (row.action != Action::None || row.keepsOtherAcl)
            ++differing;

        // Even a znode that both sides have may be compared only in part, and the verdict must say so.
        const bool isOnBothSides = row.goal == Goal::Write && row.seen.presence == Presence::Present;
        if (!isOnBothSides || row.skip != Skip::None) return;

        withoutValue += !row.wanted->value && row.seen.bytes > 0;
        if (row.sourceAcl == nullptr || acts::hidesDigests(*row.sourceAcl))
            ++withoutAcl;
        else if (row.seen.acl == nullptr || acts::mayDifferInHiddenDigests(*row.sourceAcl, *row.seen.acl))
            ++incomplete;
    }
};

} // namespace

void makeComparison(Plan& plan) {
    plan.isComparison = true;
    selectIf(plan, [](const Row&) { return true; }, false);
}

Verdict verdictOf(const Plan& comparison) {
    Coverage counts;
    for (const Row& row : comparison.rows)
        if (!comparison.repeatsOmission(row)) counts.add(row);
    for (const subtrees::Omission& omission : comparison.omissions)
        ++(omission.expected ? counts.excluded : counts.incomplete);

    Verdict verdict = queries::CompareCounts{counts.differing, counts.incomplete}.verdict();
    if (comparison.extrasProblem) verdict.omit({"extras", comparison.extrasProblem});

    const auto narrow = [&verdict](const char* id, std::size_t count, Sentence reason) {
        if (count > 0) verdict.omit({id, std::move(reason), {}, Verdict::Omission::Effect::NarrowsScope});
    };
    narrow("excluded", counts.excluded,
           Core::tr("%1 {item is|items are} excluded from the comparison.", counts.excluded));
    narrow("no-values", counts.withoutValue,
           Core::tr("%1 {value was|values were} not compared, because the source has none.",
                    counts.withoutValue));
    narrow("no-acls", counts.withoutAcl,
           Core::tr("%1 {ACL was|ACLs were} not compared, because only values were read from the source.",
                    counts.withoutAcl));
    return verdict;
}

} // namespace zk::plan
