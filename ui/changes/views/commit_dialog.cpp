#include "ui/changes/views/commit_dialog.h"

#include "ui/bridge/shell_script.h"
#include "ui/bridge/text.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/style.h"

#include <QComboBox>
#include <QVBoxLayout>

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

// Returns the znodes that the commit creates or sets, with their new values.
Images writtenBy(const PendingChanges& pending) {
    Images images;
    for (const zk::client::Op& op : pending.ops()) {
        if (const auto* set = std::get_if<zk::client::SetDataOp>(&op))
            images.push_back({set->path, set->data, {}, {}});
        if (const auto* create = std::get_if<zk::client::CreateOp>(&op))
            images.push_back(
                {create->path + (zk::jute::isSequential(create->mode) ? "*" : ""), create->data, {}, {}});
    }
    return images;
}

Images listedFor(const PendingChanges& pending) {
    Images going = pending.going();
    return going.empty() ? writtenBy(pending) : going;
}

BulkAct actFor(const PendingChanges& pending, bool careful) {
    BulkAct act;
    const Images going = pending.going();
    const std::vector<std::string> others = pathsOf(writtenBy(pending));
    act.button = "commit";
    act.script = [ops = pending.ops()](const std::vector<std::string>&) { return changesScript(ops); };
    if (going.empty()) {
        act.heading = pathsText(others);
        act.title = CommitDialog::tr("Commit the pending changes?");
        act.dangerous = false;
        act.buttonText = [](int count) { return CommitDialog::tr("C&ommit %Ln changes", nullptr, count); };
        return act;
    }
    act.heading = going.size() == 1 ? fromUtf8(going.front().path)
                                    : CommitDialog::tr("%Ln znodes", nullptr, int(going.size()));
    act.title = CommitDialog::tr("Commit the changes and delete %1?").arg(act.heading);
    act.careful = careful;
    act.buttonText = [](int count) {
        return CommitDialog::tr("C&ommit and delete %Ln znodes", nullptr, count);
    };
    act.note = [others](const Subtree::Survey&) {
        return others.empty()
                   ? QString()
                   : CommitDialog::tr("The same transaction also writes: %1.").arg(pathsText(others));
    };
    return act;
}

// Lists the changed znodes in `paths`, and shows the old and new value of the selected one in `review`.
void fillValueReview(Session& session, const PendingChanges& pending, QComboBox* paths, QWidget* review) {
    paths->setAccessibleName(CommitDialog::tr("Pending changes"));
    paths->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto* column = makeInnerColumn(review, 4);
    QObject::connect(paths, &QComboBox::currentIndexChanged, &pending, [=, &session, &pending](int row) {
        if (row < 0 || row >= pending.rowCount()) return;
        const auto [before, after] = pending.values(row);
        decodeChange(session, pending.pathAt(row), before, after, review,
                     [=](const auto& old, const auto& now) {
                         if (row != paths->currentIndex()) return;
                         if (column->count() > 0) delete column->itemAt(0)->widget();
                         QWidget* const view = makeChangeView({old, now}, review);
                         view->setMaximumHeight(8 * view->fontMetrics().height());
                         column->addWidget(view);
                         view->setAccessibleName(view->focusProxy()->accessibleName());
                         view->setFocusPolicy(Qt::StrongFocus); // setTabOrder() would ignore it otherwise.
                         QWidget::setTabOrder(paths, view);
                     });
    });
    for (int row = 0; row < pending.rowCount(); ++row)
        paths->addItem(fromUtf8(pending.pathAt(row)));
}

} // namespace

CommitDialog::CommitDialog(Session& session, const PendingChanges& pending, bool careful, QWidget* parent)
    : PreviewDialog(session, pathsOf(listedFor(pending)), asRead(listedFor(pending)),
                    actFor(pending, careful), parent) {
    if (!session.isProduction()) return;
    auto* paths = new QComboBox(this);
    auto* review = new QWidget(this);
    addOption(paths);
    addOption(review);
    fillValueReview(session, pending, paths, review);
}

} // namespace viv
