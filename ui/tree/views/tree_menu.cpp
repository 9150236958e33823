#include "ui/tree/views/tree_menu.h"

#include "ui/common/views/icons.h"
#include "ui/tree/views/address_bar.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/tree_view.h"

#include <QAction>
#include <QActionGroup>
#include <QMenu>

namespace viv {
namespace {

using Tree = std::function<NodeTree&()>;
using TreeSlot = void (NodeTree::*)();

QAction* add(QMenu* menu, QWidget* window, const char* sign, const QString& text, const QKeySequence& keys,
             std::function<void()> work) {
    auto* action = new QAction(sign == nullptr ? QIcon() : icon(QString::fromLatin1(sign)), text, window);
    action->setShortcut(keys);
    QObject::connect(action, &QAction::triggered, window, std::move(work));
    menu->addAction(action);
    window->addAction(action);
    return action;
}

// One of several, as the tree in front has it.
template <class Value>
void addChoices(QMenu* menu, QWidget* window, const std::vector<std::pair<QString, Value>>& choices,
                std::function<Value()> now, std::function<void(Value)> choose) {
    auto* group = new QActionGroup(menu);
    for (const auto& [text, value] : choices) {
        QAction* action = add(menu, window, nullptr, text, {}, [choose, value] { choose(value); });
        action->setCheckable(true);
        group->addAction(action);
        QObject::connect(menu, &QMenu::aboutToShow, action,
                         [action, now, value] { action->setChecked(now() == value); });
    }
}

// Their keys are the tree's: elsewhere they are meant for a text.
void addMoves(QMenu* menu, QWidget* window, const Tree& tree) {
    const std::tuple<const char*, QString, TreeSlot, bool> acts[] = {
        {"copy", QObject::tr("&Copy znodes") + QObject::tr("\tCtrl+C"), &NodeTree::copy, false},
        {nullptr, QObject::tr("Cu&t znodes") + QObject::tr("\tCtrl+X"), &NodeTree::cut, true},
        {nullptr, QObject::tr("&Paste znodes as children…") + QObject::tr("\tCtrl+V"), &NodeTree::paste,
         true},
        {nullptr, QObject::tr("&Rename or move the znode\u2026") + QObject::tr("\tF2"), &NodeTree::rename,
         true},
        {nullptr, QObject::tr("&Duplicate the znode\u2026"), &NodeTree::duplicate, true},
        {"save", QObject::tr("&Export znodes\u2026"), &NodeTree::askToExport, false},
        {nullptr, QObject::tr("&Import znodes\u2026"), &NodeTree::askToImport, true}};
    for (const auto& [sign, text, slot, writes] : acts) {
        QAction* action = add(menu, window, sign, text, {}, [tree, slot] { (tree().*slot)(); });
        QObject::connect(menu, &QMenu::aboutToShow, action, [action, tree, writes] {
            action->setEnabled(writes ? tree().mayWrite() : tree().session() != nullptr);
        });
    }
}

void addLook(QMenu* menu, QWidget* window, const Tree& tree) {
    addChoices<TreeModel::Live>(
        menu->addMenu(QObject::tr("&Live updates")), window,
        {{QObject::tr("&No znodes"), TreeModel::Live::Off},
         {QObject::tr("Vi&sible znodes"), TreeModel::Live::Visible},
         {QObject::tr("&Pinned znodes"), TreeModel::Live::Pinned}},
        [tree] { return tree().model().live(); }, [tree](TreeModel::Live live) { tree().setLive(live); });
    addChoices<TreeOrder>(
        menu->addMenu(QObject::tr("S&ort")), window,
        {{QObject::tr("By &name"), TreeOrder::Name},
         {QObject::tr("By name, &descending"), TreeOrder::NameBackwards},
         {QObject::tr("By se&quence number"), TreeOrder::Sequence},
         {QObject::tr("By modification &time, newest first"), TreeOrder::Modified},
         {QObject::tr("By si&ze, largest first"), TreeOrder::Size},
         {QObject::tr("By number of &children"), TreeOrder::Children}},
        [tree] { return tree().model().order(); }, [tree](TreeOrder order) { tree().setOrder(order); });
    QMenu* columns = menu->addMenu(QObject::tr("&Columns"));
    for (int column = TreeModel::Children; column < TreeModel::ColumnCount; ++column) {
        const QString name = tree().model().headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        QAction* action =
            add(columns, window, nullptr, name, {}, [tree, column] { tree().toggleColumn(column); });
        action->setCheckable(true);
        QObject::connect(columns, &QMenu::aboutToShow, action, [action, tree, column] {
            action->setChecked(!tree().view().isColumnHidden(column));
        });
    }
    QAction* decoded = add(menu, window, nullptr, QObject::tr("&Decode percent-encoded names"), {},
                           [tree] { tree().setDecoded(!tree().model().decoded()); });
    decoded->setCheckable(true);
    QObject::connect(menu, &QMenu::aboutToShow, decoded,
                     [decoded, tree] { decoded->setChecked(tree().model().decoded()); });
}

} // namespace

QMenu* makeTreeMenu(QWidget* window, AddressBar* address, Tree tree) {
    auto* menu = new QMenu(QObject::tr("&Tree"), window);
    const auto act = [&](const char* sign, const QString& text, const QKeySequence& keys, TreeSlot slot) {
        add(menu, window, sign, text, keys, [tree, slot] { (tree().*slot)(); });
    };
    add(menu, window, "back", QObject::tr("&Back"), QKeySequence(QObject::tr("Alt+Left")),
        [tree] { tree().step(-1); });
    add(menu, window, "forward", QObject::tr("&Forward"), QKeySequence(QObject::tr("Alt+Right")),
        [tree] { tree().step(1); });
    add(menu, window, "bookmark", QObject::tr("Bookmark the &znode"), QKeySequence(QObject::tr("Ctrl+D")),
        [address] { address->bookmark(); });
    add(menu, window, nullptr, QObject::tr("Boo&kmarks"), QKeySequence(QObject::tr("Ctrl+B")),
        [address] { address->showBookmarks(); });
    act("copy", QObject::tr("Cop&y the path"), QKeySequence(QObject::tr("Ctrl+Shift+C")),
        &NodeTree::copyPath);
    menu->addSeparator();
    addMoves(menu->addMenu(QObject::tr("Copy, mo&ve, export")), window, tree);
    menu->addSeparator();
    act("filter", QObject::tr("Filter children by &name"), QKeySequence(QObject::tr("Ctrl+J")),
        &NodeTree::filter);
    // The keys of these two are the tree's: elsewhere they are meant for a text.
    act("marked", QObject::tr("&Mark or unmark the znode") + QObject::tr("\tSpace"), {},
        &NodeTree::toggleMark);
    act(nullptr, QObject::tr("Mark &all children"), QKeySequence(QObject::tr("Ctrl+Shift+A")),
        &NodeTree::markChildren);
    add(menu, window, nullptr, QObject::tr("&Unmark all"), QKeySequence(QObject::tr("Ctrl+Shift+U")),
        [tree] { tree().model().clearMarks(); });
    act("trash", QObject::tr("D&elete the marked znodes\u2026"), QKeySequence(QObject::tr("Ctrl+Shift+Del")),
        &NodeTree::removeMarked);
    menu->addSeparator();
    act("pin", QObject::tr("&Pin or unpin the znode"), QKeySequence(QObject::tr("Ctrl+Shift+B")),
        &NodeTree::togglePin);
    act("padlock", QObject::tr("Authenticate and &try again\u2026"),
        QKeySequence(QObject::tr("Ctrl+Shift+K")), &NodeTree::authenticate);
    menu->addSeparator();
    addLook(menu, window, tree);
    return menu;
}

} // namespace viv
