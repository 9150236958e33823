#include "ui/tree/views/tree_width.h"

#include "ui/tree/views/tree_view.h"

#include <QSplitter>

#include <algorithm>
#include <utility>

namespace viv {

void widenForLongNames(QWidget& pane, TreeView& view) {
    auto* splitter = qobject_cast<QSplitter*>(pane.parentWidget());
    if (splitter == nullptr) return;

    const auto widen = [splitter, &pane, &view, usual = 0](const std::vector<QModelIndex>& rows) mutable {
        if (splitter->count() != 2 || splitter->widget(0) != &pane) return;
        const QList<int> sizes = splitter->sizes();
        const int total = sizes[0] + sizes[1];
        const int limit = std::min(total / 2, total - splitter->widget(1)->minimumSizeHint().width());
        const int needed = sizes[0] + view.missingWidth(rows);

        // `usual` is the width before the pane was widened, or 0 if it has that width.
        if (const int wanted = std::min(limit, needed); wanted > sizes[0]) {
            if (usual == 0) usual = sizes[0];
            splitter->setSizes({wanted, total - wanted});
        } else if (usual > 0 && needed <= usual) {
            const int narrow = std::min(sizes[0], std::exchange(usual, 0));
            splitter->setSizes({narrow, total - narrow});
        }
    };

    const auto connection = QObject::connect(&view, &TreeView::sightChanged, &pane, widen);
    QObject::connect(splitter, &QSplitter::splitterMoved, &pane,
                     [connection] { QObject::disconnect(connection); });
}

} // namespace viv
