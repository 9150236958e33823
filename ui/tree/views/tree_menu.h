// The menu of what can be done in the tree, on the window, so that each has its keys and stands in the
// palette. It always acts on the tree that is in front.
#pragma once

#include <functional>

class QMenu;
class QWidget;

namespace viv {

class AddressBar;
class NodeTree;

QMenu* makeTreeMenu(QWidget* window, AddressBar* address, std::function<NodeTree&()> tree);

} // namespace viv
