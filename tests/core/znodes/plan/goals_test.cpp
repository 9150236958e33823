// One table of every goal against every kind of destination, below an open and a protected parent.
#include "slow_link.h"

namespace zk::plan {
namespace {

enum Destination {
    IsMissing,
    IsIdentical,
    IsDifferent,
    IsEphemeral,
    IsUnreadable,
    IsCloned,
    DestinationCount
};

const Acl kForeignAcl{{jute::kPermAll, {"ip", "10.0.0.1"}}};
// This session may create and delete below the protected parent. Below the hidden one, it cannot know that.
const Acl kLocalAcl{{jute::kPermAll, {"ip", "127.0.0.1"}}};
const Acl kHiddenAcl{{jute::kPermCreate | jute::kPermDelete, jute::openAcl().front().id}};

// Describes a row as its action or the reason for skipping it, with its warnings.
std::string answerOf(const Row* row) {
    if (row == nullptr) return "no row";
    if (row->action == Action::None && row->skip == Skip::None) return "nothing";

    const std::map<Skip, std::string> skips{
        {Skip::Itself, "may be the source"},     {Skip::Unreadable, "unreadable"},
        {Skip::Ephemeral, "ephemeral"},          {Skip::EphemeralTarget, "ephemeral"},
        {Skip::UnknownParentAcl, "unknown ACL"}, {Skip::Vanished, "vanished"}};
    if (row->skip != Skip::None) return "skip: " + skips.at(row->skip);

    std::string text = std::array{"", "create", "change", "delete"}[static_cast<std::size_t>(row->action)];
    if (!row->selected) text = "(" + text + ")";
    if (row->caution == Caution::Changed) text += ", changed";
    if (row->widening != Widening::None) text += ", widens";
    if (row->isExpectedToFail()) text += ", fails";
    if (row->risk == Risk::Unknown) text += ", may fail";
    return text;
}

// The source is /source, with the value "new". The destination is /parent/z.
class Cell : public RemoteUser {
  public:
    Cell(Destination destination, const Acl& parentAcl) {
        create("/parent");
        create("/source", "new");
        source_ = read("/source").znodes.front();

        if (destination != IsMissing)
            create("/parent/z", destination == IsDifferent || destination == IsUnreadable ? "old" : "new",
                   destination == IsEphemeral ? jute::CreateMode::Ephemeral : jute::CreateMode::Persistent);
        if (destination != IsMissing) seen_ = revisionOf(find("/parent/z")->stat());
        if (destination == IsCloned) source_.stat = find("/parent/z")->stat();
        if (destination == IsUnreadable) giveAcl("/parent/z", kForeignAcl);
        giveAcl("/parent", parentAcl);
        source_.path = "/parent/z";
    }

    Plan copy() { return plan(writing({wanted({source_})})); }
    Plan move() {
        return plan(writing({wanted({source_}), {AclRule::Reproduce}, TreeRelation::MayBeOneTree}));
    }
    Plan copyBelow() { return plan(writing({wanted({{"/parent/z/child", "", {}, {}}})})); }
    Plan setAcl() { return plan(settingAcl("/parent", kLocalAcl)); }
    Plan remove() { return plan(deletingExactly({{"/parent/z", {}, {}, statOfSeen()}})); }
    Plan removeExtra() {
        return plan(writing({.znodes = wanted({placeholderAt("/parent"), placeholderAt("/parent/other")}),
                             .findsExtras = true}));
    }
    Plan undoDeletion() { return plan(undoing({{.path = source_.path, .before = stateOf(source_)}})); }

    Plan undoEdit() {
        const Revision left = seen_ == Revision() ? revisionOf(source_.stat) : seen_;
        return plan(undoing({{source_.path, Parts::Value, stateOf(source_), left}}));
    }

    // Applies a move, and returns true if it would then delete its source.
    bool deletesSourceAfter(const Plan& written) {
        Plan deletion = plan(deletingExactly(read("/source").znodes));
        perform(written);
        keepUncopiedSources(*executor, deletion);
        return deletion.summary.deletes > 0;
    }

  private:
    void giveAcl(const std::string& path, const Acl& acl) {
        asOther([&](client::Client& client) { client.setAcl(path, acl, -1, {}); });
    }
    jute::Stat statOfSeen() const {
        jute::Stat stat;
        stat.czxid = seen_.czxid;
        return stat;
    }

    Image source_;
    Revision seen_;
};

using Answers = std::array<std::string, DestinationCount>;
struct Line {
    const char* goal;
    Plan (Cell::*produce)();
    Answers belowOpen, belowProtected, belowHidden;
};

// The columns are: missing, identical, different, ephemeral, unreadable, and in a cloned ensemble.
const Answers kCopy{"create", "nothing", "change", "skip: ephemeral", "skip: unreadable", "nothing"};
const Answers kAncestor{"create", "nothing", "nothing", "nothing", "nothing", "nothing"};
const Answers kSetAcl{"no row", "change", "change", "change", "change, widens, fails", "change"};
const Answers kDelete{"skip: vanished", "delete", "delete", "delete", "skip: unreadable", "delete"};
const Answers kExtra{"no row", "(delete)", "(delete)", "skip: ephemeral", "skip: unreadable", "(delete)"};
const Answers kUndo{"create",          "nothing",          "(change), changed",
                    "skip: ephemeral", "skip: unreadable", "nothing"};
const Answers kUndoEdit{"(create), changed", "nothing", "change", "nothing", "skip: unreadable", "nothing"};
const Answers kUnlisted{"no row", "no row", "no row", "no row", "no row", "no row"};

Answers ifMissing(const std::string& answer, Answers others) {
    others[IsMissing] = answer;
    return others;
}

const Answers kMove{"create",          "nothing",          "change",
                    "skip: ephemeral", "skip: unreadable", "skip: may be the source"};

const Line kTable[] = {
    {"copy", &Cell::copy, kCopy, kCopy, ifMissing("skip: unknown ACL", kCopy)},
    {"move", &Cell::move, kMove, ifMissing("create, widens", kMove),
     ifMissing("create, widens, may fail", kMove)},
    {"ancestor", &Cell::copyBelow, kAncestor, kAncestor, ifMissing("skip: unknown ACL", kAncestor)},
    {"set the ACL", &Cell::setAcl, kSetAcl, kSetAcl, kUnlisted},
    {"delete",
     &Cell::remove,
     kDelete,
     kDelete,
     {"skip: vanished", "delete, may fail", "delete, may fail", "delete, may fail", "skip: unreadable",
      "delete, may fail"}},
    {"delete an extra", &Cell::removeExtra, kExtra, kExtra, kUnlisted},
    {"undo a deletion", &Cell::undoDeletion, kUndo, kUndo, ifMissing("create, may fail", kUndo)},
    {"undo an edit", &Cell::undoEdit, kUndoEdit, kUndoEdit, kUndoEdit},
};

TEST(PlanGoals, EveryCellHasItsAnswer) {
    for (const Line& line : kTable)
        for (const auto& [parentAcl, answers] : {std::pair(jute::openAcl(), line.belowOpen),
                                                 {kLocalAcl, line.belowProtected},
                                                 {kHiddenAcl, line.belowHidden}})
            for (int destination = 0; destination < DestinationCount; ++destination) {
                Cell cell(Destination(destination), parentAcl);
                const Plan planned = (cell.*line.produce)();
                EXPECT_EQ(answerOf(findRow(planned, "/parent/z")), answers.at(std::size_t(destination)))
                    << line.goal << ", column " << destination << ", parent for " << parentAcl.front().id.id
                    << ' ' << parentAcl.front().perms;
            }
}

TEST(PlanGoals, AMoveDeletesItsSourceOnlyIfALastingCopyExists) {
    for (const Acl& parentAcl : {jute::openAcl(), kLocalAcl, kHiddenAcl})
        for (int destination = 0; destination < DestinationCount; ++destination) {
            Cell cell(Destination(destination), parentAcl);
            EXPECT_EQ(cell.deletesSourceAfter(cell.move()), destination <= IsDifferent) << destination;
        }
}

TEST(PlanGoals, AZnodeThatIsBothSourceAndDestinationRemainsInAnyChroot) {
    for (const std::string chroot : {"", "/a"}) {
        RemoteUser user;
        for (const char* path : {"/a", "/a/b", "/a/b/b"})
            user.create(path, "same");
        const SubtreeContents source = user.read("/a/b");
        Plan deletion = user.plan(deletingExactly(source.znodes));

        user.openSession(chroot);
        user.perform(user.plan(writing(requestToWrite(source, {chroot.empty() ? "/a" : "/"}))));
        keepUncopiedSources(*user.executor, deletion);
        EXPECT_FALSE(findRow(deletion, "/a/b")->isApplied()) << chroot;
        EXPECT_TRUE(findRow(deletion, "/a/b/b")->isApplied()) << chroot;
    }
}

// Another client changes the ACL of an edited znode, or deletes it, or recreates it.
TEST(PlanGoals, UndoingAnEditNeverExposesTheValueOrChangesTheType) {
    enum Event { GetsAcl, IsDeleted, IsRecreated };
    const Acl wider{kLocalAcl.front(), kForeignAcl.front()};

    for (const jute::CreateMode mode : {jute::CreateMode::Persistent, jute::CreateMode::Ephemeral})
        for (const Event event : {GetsAcl, IsDeleted, IsRecreated})
            for (const Acl& laterAcl : {kLocalAcl, wider, jute::openAcl()}) {
                RemoteUser user;
                user.create("/z", "public", mode);
                const jute::Stat edited = user.find("/z")->stat();
                user.asOther([&](client::Client& client) {
                    if (event == GetsAcl) return client.setAcl("/z", laterAcl, -1, {});
                    client.remove("/z", -1, {});
                    if (event == IsRecreated)
                        client.create("/z", "other", laterAcl, jute::CreateMode::Persistent, {});
                });

                const Step edit{"/z", Parts::Value, State{"secret", kLocalAcl, edited}, revisionOf(edited)};
                Plan planned = user.plan(undoing({edit}));
                const Row& row = planned.rows.back();
                const bool exposes = event != IsDeleted && laterAcl != kLocalAcl;
                EXPECT_EQ(row.widening != Widening::None, exposes);
                EXPECT_EQ(row.isApplied(), event == GetsAcl && !exposes);

                selectAll(planned);
                user.perform(planned);
                const tree::Znode* const restored = user.find("/z");
                ASSERT_EQ(restored == nullptr, event == IsDeleted && mode == jute::CreateMode::Ephemeral);
                if (restored == nullptr) continue;
                EXPECT_EQ(user.values("/z").at(""), "secret");
                EXPECT_EQ(user.world.node(1)->tree().acl(*restored),
                          event == IsDeleted ? kLocalAcl : laterAcl);
            }
}

} // namespace
} // namespace zk::plan
