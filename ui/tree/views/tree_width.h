// Widens the tree within its splitter when the visible names do not fit.
#pragma once

class QWidget;

namespace viv {

class TreeView;

// From now on, `pane` grows to at most half of its splitter whenever `view` would elide names. It returns to
// its previous width when the visible names fit into that. Both stop once the user has moved the splitter.
// The call has no effect unless `pane` is the first of two widgets in a QSplitter.
void widenForLongNames(QWidget& pane, TreeView& view);

} // namespace viv
