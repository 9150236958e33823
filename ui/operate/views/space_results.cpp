#include "ui/operate/views/space_results.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/operate/views/space_table.h"
#include "ui/operate/views/treemap_view.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QSplitter>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {
namespace {

// Returns a widget with a bar above `content`. All bars have the same height, so that the panes line up.
QWidget* makeSpacePane(QHBoxLayout* bar, QWidget* content, const QMargins& margins) {
    auto* pane = new QWidget;
    auto* top = new QWidget(pane);
    bar->setContentsMargins(0, 0, 0, 0);
    top->setLayout(bar);
    top->setFixedHeight(std::max(30, top->fontMetrics().height() + 14));
    auto* column = new QVBoxLayout(pane);
    column->setContentsMargins(margins);
    column->setSpacing(4);
    column->addWidget(top);
    column->addWidget(content, 1);
    return pane;
}

} // namespace

SpaceResults::SpaceResults(QWidget* parent)
    : QWidget(parent), rows_(new SpaceModel(this)), table_(new SpaceTable(*rows_, this)),
      treemap_(new TreemapView(*rows_, *table_->selectionModel(), this)) {
    auto* column = makeInnerColumn(this, 8);
    column->addLayout(makeViewBar());
    auto* panes = new QSplitter(this);
    panes->setChildrenCollapsible(false);
    panes->addWidget(makeTablePane());
    panes->addWidget(makeTreemapPane());
    panes->setSizes({6400, 3600}); // The splitter scales these to its width.
    column->addWidget(panes, 1);
    const std::vector<QWidget*> order{views_, baseline_, up_, down_, table_, area_, treemap_};
    for (std::size_t index = 1; index < order.size(); ++index)
        setTabOrder(order[index - 1], order[index]);
    updateControls();
}

QLayout* SpaceResults::makeViewBar() {
    views_ = new QTabBar(this);
    views_->setObjectName(QStringLiteral("spaceViews"));
    views_->setAccessibleName(tr("Kind of result"));
    views_->setDrawBase(false);
    views_->setExpanding(false);
    for (const QString& title : {tr("Subtrees"), tr("Values"), tr("Child lists")})
        views_->addTab(title);
    connect(views_, &QTabBar::currentChanged, this, [this](int tab) { displayView(SpaceModel::View(tab)); });

    baseline_ = new QComboBox(this);
    baseline_->setObjectName(QStringLiteral("spaceBaseline"));
    baseline_->setAccessibleName(tr("Earlier scan to compare with"));
    baseline_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    connect(baseline_, &QComboBox::currentIndexChanged, this, [this](int item) {
        SpaceModel::Contents contents = rows_->contents();
        contents.baseline = item > 0 ? earlier_[static_cast<std::size_t>(item - 1)] : nullptr;
        display(std::move(contents));
    });
    auto* label = new QLabel(tr("Compare &with"), this);
    label->setBuddy(baseline_);

    auto* bar = new QHBoxLayout;
    bar->setSpacing(8);
    bar->addWidget(views_);
    bar->addStretch(1);
    bar->addWidget(label);
    bar->addWidget(baseline_);
    return bar;
}

QWidget* SpaceResults::makeTablePane() {
    const auto button = [this](const char* name, const QString& iconName, const QString& text,
                               const QString& tip) {
        auto* made = new QToolButton(this);
        made->setObjectName(QString::fromLatin1(name));
        made->setIcon(icon(iconName));
        made->setAccessibleName(text);
        made->setToolTip(tip);
        made->setFocusPolicy(Qt::TabFocus);
        return made;
    };
    up_ =
        button("spaceUp", QStringLiteral("back"), tr("Go to the parent"), tr("Go to the parent (Backspace)"));
    down_ = button("spaceDown", QStringLiteral("forward"), tr("Show the children"),
                   tr("Show the children (Space)"));
    connect(up_, &QToolButton::clicked, this, &SpaceResults::goUp);
    connect(down_, &QToolButton::clicked, this, [this] {
        if (const auto row = currentRow()) drillDown(*row);
    });
    location_ = new ElidedLabel(this);
    location_->setObjectName(QStringLiteral("spaceLocation"));

    table_->setObjectName(QStringLiteral("spaceTable"));
    table_->installEventFilter(this);
    connect(table_, &SpaceTable::drillDownRequested, this, &SpaceResults::drillDown);
    connect(table_, &SpaceTable::openRequested, this,
            [this](const SpaceRow& row) { row.hasChildren ? drillDown(row) : open(row); });
    connect(table_, &SpaceTable::menuRequested, this, &SpaceResults::showMenu);
    connect(table_->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &SpaceResults::updateControls);

    auto* bar = new QHBoxLayout;
    bar->setSpacing(4);
    bar->addWidget(up_);
    bar->addWidget(down_);
    bar->addWidget(location_, 1);
    return makeSpacePane(bar, table_, {0, 0, 8, 0});
}

QWidget* SpaceResults::makeTreemapPane() {
    area_ = new QComboBox(this);
    area_->setObjectName(QStringLiteral("spaceArea"));
    area_->setAccessibleName(tr("Area of the tiles"));
    area_->addItems({tr("Znodes"), tr("Size")});
    connect(area_, &QComboBox::currentIndexChanged, this, [this](int item) {
        const auto column = item == 0 ? SpaceModel::Column::Count : SpaceModel::Column::Bytes;
        rows_->sort(rows_->sectionOf(column), Qt::DescendingOrder);
        updateControls();
    });
    areaLabel_ = new QLabel(tr("&Area"), this);
    areaLabel_->setBuddy(area_);

    treemap_->installEventFilter(this);
    connect(treemap_, &TreemapView::openRequested, this, &SpaceResults::open);
    connect(treemap_, &TreemapView::menuRequested, this, &SpaceResults::showMenu);
    connect(treemap_, &TreemapView::childClicked, this,
            [this](const SpaceRow& parent, const SpaceRow& child) {
                drillDown(parent);
                select(rows_->rowOf(child.path, child.kind));
            });

    auto* bar = new QHBoxLayout;
    bar->setSpacing(8);
    bar->addStretch(1);
    bar->addWidget(areaLabel_);
    bar->addWidget(area_);
    return makeSpacePane(bar, treemap_, {8, 0, 0, 0});
}

void SpaceResults::setScan(const SpaceScanResult& scan, std::vector<SpaceScanResult> earlier,
                           std::int64_t packetLimit) {
    SpaceModel::Contents contents = rows_->contents();
    if (scan != contents.scan || earlier != earlier_) listEarlierScans(scan, std::move(earlier));
    const int item = baseline_->currentIndex();
    contents.baseline = item > 0 ? earlier_[static_cast<std::size_t>(item - 1)] : nullptr;
    if (scan &&
        (!contents.scan || contents.scan->root != scan->root || scan->find(contents.parent) == nullptr))
        contents.parent = scan->root;
    contents.scan = scan;
    contents.packetLimit = std::max<std::int64_t>(packetLimit, 1);
    display(std::move(contents));
}

// By default, a scan is compared with the one before it. If the user chose an older one, it stays selected.
void SpaceResults::listEarlierScans(const SpaceScanResult& scan, std::vector<SpaceScanResult> earlier) {
    const SpaceScanResult chosen = baseline_->currentIndex() > 1 ? rows_->contents().baseline : nullptr;
    earlier_ = std::move(earlier);

    const QSignalBlocker blocker(baseline_);
    baseline_->clear();
    if (scan && !scan->complete)
        baseline_->addItem(tr("Not for a partial scan"));
    else
        baseline_->addItem(earlier_.empty() ? tr("No earlier scan") : tr("No comparison"));
    for (const SpaceScanResult& each : earlier_)
        baseline_->addItem(dateTimeText(each->time));
    baseline_->setEnabled(!earlier_.empty());

    const auto found = std::ranges::find(earlier_, chosen);
    if (!earlier_.empty())
        baseline_->setCurrentIndex(found == earlier_.end() ? 1
                                                           : static_cast<int>(found - earlier_.begin()) + 1);
}

void SpaceResults::reveal(const std::string& path) {
    const SpaceScanResult scan = rows_->contents().scan;
    const zk::queries::ZnodeUsage* znode = scan ? scan->find(path) : nullptr;
    if (znode == nullptr) return;
    const bool valueIsLarger = zk::queries::valueResponseBytes(znode->ownBytes) > znode->listBytes;
    displayView(valueIsLarger ? SpaceModel::View::Values : SpaceModel::View::ChildLists);
    // The root is not a row of the Subtrees view, and neither is a znode whose parent was not kept.
    if (path == "/" || rows_->rowOf(path) < 0) {
        const bool hasRow = path != scan->root && scan->find(zk::tree::parentOf(path)) != nullptr;
        displayChildren(hasRow ? std::string(zk::tree::parentOf(path)) : path);
    }
    select(rows_->rowOf(path));
}

void SpaceResults::display(SpaceModel::Contents contents) {
    if (contents == rows_->contents()) return;
    const std::optional<SpaceRow> before = currentRow();
    rows_->setContents(std::move(contents));
    table_->scrollToTop();
    select(before ? rows_->rowOf(before->path, before->kind) : 0);
    updateControls();
}

void SpaceResults::displayView(SpaceModel::View view) {
    SpaceModel::Contents contents = rows_->contents();
    contents.view = view;
    display(std::move(contents));
}

void SpaceResults::displayChildren(const std::string& parent) {
    SpaceModel::Contents contents = rows_->contents();
    contents.view = SpaceModel::View::Subtrees;
    contents.parent = parent;
    display(std::move(contents));
}

void SpaceResults::updateControls() {
    const SpaceModel::Contents& contents = rows_->contents();
    const bool subtrees = contents.view == SpaceModel::View::Subtrees;
    const std::optional<SpaceRow> row = currentRow();

    const QSignalBlocker blocker(views_);
    views_->setCurrentIndex(static_cast<int>(contents.view));
    up_->setVisible(subtrees);
    down_->setVisible(subtrees);
    up_->setEnabled(contents.scan && contents.parent != contents.scan->root);
    down_->setEnabled(row && row->hasChildren);

    location_->setFont(subtrees ? fixedFont() : font());
    location_->setText(subtrees ? fromUtf8(contents.parent)
                                : tr("Packet limit (jute.maxbuffer): %1 bytes")
                                      .arg(QLocale().toString(qint64(contents.packetLimit))));

    if (subtrees || !contents.scan)
        table_->setEmptyText({});
    else if (contents.view == SpaceModel::View::Values)
        table_->setEmptyText(fromCore(contents.scan->noValuesVerdict().summary()));
    else
        table_->setEmptyText(fromCore(contents.scan->noChildrenVerdict().summary()));

    area_->setVisible(subtrees);
    areaLabel_->setVisible(subtrees);
    treemap_->setByBytes(!subtrees || area_->currentIndex() == 1);
}

std::optional<SpaceRow> SpaceResults::currentRow() const {
    const QModelIndex current = table_->currentIndex();
    if (!current.isValid()) return std::nullopt;
    return rows_->rows()[static_cast<std::size_t>(current.row())];
}

// Selects the first row if `row` is negative.
void SpaceResults::select(int row) {
    const QModelIndex index = rows_->index(std::max(row, 0), 0);
    table_->selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect |
                                                         QItemSelectionModel::Rows);
    table_->scrollTo(index);
}

void SpaceResults::drillDown(const SpaceRow& row) {
    if (row.hasChildren) displayChildren(row.path);
}

void SpaceResults::goUp() {
    const SpaceModel::Contents from = rows_->contents();
    if (!from.scan || from.view != SpaceModel::View::Subtrees || from.parent == from.scan->root) return;
    std::string_view above = zk::tree::parentOf(from.parent);
    while (from.scan->find(above) == nullptr)
        above = zk::tree::parentOf(above);
    displayChildren(std::string(above));
    select(rows_->rowOf(from.parent));
}

void SpaceResults::open(const SpaceRow& row) {
    Q_EMIT znodeRequested(row.path);
}

bool SpaceResults::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    const auto* press = static_cast<QKeyEvent*>(event);
    if ((press->modifiers() & ~Qt::KeypadModifier) != Qt::NoModifier) return false;

    const int key = press->key();
    // In the treemap, all arrow keys move between tiles.
    const bool arrowsDrill = watched == table_ && rows_->contents().view == SpaceModel::View::Subtrees;
    const std::optional<SpaceRow> row = currentRow();
    if (key == Qt::Key_Backspace || (arrowsDrill && key == Qt::Key_Left))
        goUp();
    else if (row && (key == Qt::Key_Space || (arrowsDrill && key == Qt::Key_Right)))
        drillDown(*row);
    else if (row && (key == Qt::Key_Return || key == Qt::Key_Enter))
        open(*row);
    else
        return false;
    return true;
}

void SpaceResults::showMenu(const SpaceRow& row, const QPoint& globalPosition) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);

    menu->addAction(tr("&Open the znode"), this, [this, row] { open(row); });
    menu->addAction(tr("Show the c&hildren"), this, [this, row] { displayChildren(row.path); })
        ->setEnabled(row.hasChildren || rows_->contents().view == SpaceModel::View::ChildLists);
    menu->addAction(tr("&Scan this subtree"), this, [this, row] { Q_EMIT scanRequested(row.path); });
    menu->addAction(icon(QStringLiteral("copy")), tr("&Copy the path"), this,
                    [row] { QGuiApplication::clipboard()->setText(fromUtf8(row.path)); });

    // The column headers cannot be reached with the keyboard.
    menu->addSeparator();
    QMenu* sorting = menu->addMenu(tr("Sort &by"));
    for (int section = 0; section < rows_->columnCount(); ++section) {
        QAction* action =
            sorting->addAction(rows_->longTitle(rows_->columnAt(section)), this, [this, section] {
                rows_->sort(section, section == 0 ? Qt::AscendingOrder : Qt::DescendingOrder);
            });
        action->setCheckable(true);
        action->setChecked(rows_->columnAt(section) == rows_->sortColumn());
    }

    menu->popup(globalPosition);
}

} // namespace viv
