#include "ui/tree/views/search_actions.h"

#include "ui/changes/views/review_dialog.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/tree/models/search_results.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/path_list_dialog.h"

#include <QHBoxLayout>
#include <QMenu>
#include <QToolButton>

namespace viv {

static std::vector<std::string> subtreesOfHits(const std::vector<Search::Hit>& hits) {
    std::vector<std::string> paths;
    for (const Search::Hit& hit : hits)
        paths.push_back(hit.path);
    return withoutDescendants(std::move(paths));
}

SearchActions::SearchActions(Table& results, std::function<NodeTree&()> tree, QWidget* parent)
    : QWidget(parent), results_(results), tree_(std::move(tree)) {
    const auto hasSelection = [this] { return results_.selectionModel()->hasSelection(); };
    CommandSet set{results, MenuSection::None, CommandContext::Focus, {}, hasSelection};
    set.add("search.copy", tr("Copy the selected results"), "copy", "Ctrl+C",
            [this] { tree_().copyPaths(subtreesOfHits(selectedHits()), results_.selectedText()); });
    set.add("search.export", tr("Export the selected results…"), "save", {},
            [this] { tree_().askToExportPaths(subtreesOfHits(selectedHits())); });
    set.section = MenuSection::ZnodeDelete;
    set.add(
           "search.delete", tr("Delete the selected results…"), "trash", standardKeys(Shortcut::Delete),
           [this] { remove(); }, [=, this] { return hasSelection() && tree_().session() != nullptr; })
        ->require(Need::Review, [this] { return tree_().session(); });

    auto* row = makeInnerRow(this, 0);
    for (QAction* command : results.actions()) {
        auto* button = new QToolButton(this);
        button->setDefaultAction(command);
        button->setAccessibleName(command->text());
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
    }
    results.setMenuEntries([this](QMenu& menu, const QModelIndex&) { menu.addActions(results_.actions()); });
    refresh();
}

void SearchActions::refresh() {
    for (CommandAction* command : results_.findChildren<CommandAction*>())
        command->refresh();
}

std::vector<Search::Hit> SearchActions::selectedHits() const {
    std::vector<Search::Hit> hits;
    for (const int row : results_.selectedRowNumbers())
        hits.push_back(static_cast<const SearchResults*>(results_.model())->at(row));
    return hits;
}

// A parent's mtime does not change with its children, so a search for old znodes also finds the parents of
// new ones. Descendants that are not selected are therefore deleted only if the user chooses that.
void SearchActions::remove() {
    NodeTree& tree = tree_();
    std::vector<Search::Hit> hits = selectedHits();
    std::erase_if(hits, [&tree](const Search::Hit& hit) { return !tree.mayGo(hit.path); });
    if (hits.empty())
        return Q_EMIT tree.missing(tr("The selected znodes belong to ZooKeeper, and cannot be deleted."));

    const zk::queries::ResultSelection selection = zk::queries::classifyResults(hits);
    if (selection.incomplete.empty()) return previewDeletion(tree, selection.complete);

    std::vector<PathListDialog::Row> rows;
    const auto reason = zk::Sentence::data(tr("Has unselected or unreadable descendants").toStdString());
    for (const std::string& path : selection.incomplete)
        rows.push_back({path, reason});
    auto* dialog = new PathListDialog(
        tr("Results with descendants"),
        tr("Deleting these results would also delete their descendants, which may not match your search. A "
           "preview follows before anything is deleted."),
        std::move(rows), &tree);

    dialog->addChoice(tr("&Include all descendants"), "includeDescendants", false,
                      [this, &tree, roots = subtreesOfHits(hits)] { previewDeletion(tree, roots); });
    if (!selection.complete.empty())
        dialog->addChoice(tr("&Skip %Ln results", nullptr, int(selection.incomplete.size())), "skip", true,
                          [this, &tree, selection] { previewDeletion(tree, selection.complete); });
    dialog->open();
}

void SearchActions::previewDeletion(NodeTree& tree, const std::vector<std::string>& paths) {
    if (tree.session() == nullptr) return;

    // A znode that has been written since the search may no longer match it.
    plan::Expectations found;
    for (const Search::Hit& hit : selectedHits())
        if (hit.revision) found[hit.path] = plan::Versions{hit.revision->czxid, hit.revision->version};

    const QDialog* const dialog = tree.confirmDelete(withoutDescendants(paths), found);
    connect(dialog, &QDialog::accepted, this, [this, session = QPointer(tree.session())] {
        if (session) Q_EMIT deleted(session);
    });
}

} // namespace viv
