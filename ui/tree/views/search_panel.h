// SearchPanel: a search over the znodes of a connection, its progress and what it has found; a result opens
// its znode.
#pragma once

#include <QPointer>
#include <QWidget>

#include "ui/bridge/search.h"

class QCheckBox;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QSpinBox;
class QStandardItemModel;

namespace viv {

class Table;

class SearchPanel : public QWidget {
    Q_OBJECT

  public:
    explicit SearchPanel(QWidget* parent = nullptr);

    // Ready to look below this znode.
    void prepare(Session* session, const std::string& root);

  Q_SIGNALS:
    void opened(viv::Session* session, const std::string& path);

  protected:
    void keyPressEvent(QKeyEvent* event) override;

  private:
    QWidget* makeQuestion();
    QLayout* makeStatusRow();
    void startOrStop();
    void add(const std::vector<Search::Hit>& hits);
    void tell();
    void open(const QModelIndex& index);

    QPointer<Session> session_;
    QPointer<Session> searched_; // the one whose results stand here
    Search* search_ = nullptr;
    Search::Query query_; // The query whose results are listed.
    QLineEdit *text_, *root_;
    QCheckBox *names_, *values_, *expression_, *capitals_;
    QSpinBox *znodes_, *megabytes_;
    QPushButton* go_;
    QProgressBar* moving_;
    QLabel* state_;
    Table* list_;
    QStandardItemModel* rows_;
};

} // namespace viv
