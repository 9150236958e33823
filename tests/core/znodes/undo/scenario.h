// Runs an import, copy, move or delete on a FlakyClient in the same steps as the console: with operation
// logs, and with an entry in the history for each part.
#pragma once

#include "acts/subtree_contents.h"
#include "acts/write_operations.h"
#include "tests/core/znodes/undo/flaky_client.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "undo/recovery.h"
#include "undo/shared_log.h"

#include <gtest/gtest.h>

namespace zk::undo {

inline constexpr Operation::Kind kScenarioKinds[] = {Operation::Kind::Import, Operation::Kind::Copy,
                                                     Operation::Kind::Move, Operation::Kind::Delete};

inline std::string nameOfScenario(const testing::TestParamInfo<Operation::Kind>& kind) {
    const std::vector<std::string> names{"Delete", "Import", "Copy", "Move"};
    return names.at(static_cast<std::size_t>(kind.param));
}

class Scenario {
  public:
    using Kind = Operation::Kind;
    using Contents = std::map<std::string, std::pair<Buffer, std::vector<jute::Acl>>>;

    // The destination exists with another value and ACL, so that the operation also overwrites.
    Scenario(Kind kind, const std::string& home) : kind_(kind), history_(home, "servers") {
        const std::vector<jute::Acl> other{jute::openAcl().front(), {jute::kPermRead, {"ip", "10.0.0.1"}}};
        for (const std::string path : {"/src", "/src/a", "/src/a/x", "/src/b"}) {
            client.put(path, "value of " + path);
            file_.znodes.push_back({path, "value of " + path, jute::openAcl(), {}});
        }
        file_.roots = {"/src"};
        client.put("/dst", "old", other);
    }

    Contents contents() const {
        Contents all;
        for (const auto& [path, znode] : client.znodes)
            all[path] = {znode.data, znode.acl};
        return all;
    }

    // Runs the operation, or whatever is left of it. Returns false if the process has ended.
    bool run() {
        if (kind_ != Kind::Import && !client.znodes.contains("/src")) return true;
        if (kind_ == Kind::Delete) {
            const auto kept = std::make_shared<acts::Kept>();
            const auto log = begin({Kind::Delete, {"/src"}}, nullptr, *kept);
            return perform({}, acts::deletion(kept)) && record(Change::Kind::Delete, *kept, *log);
        }
        acts::SubtreeContents source = file_;
        if (kind_ != Kind::Import) {
            const auto read = std::make_shared<acts::SubtreeReading>();
            if (!perform({}, acts::reading(read))) return false;
            source = acts::subtreeContentsOf({"/src"}, std::move(*read), report_);
        }
        if (!write(acts::placedAt(source, {"/dst"}))) return false;
        if (kind_ != Kind::Move) return true;
        const auto copied = std::make_shared<const acts::Images>(source.znodes);
        const auto deleted = std::make_shared<acts::Kept>();
        const auto second = begin({Kind::DeleteSource, {"/src"}}, copied, *deleted);
        second->start(); // The console does this too, so that a log exists between the copy and the deletion.
        return perform(acts::asWritten(copied), acts::deletionIfUnchanged(copied, deleted)) &&
               record(Change::Kind::Delete, *deleted, *second);
    }

    // Adds what the interrupted operation did to the history in `home`, and continues with that history.
    void recover(const std::string& home) {
        history_ = ChangeHistory(home, "servers");
        const auto log = OperationLog::takeInterrupted(history_);
        if (!log) return; // The process ended while it was still reading.
        loggedPlan_ = log->read().wanted;
        findAppliedChange(client, log->operation(), log->read(), [this](Result<Change> done) {
            ASSERT_TRUE(done);
            if (done->before) save(std::move(*done));
        });
        EXPECT_TRUE(client.run());
        log->finish();
    }

    // Finishes the operation after recover(). Like the console, it takes the znodes of an import or a copy
    // from the log, not from their source. Without a log nothing was changed, and the user starts again.
    bool finish() {
        const bool usesLog = (kind_ == Kind::Import || kind_ == Kind::Copy) && loggedPlan_;
        return usesLog ? write(*loggedPlan_) : run();
    }

    // Undoes everything in the history, newest first.
    void rollBack() {
        const std::vector<Change> changes = history_.load();
        for (auto change = changes.rbegin(); change != changes.rend(); ++change) {
            const auto kept = std::make_shared<acts::Kept>();
            EXPECT_TRUE(
                change->kind == Change::Kind::Write
                    ? perform(acts::asWritten(change->before), acts::undoOfWrite(change->before, kept))
                    : perform(acts::asDeleted(change->before, 7),
                              acts::puttingBack(change->before, 7, kept)));
        }
    }

    FlakyClient client;
    std::function<void()> atDeath; // Called at the fault, while the logs are still open.

  private:
    std::shared_ptr<SharedLog> begin(Operation operation, std::shared_ptr<const acts::Images> plan,
                                     acts::Kept& kept) {
        auto log = std::make_shared<SharedLog>(history_, std::move(operation), std::move(plan),
                                               [](const Error& error) { ADD_FAILURE() << error.message(); });
        kept.beforeChange = [log](const acts::Image& before) { log->announce(before); };
        return log;
    }
    bool write(acts::Images images) {
        const auto kept = std::make_shared<acts::Kept>();
        const auto wanted = std::make_shared<const acts::Images>(std::move(images));
        const auto how = std::make_shared<acts::SubtreeWriting>();
        how->overwrites = true;
        const auto log = begin({kind_, {"/dst"}}, wanted, *kept);
        if (!perform(acts::asPlanned(wanted), acts::writing(wanted, how, kept))) return false;
        EXPECT_EQ(how->whole.size(), wanted->size());
        return record(Change::Kind::Write, *kept, *log);
    }
    bool exchange() {
        if (client.run()) return true;
        if (atDeath) atDeath();
        return false;
    }
    bool perform(const acts::Subtree::Known& known, acts::Subtree::Act act) {
        const auto subtree = std::make_shared<acts::Subtree>(7, acts::Stopped());
        if (known.images)
            subtree->count(client, known);
        else
            subtree->count(client, {"/src"}, 100, {});
        if (!exchange()) return false;
        EXPECT_EQ(subtree->report().stage, acts::Subtree::Stage::Counted);
        if (subtree->report().stage != acts::Subtree::Stage::Counted) return false;
        subtree->perform(client, std::move(act));
        if (!exchange()) return false;
        report_ = subtree->report();
        EXPECT_EQ(report_.done, report_.survey.znodes)
            << (report_.failures.empty()
                    ? ""
                    : report_.failures[0].path + ": " + report_.failures[0].error.message());
        return true;
    }
    bool record(Change::Kind kind, acts::Kept& kept, SharedLog& log) {
        acts::sortParentsFirst(kept.images);
        if (!kept.images.empty())
            save({.kind = kind, .roots = {"/"}, .before = std::make_shared<acts::Images>(kept.images)});
        log.finish();
        return true;
    }
    void save(Change change) {
        change.name = uniqueName(static_cast<std::int64_t>(history_.load().size()));
        EXPECT_TRUE(history_.save(change));
    }

    const Kind kind_;
    ChangeHistory history_;
    acts::SubtreeContents file_;
    std::optional<acts::Images> loggedPlan_; // Set if recover() found a log.
    acts::Subtree::Report report_;
};

} // namespace zk::undo
