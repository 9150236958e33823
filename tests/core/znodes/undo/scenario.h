// Runs an import, copy, move or delete on a FlakyClient in the same steps as the console: with operation
// logs, and with an entry in the history for each part.
#pragma once

#include "tests/core/znodes/plan/producing.h"
#include "tests/core/znodes/undo/flaky_client.h"
#include "tests/core/znodes/undo/scratch_folder.h"
#include "undo/recovery.h"
#include "undo/shared_log.h"

#include <gtest/gtest.h>

namespace zk::undo {

inline constexpr Origin::Kind kScenarioKinds[] = {Origin::Kind::Import, Origin::Kind::Copy,
                                                  Origin::Kind::Move, Origin::Kind::Delete};

inline std::string nameOfScenario(const testing::TestParamInfo<Origin::Kind>& kind) {
    const std::vector<std::string> names{"Import", "Copy", "Move", "Delete"};
    return names.at(kind.index);
}

class Scenario {
  public:
    using Kind = Origin::Kind;
    using Contents = std::map<std::string, std::pair<Buffer, std::vector<jute::Acl>>>;

    // The destination exists with another value and ACL, so that the operation also overwrites. An import
    // also deletes an extra znode.
    Scenario(Kind kind, const std::string& home) : kind_(kind), history_(home, "servers") {
        const std::vector<jute::Acl> other{jute::openAcl().front(), {jute::kPermRead, {"ip", "10.0.0.1"}}};
        for (const std::string path : {"/src", "/src/a", "/src/a/x", "/src/b"}) {
            client.put(path, "value of " + path);
            file_.znodes.push_back({path, "value of " + path, jute::openAcl(), {}});
        }
        file_.roots = {"/src"};
        client.put("/dst", "old", other);
        client.put("/dst/extra", "extra");
        client.znodes["/dst"].stat.numChildren = 1;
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
        if (kind_ == Kind::Delete)
            return perform(plan::deleting("/src"), Operation{{Kind::Delete}, {"/src"}});

        subtrees::SubtreeContents source = file_;
        if (kind_ != Kind::Import) {
            subtrees::readSubtrees(client, {"/src"}, {}, [&](const auto& read) { source = read.value(); });
            if (!exchange()) return false;
        }

        // The deletion is planned first, so that a log exists at every moment after the first write.
        plan::Plan deletion;
        if (kind_ == Kind::Move) {
            plan::deletingExactly(source.znodes)(client,
                                                 [&](const auto& planned) { deletion = planned.value(); });
            if (!exchange()) return false;
        }

        plan::WriteRequest request = plan::requestToWrite(source, {"/dst"});
        request.choices.acls = plan::AclRule::Reproduce;
        request.findsExtras = kind_ == Kind::Import;
        if (!perform(plan::writing(request), Operation{{kind_}, {"/dst"}})) return false;
        EXPECT_NE(client.znodes.contains("/dst/extra"), request.findsExtras);

        if (kind_ != Kind::Move) return true;
        return perform([&](client::Client&, const plan::OnPlan& done) { done(deletion); },
                       Operation{{Kind::Delete}, {"/src"}, {"/dst"}});
    }

    // Adds what the interrupted operation did to the history in `home`, and continues with that history.
    void recover(const std::string& home) {
        history_ = ChangeHistory(home, "servers");
        const auto log = OperationLog::takeInterrupted(history_);
        if (!log) return; // The process ended while it was still reading.
        interrupted_ = log->operation();
        logged_ = std::make_shared<const OperationLog::Contents>(log->read());
        findAppliedChange(client, log->operation(), logged_, [this](Result<AppliedChange> done) {
            ASSERT_TRUE(done);
            if (done->change.steps) save(std::move(done->change));
        });
        EXPECT_TRUE(client.run());
        log->finish();
    }

    // Finishes the operation after recover(), from its log. A move reads its source again. Without a log
    // nothing was changed, and the user starts again.
    bool finish() {
        if (!interrupted_ || interrupted_->origin.kind == Kind::Move) return run();
        return perform(
            [this](client::Client& on, plan::OnPlan done) {
                planRemainder(on, *interrupted_, logged_, {}, std::move(done));
            },
            interrupted_);
    }

    // Undoes everything in the history, newest first.
    void rollBack() {
        const std::vector<Change> changes = history_.load();
        for (auto change = changes.rbegin(); change != changes.rend(); ++change)
            EXPECT_TRUE(perform(plan::undoing(*change->steps), std::nullopt));
    }

    FlakyClient client;
    std::function<void()> atDeath; // Called at the fault, while the logs are still open.

  private:
    bool exchange() {
        if (client.run()) return true;
        if (atDeath) atDeath();
        return false;
    }
    // Applies a plan. If `operation` is set, it is logged and added to the history.
    bool perform(const plan::Producer& produce, const std::optional<Operation>& operation) {
        const auto planned = std::make_shared<plan::Plan>();
        produce(client, [planned](const auto& result) { *planned = result.value(); });
        if (!exchange()) return false;
        plan::selectIf(
            *planned, [](const plan::Row& row) { return row.goal == plan::Goal::DeleteExtra; }, true);

        const auto record = std::make_shared<plan::UndoRecord>();
        SharedLog log(history_, operation.value_or(Operation()), planned,
                      [](const Error& error) { ADD_FAILURE() << error.message(); });
        if (operation) record->beforeChange = [&log](const plan::Attempt& attempt) { log.announce(attempt); };

        if (operation) log.start();

        const auto executor = std::make_shared<plan::Executor>(planned, record, scheduling::Stopped());
        executor->start(client);
        if (!exchange()) return false;
        EXPECT_TRUE(executor->hasSucceeded());

        if (operation && !record->steps.empty()) save(changeOf({}, {"/"}, record->steps));
        log.finish();
        return true;
    }
    void save(Change change) {
        change.name = uniqueName(static_cast<std::int64_t>(history_.load().size()));
        EXPECT_TRUE(history_.save(change));
    }

    const Kind kind_;
    ChangeHistory history_;
    subtrees::SubtreeContents file_;
    std::optional<Operation> interrupted_; // It is set if recover() found a log.
    SharedLogContents logged_;
};

} // namespace zk::undo
