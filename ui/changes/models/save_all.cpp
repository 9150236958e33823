#include "ui/changes/models/save_all.h"

#include "subtrees/subtree_contents.h"
#include "ui/changes/models/znode_edits.h"

#include <algorithm>

namespace viv {

ReviewRequest saveAllRequest(Session& session, const std::vector<EditedValue>& values) {
    std::vector<std::string> paths;
    const auto writes = std::make_shared<plan::WantedZnodes>();
    for (const auto& [path, base, bytes] : values) {
        paths.push_back(path);
        writes->push_back(
            {.path = path,
             .value = bytes,
             .parentCounter = 0,
             .origin = plan::Identity{base.czxid, base.ctime},
             .expected = plan::unchangedSince(zk::writes::revisionOf(base), plan::Goal::Write)});
    }

    ReviewRequest request{Review::Kind::Commit, Review::tr("Save the edited values of %1"), paths};
    request.produce = [writes](zk::client::Client& client, plan::PlanningOptions options, plan::OnPlan done) {
        plan::planWrite(client, {.znodes = writes}, std::move(options), std::move(done));
    };
    request.adjust = [](plan::Plan& planned) {
        planned.prefersTransaction = true;
        plan::evaluate(planned);
    };

    const Operation operation{{Journal::Kind::Commit}, zk::subtrees::withoutDescendants(paths)};
    request.operation = operation;
    request.record = [&edits = ZnodeEdits::of(session), paths, record = recorderOf(operation)](
                         Journal& journal, const RunResult& result, plan::Steps steps) {
        record(journal, result, std::move(steps));

        // An edit ends when it finds its own value on the server.
        for (const ZnodeEdit* edit : edits.modified())
            if (std::ranges::count(paths, edit->path()) > 0) edits.editOf(edit->path()).reload();
    };
    return request;
}

} // namespace viv
