#include "ui/common/views/tab_order.h"

#include <QGuiApplication>
#include <QScrollArea>
#include <QStyleHints>

#include <algorithm>
#include <span>
#include <vector>

namespace viv {
namespace {

constexpr const char* kHasOwnTabOrder = "hasOwnTabOrder";

// A child widget's geometry, and the Tab stops in that child.
struct Block {
    QRect area;
    QWidgetList stops;
};

bool isTabStop(const QWidget& widget) {
    const bool visitsAll = QGuiApplication::styleHints()->tabFocusBehavior() == Qt::TabFocusAllControls;
    const Qt::FocusPolicy needed = visitsAll ? Qt::TabFocus : Qt::StrongFocus;
    return (widget.focusPolicy() & needed) == needed && widget.focusProxy() == nullptr;
}

// Sorts the blocks along one axis. Returns the number of blocks before the first gap on that axis.
std::size_t sortAndFindGap(std::span<Block> blocks, int (QRect::*start)() const, int (QRect::*end)() const) {
    std::ranges::stable_sort(blocks, {}, [start](const Block& block) { return (block.area.*start)(); });

    int reach = (blocks.front().area.*end)();
    std::size_t count = 1;
    for (; count < blocks.size() && (blocks[count].area.*start)() <= reach; ++count)
        reach = std::max(reach, (blocks[count].area.*end)());
    return count;
}

// Splits the blocks into rows, each row into columns, and so on.
void sortInReadingOrder(std::span<Block> blocks) {
    while (blocks.size() > 1) {
        std::size_t count = sortAndFindGap(blocks, &QRect::top, &QRect::bottom);
        if (count == blocks.size()) count = sortAndFindGap(blocks, &QRect::left, &QRect::right);
        if (count == blocks.size()) return;

        sortInReadingOrder(blocks.first(count));
        blocks = blocks.subspan(count);
    }
}

QWidgetList inFocusChainOrder(const QWidgetList& stops, QWidget& first) {
    QWidgetList ordered;
    QWidget* each = &first;
    do {
        if (stops.contains(each)) ordered += each;
        each = each->nextInFocusChain();
    } while (each != &first);
    return ordered;
}

// The result includes `focus` even if Tab does not stop there, so that the caller can find its neighbours.
QWidgetList tabStopsIn(QWidget& widget, const QWidget* focus) {
    std::vector<Block> blocks;
    for (QWidget* child : widget.findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        if (child->isWindow() || !child->isVisible() || !child->isEnabled()) continue;
        if (QWidgetList stops = tabStopsIn(*child, focus); !stops.isEmpty())
            blocks.push_back({child->geometry(), std::move(stops)});
    }
    sortInReadingOrder(blocks);

    QWidgetList stops;
    if (&widget == focus || isTabStop(widget)) stops += &widget;
    for (const Block& block : blocks)
        stops += block.stops;
    return widget.property(kHasOwnTabOrder).toBool() ? inFocusChainOrder(stops, widget) : stops;
}

void scrollIntoView(QWidget& control) {
    for (QWidget* each = &control; !each->isWindow(); each = each->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(each); area != nullptr && area->widget() != nullptr)
            area->ensureWidgetVisible(&control);
}

} // namespace

bool moveFocusInReadingOrder(QWidget& window, bool forward) {
    const QWidget* const focus = window.focusWidget();
    const QWidgetList stops = tabStopsIn(window, focus);
    const qsizetype index = stops.indexOf(focus);
    if (index < 0) return false;

    QWidget& target = *stops[(index + (forward ? 1 : stops.size() - 1)) % stops.size()];
    scrollIntoView(target);
    window.setAttribute(Qt::WA_KeyboardFocusChange);
    target.setFocus(forward ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void keepOwnTabOrder(QWidget& group) {
    group.setProperty(kHasOwnTabOrder, true);
}

} // namespace viv
