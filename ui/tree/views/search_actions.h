// SearchActions has the commands and buttons that copy, export or delete the selected search results. The
// tree performs these operations, with its usual previews and undo. GUI thread only.
#pragma once

#include "queries/search.h"

#include <QWidget>

namespace viv {

class NodeTree;
class Session;
class Table;

class SearchActions : public QWidget {
    Q_OBJECT

  public:
    // `results` must display a SearchResults model, and `tree` must return the tree of the same connection.
    SearchActions(Table& results, std::function<NodeTree&()> tree, QWidget* parent);

    // Enables the buttons. Call it when the selection or the connection's lock changes.
    void refresh();

  Q_SIGNALS:
    // Emitted when results have been deleted on this connection.
    void deleted(viv::Session* session);

  private:
    std::vector<zk::queries::Search::Hit> selectedHits() const;
    void remove();

    Table& results_;
    const std::function<NodeTree&()> tree_;
};

} // namespace viv
