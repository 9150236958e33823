#include "ui/changes/views/commit_dialog.h"

#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"

namespace viv {
namespace {

std::vector<std::string> pathsOf(const Images& images) {
    std::vector<std::string> paths;
    for (const Image& image : images)
        paths.push_back(image.path);
    return paths;
}

// The commit itself finds out what somebody has changed since, and then writes nothing.
Subtree::Known asRead(Images images) {
    return {std::make_shared<const Images>(std::move(images)),
            [](const Image&, const auto&) { return Subtree::Obstacle::None; }};
}

BulkAct actFor(const PendingChanges& pending, bool careful) {
    BulkAct act;
    const Images going = pending.going();
    const std::size_t others = std::size_t(pending.rowCount()) - going.size();
    act.heading = going.size() == 1 ? fromUtf8(going.front().path)
                                    : CommitDialog::tr("%1 znodes").arg(countText(going.size()));
    act.title = CommitDialog::tr("Commit, and delete %1?").arg(act.heading);
    act.button = "commit";
    act.careful = careful;
    act.buttonText = [](const QString& count, bool one) {
        return one ? CommitDialog::tr("C&ommit, and delete 1 znode")
                   : CommitDialog::tr("C&ommit, and delete %1 znodes").arg(count);
    };
    act.remark = [others](const Subtree::Survey&) {
        return others == 0
                   ? QString()
                   : CommitDialog::tr("Other pending changes that are written with it, all or nothing: %1.")
                         .arg(countText(others));
    };
    act.script = [ops = pending.ops()](const std::vector<std::string>&) { return changesScript(ops); };
    return act;
}

} // namespace

CommitDialog::CommitDialog(Session& session, const PendingChanges& pending, bool careful, QWidget* parent)
    : PreviewDialog(session, pathsOf(pending.going()), asRead(pending.going()), actFor(pending, careful),
                    parent) {}

} // namespace viv
