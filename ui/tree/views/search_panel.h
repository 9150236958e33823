// SearchPanel: a search over the znodes of a connection, its progress and what it has found; a result opens
// its znode. Each connection has its own search, and the panel shows only that of the current one.
#pragma once

#include <QWidget>

#include "ui/bridge/search.h"
#include "ui/value/models/text_search.h"

#include <map>

class QCheckBox;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QSpinBox;

namespace viv {

class AgeField;
class NodeTree;
class SearchActions;
class SearchResults;
class Table;

class SearchPanel : public QWidget {
    Q_OBJECT

  public:
    explicit SearchPanel(QWidget* parent = nullptr);

    // Shows the search of this connection, which may be null. The searches of other connections continue.
    void setSession(Session* session);
    // Prepares a search of the subtree at `root`. If `root` is empty, the previous subtree is kept.
    void prepare(Session* session, const std::string& root);
    // Fills in the fields for a search of all names and values, and starts it.
    void searchEverywhere(const QString& text);
    // Returns true if the znode is among the displayed results.
    bool hasResult(const std::string& path) const;
    // Adds the commands that act on results. `tree` returns the tree of the displayed connection.
    void enableActions(std::function<NodeTree&()> tree);

  Q_SIGNALS:
    void opened(viv::Session* session, const std::string& path);
    // Emitted after opened() if the match is in the znode's value.
    void valueMatchOpened(const viv::TextPattern& pattern);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

  private:
    // Holds the latest search of one connection.
    struct Results {
        SearchResults* rows = nullptr;
        Search* search = nullptr;           // It is a child of `rows`, and null before the first search.
        QString root = QStringLiteral("/"); // Keeps the path field's text while another connection is shown.
    };

    bool isSearching();
    void showConnection();
    void showVerdict(const Search& search, const Search::Query& query);
    bool hasSearch() const;
    QSpinBox* reachedLimit() const;
    void searchFurther();
    void authenticate();
    QWidget* makeQuestion();
    void makeLimits(QWidget* parent);
    QLayout* makeStatusRow();
    void startOrStop();
    void start(Session& session, Search::Query query);
    void refreshActions();
    void tell();
    void open(const QModelIndex& index);

    Session* session_ = nullptr;
    std::map<const Session*, Results> results_; // An entry is removed when its session is destroyed.
    QLineEdit *text_, *root_;
    QCheckBox *names_, *values_, *expression_, *capitals_;
    QSpinBox *znodes_, *megabytes_;
    QPushButton *go_, *limits_;
    QPushButton *further_ = nullptr, *authenticate_ = nullptr; // They are visible if they would help.
    QProgressBar* moving_;
    QLabel *state_, *connection_;
    Table* list_;
    AgeField* age_ = nullptr;
    QHBoxLayout* statusRow_ = nullptr;
    SearchActions* actions_ = nullptr; // Null until enableActions() is called.
};

} // namespace viv
