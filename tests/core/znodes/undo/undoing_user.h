// Makes and undoes changes on a FlakyClient, in the same steps as the console's Journal.
#pragma once

#include "tests/core/znodes/plan/producing.h"
#include "tests/core/znodes/undo/flaky_client.h"
#include "undo/change_list.h"
#include "undo/reversal.h"

#include <gtest/gtest.h>

namespace zk::undo {

struct UndoingUser {
    using Contents = std::map<std::string, std::string>;

    Contents contents() const {
        Contents all;
        for (const auto& [path, znode] : client.znodes)
            all[path] = znode.data.value_or("null") + " " + jute::describe(znode.acl);
        return all;
    }

    plan::Plan planOf(const plan::Producer& produce) {
        plan::Plan planned;
        produce(client, [&planned](const auto& result) { planned = result.value(); });
        EXPECT_TRUE(client.run());
        return planned;
    }
    plan::Plan planUndo(int id) {
        return planOf([&](client::Client& on, const plan::OnPlan& done) {
            planReversal(on, *changes.find(id), {}, done);
        });
    }

    // Applies the default selection of a plan. The fake has no transactions.
    plan::Steps apply(plan::Plan planned) {
        planned.summary.isAtomic = false;
        const auto record = std::make_shared<plan::UndoRecord>();
        const auto executor = std::make_shared<plan::Executor>(
            std::make_shared<const plan::Plan>(std::move(planned)), record, scheduling::Stopped());
        executor->start(client);
        EXPECT_TRUE(client.run());
        EXPECT_TRUE(executor->hasSucceeded());
        return record->steps;
    }

    // Undoes a change, and returns false instead if that has a conflict that the user does not accept.
    bool undo(int id) {
        plan::Plan planned = planUndo(id);
        const auto hasConflict = [](const plan::Row& row) { return row.caution != plan::Caution::None; };
        if (acceptsConflicts)
            plan::selectAll(planned);
        else if (std::ranges::any_of(planned.rows, hasConflict))
            return false;

        const plan::Steps steps = apply(planned);
        changes.markUndone(*changes.find(id), steps, {});
        if (!steps.empty()) changes.add(changeOfUndo(*changes.find(id), steps));
        return true;
    }

    FlakyClient client;
    ChangeList changes;
    bool acceptsConflicts = false;
};

} // namespace zk::undo
