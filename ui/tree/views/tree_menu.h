// The tree's commands whose shortcuts work in the whole window. NodeTree registers those that need its focus.
#pragma once

#include <functional>

class QWidget;

namespace viv {

class AddressBar;
class NodeTree;

// Registers the commands. They apply to the tree that `tree` returns when they run.
void addTreeCommands(QWidget& owner, AddressBar& address, const std::function<NodeTree&()>& tree);

} // namespace viv
