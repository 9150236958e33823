#include "ui/changes/views/delete_dialog.h"

#include "tree/path.h"
#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"

#include <QPushButton>

#include <algorithm>

namespace viv {
namespace {

// The journal has what it takes to undo it, parents first.
void enter(Journal& journal, const Subtree& subtree, const std::shared_ptr<Kept>& kept, int undoes) {
    if (kept) sortParentsFirst(kept->images);
    const std::size_t count = kept ? kept->images.size() : subtree.done();
    Images images = kept ? std::move(kept->images) : Images();
    if (count == 0) return;
    if (undoes != 0 && !images.empty())
        journal.undid(undoes, std::move(images));
    else
        journal.deleted(subtree.roots(), count, std::move(images));
}

BulkAct actFor(Session& session, const std::vector<std::string>& paths, DeleteDialog::Asks asks, int undoes) {
    BulkAct act;
    act.heading = paths.size() == 1 ? fromUtf8(paths.front())
                                    : DeleteDialog::tr("%Ln selected znodes", nullptr, int(paths.size()));
    act.title = DeleteDialog::tr("Delete %1?").arg(act.heading);
    if (undoes != 0) act.title = DeleteDialog::tr("Undo the creation of %1?").arg(act.heading);
    act.careful = asks == DeleteDialog::Asks::ForTheName;
    act.button = "delete";
    act.buttonText = [](int count) { return DeleteDialog::tr("&Delete %Ln znodes", nullptr, count); };
    act.note = [](const Subtree::Survey& survey) {
        return survey.ofOtherSessions == 0
                   ? QString()
                   : DeleteDialog::tr("%Ln ephemeral znodes belong to other sessions and cannot be restored.",
                                      nullptr, int(survey.ofOtherSessions));
    };
    act.script = deletionScript;
    act.memory = [](const Subtree::Survey& survey) {
        return survey.znodes * (sizeof(Image) + sizeof(zk::jute::Acl)) +
               std::size_t(survey.bytes + survey.pathBytes);
    };
    act.budget = Journal::of(session).budget();
    act.operation = Operation{.kind = Operation::Kind::Delete, .roots = withoutDescendants(paths)};
    act.act = deletion;
    act.over = [journal = QPointer(&Journal::of(session)), undoes](const Subtree& subtree, const auto& kept) {
        if (journal) enter(*journal, subtree, kept, undoes);
    };
    return act;
}

std::vector<std::string> topmostPathsOf(const Images& znodes) {
    std::vector<std::string> roots;
    for (const Image& znode : znodes)
        if (roots.empty() || !zk::tree::isAtOrBelow(znode.path, roots.back())) roots.push_back(znode.path);
    return roots;
}

BulkAct exactDeletionOf(Session& session, const std::shared_ptr<const Images>& znodes,
                        DeleteDialog::Asks asks) {
    const std::vector<std::string> roots = topmostPathsOf(*znodes);
    BulkAct act = actFor(session, roots, asks, 0);
    act.heading = rootsText(roots);
    act.title = DeleteDialog::tr("Delete %1?").arg(act.heading);
    act.script = [znodes](const std::vector<std::string>&) { return exactDeletionScript(*znodes); };
    act.plan = znodes; // After a crash, finishing must not delete the whole subtrees.
    return act;
}

// Applies the same test as deletion(), so that the preview is accurate.
Subtree::Obstacle obstacleToDeletion(const Image& seen, const std::optional<zk::jute::Stat>& now) {
    if (!now) return Subtree::Obstacle::Deleted;
    return isSameValue(*now, seen.stat) ? Subtree::Obstacle::None : Subtree::Obstacle::Changed;
}

} // namespace

QString exactDeletionScript(const Images& znodes) {
    std::vector<zk::client::Op> ops;
    for (auto znode = znodes.rbegin(); znode != znodes.rend(); ++znode)
        ops.emplace_back(zk::client::DeleteOp{znode->path, znode->stat.version});
    return changesScript(ops);
}

DeleteDialog::DeleteDialog(Session& session, const std::vector<std::string>& paths, Asks asks,
                           QWidget* parent, int undoes)
    : PreviewDialog(session, paths, {}, actFor(session, paths, asks, undoes), parent) {
    // A stray Ctrl+Z followed by Enter must not delete.
    if (undoes != 0) findChild<QPushButton*>(QStringLiteral("delete"))->setDefault(false);
}

DeleteDialog::DeleteDialog(Session& session, Asks asks, const std::shared_ptr<const Images>& znodes,
                           QWidget* parent)
    : PreviewDialog(session, topmostPathsOf(*znodes), {znodes, obstacleToDeletion},
                    exactDeletionOf(session, znodes, asks), parent) {}

} // namespace viv
