// ChangesPanel shows one of three lists of the connection in front: its undo history, its pending changes or
// its unsaved edits. The tabs of the last two appear only while they have rows.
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
    // Shows the unsaved edits, or else the pending changes, if there are any.
    void showUnwritten();
    Table& journal() { return *journal_; }
    Table& pending() { return *pending_; }

  protected:
    void showEvent(QShowEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    enum Section { History, Pending, Unsaved };

    QHBoxLayout* addSection(Table* table);
    void makeDrafts();
    void openDraft();
    void discardDraft();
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
    QIdentityProxyModel *draftRows_, *pendingRows_;
    QSortFilterProxyModel* journalRows_;
    Table *drafts_ = nullptr, *pending_ = nullptr, *journal_ = nullptr;
    QPushButton *commit_ = nullptr, *remove_ = nullptr, *clear_ = nullptr, *undo_ = nullptr,
                *lookBack_ = nullptr;
};

} // namespace viv
