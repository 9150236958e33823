// BookmarkBar: the bookmarks of the connection in front, as buttons below its path, while there are any.
// Those that have no room are in the menu at the end.
#pragma once

#include <QWidget>

#include <string>
#include <vector>

class QToolButton;

namespace viv {

class AddressBar;

class BookmarkBar : public QWidget {
    Q_OBJECT

  public:
    BookmarkBar(AddressBar& address, QWidget* parent);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

  protected:
    void resizeEvent(QResizeEvent* event) override;

  private:
    void refresh();
    void arrange();

    AddressBar& address_;
    std::vector<std::string> paths_;
    std::vector<QToolButton*> buttons_; // one for each
    QToolButton* more_;
};

} // namespace viv
