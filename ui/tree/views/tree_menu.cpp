#include "ui/tree/views/tree_menu.h"

#include "ui/common/views/command.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/tree_view.h"

#include <QLineEdit>

namespace viv {

// Filters the Children table if the focus is on its page, and the tree otherwise.
static void filterChildren(NodeTree& tree) {
    const QWidget* const focus = tree.window()->focusWidget();
    CommandAction* const ofTable = focus != nullptr ? findCommand(*focus, "children.filter") : nullptr;
    if (ofTable != nullptr && ofTable->isAvailable()) return ofTable->trigger();
    tree.filter();
}

static void addTreeOptions(CommandSet set, const std::function<NodeTree&()>& tree) {
    set.section = MenuSection::ViewTree;
    set.group = QObject::tr("Live updates");
    const auto addLive = [&](const char* id, const QString& text, TreeModel::Live live) {
        set.addChoice(id, text, [=] { tree().setLive(live); }, [=] { return tree().model().live() == live; });
    };
    addLive("tree.live.off", QObject::tr("No znodes"), TreeModel::Live::Off);
    addLive("tree.live.visible", QObject::tr("Visible znodes"), TreeModel::Live::Visible);
    addLive("tree.live.pinned", QObject::tr("Pinned znodes"), TreeModel::Live::Pinned);
    set.group = QObject::tr("Sort");
    const auto addOrder = [&](const char* id, const QString& text, TreeOrder order) {
        set.addChoice(
            id, text, [=] { tree().setOrder(order); }, [=] { return tree().model().order() == order; });
    };
    addOrder("tree.sort.name", QObject::tr("By name"), TreeOrder::Name);
    addOrder("tree.sort.descending", QObject::tr("By name, descending"), TreeOrder::NameBackwards);
    addOrder("tree.sort.sequence", QObject::tr("By sequence number"), TreeOrder::Sequence);
    addOrder("tree.sort.modified", QObject::tr("By modification time, newest first"), TreeOrder::Modified);
    addOrder("tree.sort.size", QObject::tr("By size, largest first"), TreeOrder::Size);
    addOrder("tree.sort.children", QObject::tr("By number of children"), TreeOrder::Children);
    set.group = QObject::tr("Columns");
    for (int column = TreeModel::Children; column < TreeModel::ColumnCount; ++column)
        set.addChoice(
            QStringLiteral("tree.column%1").arg(column),
            tree().model().headerData(column, Qt::Horizontal, Qt::DisplayRole).toString(),
            [=] { tree().toggleColumn(column); }, [=] { return !tree().view().isColumnHidden(column); });
    set.group.clear();
    set.addChoice(
        "tree.decodeNames", QObject::tr("Decode percent-encoded names"),
        [=] { tree().setDecoded(!tree().model().decoded()); }, [=] { return tree().model().decoded(); });
}

void addTreeCommands(QWidget& owner, AddressBar& address, const std::function<NodeTree&()>& tree) {
    CommandSet set{.owner = owner, .enabled = [tree] { return tree().session() != nullptr; }};
    addTreeOptions(set, tree);
    // Each command first shows the tree, because another workspace may hide it.
    const auto add = [&](const char* id, const QString& text, const char* icon, const char* keys,
                         const std::function<void(NodeTree&)>& work,
                         const std::function<bool()>& condition = {}) {
        const auto run = [tree, work] {
            Q_EMIT tree().sought();
            work(tree());
        };
        return set.add(id, text, icon, keys, run, condition);
    };
    const auto session = [tree] { return tree().session(); };
    const auto writable = [tree] { return tree().mayReview(); };
    const auto selected = [tree] { return tree().view().currentIndex().isValid(); };
    set.section = MenuSection::ViewNavigation;
    add("tree.back", QObject::tr("Back"), "back", "Alt+Left", [](NodeTree& in) { in.step(-1); });
    add("tree.forward", QObject::tr("Forward"), "forward", "Alt+Right", [](NodeTree& in) { in.step(1); });
    add("tree.path", QObject::tr("Go to a path"), nullptr, "Ctrl+L", [&address](NodeTree&) {
        address.line().setFocus(Qt::ShortcutFocusReason);
        address.line().selectAll();
    });
    add("tree.focus", QObject::tr("Go to the tree"), nullptr, "Ctrl+T",
        [](NodeTree& in) { in.view().setFocus(Qt::ShortcutFocusReason); });
    add("tree.collapseAll", QObject::tr("Collapse all"), "collapse-all", "", &NodeTree::collapseAll);
    add("tree.bookmarks", QObject::tr("Bookmarks"), nullptr, "Ctrl+B",
        [&address](NodeTree&) { address.showBookmarks(); });
    set.section = MenuSection::EditFind;
    add("tree.filter", QObject::tr("Filter children by name"), "filter", "Ctrl+J", filterChildren);

    set.section = MenuSection::ZnodeSubtree;
    add("znode.replace", QObject::tr("Replace in the subtree…"), nullptr, "", &NodeTree::replaceText,
        [tree] { return tree().mayReview() && !tree().currentPath().empty(); })
        ->require(Need::Review, session)
        ->shortenInMenus(QObject::tr("Replace…"));
    set.section = MenuSection::ZnodeCreate;
    add("znode.create", QObject::tr("Create a znode…"), "add", "Ctrl+N", &NodeTree::create,
        [tree] { return tree().mayReview() && !tree().currentPath().empty(); })
        ->require(Need::Write, session)
        ->shortenInMenus(QObject::tr("Create…"));
    set.section = MenuSection::ZnodePath;
    add("znode.copyPath", QObject::tr("Copy path"), "copy", "Ctrl+Shift+C", &NodeTree::copyPath, selected);

    set.section = MenuSection::ZnodeMore;
    add("tree.expand", QObject::tr("Expand the subtree"), nullptr, "", &NodeTree::expandSubtree, [tree] {
        return !tree().currentPath().empty();
    })->require(Need::Read, session);
    add(
        "znode.bookmark", QObject::tr("Bookmark the znode"), "bookmark", "Ctrl+D",
        [&address](NodeTree&) { address.bookmark(); }, selected);
    add("znode.pin", QObject::tr("Pin or unpin the znode"), "pin", "Ctrl+Shift+B", &NodeTree::togglePin,
        selected);
    add("znode.authenticate", QObject::tr("Authenticate…"), "padlock", "Ctrl+Shift+K",
        &NodeTree::authenticate);
    add("marks.children", QObject::tr("Mark all children"), nullptr, "Ctrl+Shift+A", &NodeTree::markChildren,
        selected);
    add("marks.clear", QObject::tr("Unmark all"), nullptr, "Ctrl+Shift+U",
        [](NodeTree& in) { in.model().clearMarks(); });

    set.section = MenuSection::None; // The tree's own Delete also applies to the marked znodes.
    add("marks.delete", QObject::tr("Delete the marked znodes…"), "trash", "Ctrl+Shift+Del",
        &NodeTree::removeMarked, writable)
        ->require(Need::Review, session);
}

} // namespace viv
