// Welcome is the page that appears while no lab or connection is open. It offers three starting points and
// lists the running labs and the recent connections.
#pragma once

#include <QWidget>

#include <string>
#include <vector>

class QGridLayout;
class QLabel;
class QPushButton;

namespace zk::ensemble {
struct SavedLab;
}

namespace viv {

class Connections;
struct Connection;

class Welcome : public QWidget {
    Q_OBJECT

  public:
    explicit Welcome(QWidget* parent = nullptr);

    // Which lab the first door leads to; empty: a first one, which is made.
    void showLastLab(const QString& name);

    // Lists the saved connections, the recently used ones first. `saved` must outlive the page.
    void follow(const Connections& saved);
    // Sets the connect strings that were used last, the newest first.
    void setRecent(const QStringList& connectStrings);
    // Offers to reopen the tabs with these names. An empty list removes the offer.
    void offerTabs(const QStringList& names);
    // Lists those of the labs that other programs run, except the temporary labs of `viv ensemble run`.
    void setKnownLabs(const std::vector<zk::ensemble::SavedLab>& labs);

  Q_SIGNALS:
    // Requests a lab that another program runs. See OpenLab::existingAt().
    void runningLabRequested(const std::string& place);
    void previousTabsRequested();
    void openAsked(const viv::Connection& connection);
    // Requests the connection dialog for a connect string whose other settings were not saved.
    void dialogRequested(const viv::Connection& connection);
    void startLabAsked();
    void newLabAsked();
    void labsAsked();
    void connectAsked();
    void classroomAsked();
    void openRecordingAsked();
    void directoryRequested();

  protected:
    // In a new window, gives the focus to the button that reopens tabs, or else starts a lab.
    void showEvent(QShowEvent* event) override;

  private:
    struct Choice {
        QString text;
        void (Welcome::*signal)();
    };
    QWidget* makeCard(const char* picture, QLabel* sentence, const Choice& main, const QList<Choice>& others);
    void fill();

    const Connections* saved_ = nullptr;
    QStringList recent_;
    QLabel* recentTitle_;
    QGridLayout* recentGrid_;
    QPushButton *lab_, *reopen_;
    QLabel* labWords_;
    QLabel* runningTitle_;
    QGridLayout* runningGrid_;
    std::vector<std::string> runningPlaces_;
};

} // namespace viv
