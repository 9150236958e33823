// ChangesPanel: of the connection in front: the changes that are pending, and the journal of those that were
// made. Pending ones are looked at, discarded, or written together, after a preview where that deletes
// something; made ones are undone.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/session.h"

class QIdentityProxyModel;
class QPushButton;

namespace viv {

class Browser;
class Table;

class ChangesPanel : public QWidget {
    Q_OBJECT

  public:
    explicit ChangesPanel(QWidget* parent = nullptr);
    // The connection in front.
    void setBrowser(Browser* browser);
    Table& journal() { return *journal_; }
    Table& pending() { return *pending_; }

  private:
    QWidget* makeDrafts();
    void openDraft();
    void discardDraft();
    QWidget* makePending();
    QWidget* makeJournal();
    Table* makeTable(const QString& name, int pathColumn, QIdentityProxyModel& rows, QWidget* place);
    void commit();
    void look();
    void lookBack(); // at what there was before the change, beside what there is now
    void enable();
    void fitJournalColumns();

    QPointer<Browser> browser_;
    QPointer<Session> session_;
    QIdentityProxyModel *draftRows_, *pendingRows_, *journalRows_;
    Table *drafts_ = nullptr, *pending_ = nullptr, *journal_ = nullptr;
    QPushButton *commit_ = nullptr, *look_ = nullptr, *remove_ = nullptr, *clear_ = nullptr, *undo_ = nullptr,
                *lookBack_ = nullptr;
};

} // namespace viv
