// SummaryView displays a summary: its title, facts, warnings and tables. If the next summary has the same
// tables, they keep their selection, sort order and column widths. GUI thread only.
#pragma once

#include <QTimer>
#include <QWidget>

#include "base/ids.h"
#include "summary/summary.h"

class QHBoxLayout;
class QLabel;
class QStackedWidget;
class QTabBar;

namespace viv {

class SummaryTableModel;
class Table;

class SummaryView : public QWidget {
    Q_OBJECT

  public:
    explicit SummaryView(QWidget* parent = nullptr);

    void showSummary(const zk::summary::Summary& summary);
    // Shows a message in place of the summary.
    void showMessage(const QString& message);
    // Adds a widget to the right of the title.
    void addToTitle(QWidget* widget);
    // Returns the visible table, or null.
    Table* currentTable() const;

  Q_SIGNALS:
    void openRequested(const std::string& path);
    void sessionRequested(zk::SessionId id);
    // Emitted when the user types or pastes into a table. The event is valid only during the call.
    void textEntered(QKeyEvent* event);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

  private:
    void showTables();
    void addTable(const zk::summary::Table& content);
    void showTexts();

    zk::summary::Summary summary_;
    QHBoxLayout* titleRow_;
    QLabel *title_, *facts_, *warnings_, *gaps_;
    QTabBar* tableNames_;
    QStackedWidget* tables_;
    std::vector<SummaryTableModel*> models_;
    QTimer ageTimer_;
};

} // namespace viv
