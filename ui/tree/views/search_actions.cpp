#include "ui/tree/views/search_actions.h"

#include "ui/changes/models/review_requests.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/common/views/command.h"
#include "ui/common/views/style.h"
#include "ui/common/views/table.h"
#include "ui/tree/models/search_results.h"
#include "ui/tree/views/node_tree.h"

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

// A parent's mtime does not change with its children, so a search for old znodes also finds the parents of
// new ones. Other descendants are therefore deleted only if the user selects them in the review.
static void selectOnlyResults(plan::Plan& deletion, const PathSet& results) {
    for (plan::Row& row : deletion.rows)
        if (!results.contains(row.path)) row.selected = false;
    plan::evaluate(deletion);
}

static ReviewRequest deletionOfHits(const std::vector<Search::Hit>& hits) {
    PathSet results;
    plan::Expectations found; // A znode that has been written since the search may no longer match it.
    for (const Search::Hit& hit : hits) {
        results.insert(hit.path);
        if (hit.revision) found[hit.path] = plan::Versions{hit.revision->czxid, hit.revision->version};
    }

    ReviewRequest request = deletionRequest(subtreesOfHits(hits), found);
    request.produce = [produce = request.produce, results](auto& client, auto options, plan::OnPlan done) {
        produce(client, std::move(options), [results, done](zk::acts::OrFailure<plan::Plan> made) {
            if (made) selectOnlyResults(*made, results);
            done(std::move(made));
        });
    };
    return request;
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

void SearchActions::remove() {
    NodeTree& tree = tree_();
    std::vector<Search::Hit> hits = selectedHits();
    std::erase_if(hits, [&tree](const Search::Hit& hit) { return !tree.mayGo(hit.path); });
    if (hits.empty())
        return Q_EMIT tree.missing(tr("The selected znodes belong to ZooKeeper, and cannot be deleted."));

    const QDialog* const dialog = tree.reviewDeletion(deletionOfHits(hits));
    connect(dialog, &QDialog::accepted, this, [this, session = QPointer(tree.session())] {
        if (session) Q_EMIT deleted(session);
    });
}

} // namespace viv
