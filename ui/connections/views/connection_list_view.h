// ConnectionListView shows a ConnectionList in the sidebar or on the start page. It folds, renames and fills
// groups and marks production connections itself, and emits a signal for every other action. It is never
// taller than its rows. GUI thread only.
#pragma once

#include "ui/connections/views/connection_row_delegate.h"

#include <QListView>

#include <optional>

class QInputDialog;

namespace viv {

class ConnectionListView : public QListView {
    Q_OBJECT

  public:
    using Layout = ConnectionRowDelegate::Layout;

    // `saved` and `settings` must outlive the view.
    ConnectionListView(Connections& saved, QSettings& settings, Layout layout, QWidget* parent);

    ConnectionList& rows() const { return *rows_; }
    // Selects a saved connection. If it is not listed, clears the selection.
    void select(const QString& id);
    // Highlights the saved connection that the window shows, regardless of the selection. The ID may be
    // empty.
    void markAsFront(const QString& id);
    // Selects the entry that matches the filter best, or the first entry if there is no filter.
    void selectBestMatch();
    // Opens the current row, or folds or unfolds it if it is a heading.
    void activateCurrent();

    QSize sizeHint() const override;

  Q_SIGNALS:
    // These signals pass the IDs of saved connections.
    void openRequested(const QString& id);
    void newTabRequested(const QString& id);
    void editRequested(const QString& id);
    void duplicateRequested(const QString& id);
    void diagnosisRequested(const QString& id);
    void removeRequested(const QString& id);
    void exportRequested(const QStringList& ids);
    // Emitted when the user presses the Undo shortcut, to restore the last removed connection.
    void restoreRequested();
    // These signals pass the keys of other rows.
    void labRequested(const QString& place);
    void recentRequested(const QString& hosts);
    void hostsRequested(const QString& hosts);

  protected:
    bool event(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

  private:
    // A drag starts when the pointer has moved far enough from `start`, and then has a `position`.
    struct Drag {
        QString id;
        QPoint start;
        std::optional<QPoint> position = {};
    };

    void addCommands();
    void addGroupCommands();
    QStringList selectedIds() const;
    std::optional<QString> currentGroup() const;
    QInputDialog& askForGroup(const QString& title, const QString& action);
    void selectOnly(int row);
    void keepCurrentRow();
    int savedRowNear(int row) const;
    void fitHeight();
    void open(const QModelIndex& index);
    void foldCurrent(bool isFolded);
    void showMenu(const QPoint& point);
    ConnectionRowDelegate::Link linkAt(const QPoint& point) const;
    void click(const QPoint& point);
    std::optional<ConnectionList::Place> dropPlace(const QPoint& point) const;
    void moveConnections(const QStringList& ids, const std::optional<ConnectionList::Place>& place);

    ConnectionList* const rows_;
    ConnectionRowDelegate* const delegate_;
    std::optional<Drag> drag_;
    std::optional<ConnectionList::Row> currentBeforeReset_;
    int rowBeforeReset_ = -1;
};

} // namespace viv
