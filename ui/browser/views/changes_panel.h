// ChangesPanel shows the undo history or the pending changes of the connection in front. The tab of the
// pending changes appears only while there are some.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/session.h"

class QHBoxLayout;
class QAbstractItemModel;
class QIdentityProxyModel;
class QSortFilterProxyModel;
class QPushButton;
class QStackedWidget;
class QTabBar;

namespace viv {

class Browser;
class Table;

class ChangesPanel : public QWidget {
    Q_OBJECT

  public:
    explicit ChangesPanel(QWidget* parent = nullptr);
    // The connection in front.
    void setBrowser(Browser* browser);
    // Shows the pending changes, if there are any.
    void showPending();
    Table& journal() { return *journal_; }
    Table& pending() { return *pending_; }

  protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    enum Section { History, Pending };

    QHBoxLayout* addSection(Table* table);
    void makePending();
    void makeJournal();
    Table* makeTable(const QString& name, int pathColumn, QAbstractItemModel& rows);
    void lookBack(); // at what there was before the change, beside what there is now
    int currentChange() const;
    void enable();
    void fitJournalColumns();

    QPointer<Browser> browser_;
    QPointer<Session> session_;
    QTabBar* sections_;
    QStackedWidget *buttons_, *tables_;
    QIdentityProxyModel* pendingRows_;
    QSortFilterProxyModel* journalRows_;
    Table *pending_ = nullptr, *journal_ = nullptr;
    QPushButton *commit_ = nullptr, *remove_ = nullptr, *clear_ = nullptr, *undo_ = nullptr,
                *lookBack_ = nullptr;
};

} // namespace viv
