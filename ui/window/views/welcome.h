// Welcome is the start page, which appears while no lab or connection is open. It lists the saved
// connections, the labs and the recent hosts. If there are none, it shows three starting points instead. GUI
// thread only.
#pragma once

#include <QWidget>

#include <string>
#include <vector>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSettings;

namespace zk::ensemble {
struct SavedLab;
}

namespace viv {

class ConnectionListView;
class Connections;

class Welcome : public QWidget {
    Q_OBJECT

  public:
    // `saved` and `settings` must outlive the page.
    Welcome(Connections& saved, QSettings& settings, QWidget* parent = nullptr);

    ConnectionListView& list() { return *list_; }

    // Which lab the first door leads to; empty: a first one, which is made.
    void showLastLab(const QString& name);

    // Sets the connect strings that were used last, the newest first.
    void setRecent(const QStringList& connectStrings);
    // Offers to reopen the tabs with these names. An empty list removes the offer.
    void offerTabs(const QStringList& names);
    // Offers to import the connections of another program. An empty text removes the offer.
    void offerImport(const QString& text);
    // Lists the labs, except the temporary labs of `viv ensemble run`.
    void setKnownLabs(const std::vector<zk::ensemble::SavedLab>& labs);

  Q_SIGNALS:
    // Requests a listed lab. See OpenLab::existingAt().
    void labRequested(const std::string& place);
    void previousTabsRequested();
    void startLabAsked();
    void newLabAsked();
    void labsAsked();
    void connectAsked();
    void classroomAsked();
    void openRecordingAsked();
    void directoryRequested();
    void importRequested();
    void exportRequested();
    void importOfferAccepted();
    void importOfferDeclined();

  protected:
    // Clears the filter, and gives the focus to the button that reopens tabs, the filter or the first card.
    void showEvent(QShowEvent* event) override;
    // Passes typed text to the filter.
    void keyPressEvent(QKeyEvent* event) override;
    // Lets the arrow keys move through the list while the filter has the focus.
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    struct Choice {
        QString text;
        void (Welcome::*signal)();
    };

    void addHeading();
    QWidget* makeCards();
    QWidget* makeCard(const char* picture, QLabel* sentence, const Choice& main, const QList<Choice>& others);
    QWidget* makeListPage(Connections& saved, QSettings& settings);
    QWidget* makeImportOffer();
    void applyFilter();
    void showListOrCards();
    void focusFirstControl();

    QBoxLayout* column_ = nullptr;
    QWidget *buttons_ = nullptr, *cards_ = nullptr, *listPage_ = nullptr, *importOffer_ = nullptr;
    QPushButton *lab_ = nullptr, *reopen_ = nullptr, *newConnection_ = nullptr;
    QLabel *labWords_ = nullptr, *noMatch_ = nullptr, *importText_ = nullptr;
    QLineEdit* filter_ = nullptr;
    ConnectionListView* list_ = nullptr;
};

} // namespace viv
