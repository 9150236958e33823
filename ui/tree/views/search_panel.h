// SearchPanel: a search over the znodes of a connection, its progress and what it has found; a result opens
// its znode. Each connection has its own search, and the panel shows only that of the current one.
#pragma once

#include <QWidget>

#include "ui/bridge/search.h"

#include <map>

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

    // Shows the search of this connection, which may be null. The searches of other connections continue.
    void setSession(Session* session);
    // Ready to look below this znode.
    void prepare(Session* session, const std::string& root);

  Q_SIGNALS:
    void opened(viv::Session* session, const std::string& path);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    // Holds the latest search of one connection.
    struct Results {
        QStandardItemModel* rows = nullptr;
        Search* search = nullptr; // It is a child of `rows`, and null before the first search.
        Search::Query query;
        QString root = QStringLiteral("/"); // Keeps the path field's text while another connection is shown.
    };

    bool isSearching();
    void showConnection();
    static QString statusOf(const Results& results);
    QWidget* makeQuestion();
    QLayout* makeStatusRow();
    void startOrStop();
    void add(Results& results, const std::vector<Search::Hit>& hits);
    void tell();
    void open(const QModelIndex& index);

    Session* session_ = nullptr;
    std::map<const Session*, Results> results_; // An entry is removed when its session is destroyed.
    QLineEdit *text_, *root_;
    QCheckBox *names_, *values_, *expression_, *capitals_;
    QSpinBox *znodes_, *megabytes_;
    QPushButton* go_;
    QProgressBar* moving_;
    QLabel *state_, *connection_;
    Table* list_;
};

} // namespace viv
