#include "queries/compare_counts.h"

namespace zk::queries {

Verdict CompareCounts::verdict() const {
    using enum Verdict::Omission::Effect;
    Verdict made;
    if (confirmed > 0) made.setFound(Core::tr("%1 {znode differs|znodes differ}.", confirmed));
    made.setExamined(Core::tr("The two subtrees have the same znodes, values and ACLs."),
                     Core::tr("No differences were found in what was compared."));

    if (unreadable > 0)
        made.omit({"unreadable", Core::tr("%1 {znode|znodes} could not be fully compared.", unreadable),
                   Core::tr("If an ACL denies access, authenticate and compare again.")});
    if (fileIsPartial)
        made.omit({"partial-file",
                   Core::tr("The file or folder lacks znodes that were skipped when it was written or read."),
                   Core::tr("Compare with a complete export.")});
    // Whether a lower counter matters depends on the applications, which a comparison cannot see.
    if (lowerCounters > 0)
        made.omit({"lower-counters",
                   Core::tr("%1 sequence {counter is|counters are} lower than on the other side, starting "
                            "with that of %2. The numbers of sequential znodes there may repeat.",
                            lowerCounters, firstLowerCounter)});
    if (higherCounters > 0)
        made.omit(
            {"other-counters",
             Core::tr("%1 sequence {counter is|counters are} lower in the first subtree, or in the file.",
                      higherCounters),
             {},
             NarrowsScope});
    if (unknownCounters > 0)
        made.omit(
            {"unknown-counters",
             Core::tr("%1 sequence {counter was|counters were} not compared, because ClickHouse Keeper does "
                      "not report counters.",
                      unknownCounters),
             {},
             NarrowsScope});
    if (withoutAcl > 0)
        made.omit({"no-acls",
                   Core::tr("The ACLs of %1 {znode|znodes} were not compared, because one side is a folder, "
                            "or a file without ACLs.",
                            withoutAcl),
                   {},
                   NarrowsScope});
    if (implied > 0)
        made.omit({"implied-parents",
                   Core::tr("%1 {parent was|parents were} not compared, because the file has only "
                            "{its|their} descendants.",
                            implied),
                   {},
                   NarrowsScope});
    if (ephemerals > 0)
        made.omit({"ephemerals",
                   Core::tr("%1 ephemeral {znode was|znodes were} skipped.", ephemerals),
                   {},
                   NarrowsScope});
    return made;
}

} // namespace zk::queries
