// Layouts that keep the znode's pages usable in a small window: rows wrap, and a page scrolls if it is still
// too large. GUI thread only.
#pragma once

#include <QLayout>

#include <memory>
#include <vector>

class QVBoxLayout;

namespace viv {

// A row of widgets that continues on the next line if it is too narrow.
class PageRow : public QLayout {
  public:
    // Specifies whether the last widget follows the others or is aligned to the right edge.
    enum class Last { Follows, AtRightEdge };
    explicit PageRow(Last last = Last::Follows, QWidget* parent = nullptr);

    void addItem(QLayoutItem* item) override { items_.emplace_back(item); }
    int count() const override { return int(items_.size()); }
    QLayoutItem* itemAt(int index) const override;
    QLayoutItem* takeAt(int index) override;
    Qt::Orientations expandingDirections() const override { return {}; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return place({0, 0, width, 0}, false); }
    QSize minimumSize() const override;
    QSize sizeHint() const override { return minimumSize(); }
    void setGeometry(const QRect& area) override;

  private:
    // Returns the height that the widgets need in `area`, and moves them there if `apply` is set.
    int place(const QRect& area, bool apply) const;

    const Last last_;
    std::vector<std::unique_ptr<QLayoutItem>> items_;
};

// Fills the page with a scroll area, and returns the layout of its content.
QVBoxLayout* makeScrollingColumn(QWidget& page);
// Lets a view that has its own scroll bars shrink to `height` before the page around it scrolls.
void shrinkBeforePageScrolls(QWidget& view, int height);

} // namespace viv
