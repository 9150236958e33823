// ShellPanel: a place to type commands for the connection in front, and to read what they print. Up and Down
// go through what was typed before, Tab completes, Escape or Ctrl+C leaves a command that takes long.
#pragma once

#include <QPointer>
#include <QStringList>
#include <QTimer>
#include <QWidget>

#include "ui/shell/models/line_history.h"
#include "ui/shell/models/shell.h"

class QKeyEvent;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QToolButton;

namespace viv {

class Browser;
class ReviewDialog;
class Transcript;

class ShellPanel : public QWidget {
    Q_OBJECT

  public:
    explicit ShellPanel(QSettings& settings, QWidget* parent = nullptr);

    // The connection in front.
    void setBrowser(Browser* browser);
    // Sets the function that returns the monitor of a session, or null if it has none. It is called for each
    // four-letter word and AdminServer command.
    void setMonitors(Shell::Monitors monitors) { shell_.setMonitors(std::move(monitors)); }
    void focusLine();
    Shell& shell() { return shell_; }

  Q_SIGNALS:
    void connectAsked(const QString& hosts); // empty: nothing was said of where to
    void closeAsked();
    void quitAsked();

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    QWidget* makeSecretsNotice();
    QWidget* makeEntry();
    void showPrompt();
    void tieLineToSession();
    void enter();
    bool press(const QKeyEvent& event);
    void recall(const QString& line);
    bool paste();
    void leave();
    void holdPastedLines();
    void showBusy();
    void complete(const QString& line, const QString& replacement, const QStringList& ways);
    void askToDelete(const std::vector<std::string>& paths);
    void askToSetAcl(const std::string& path, const std::vector<zk::jute::Acl>& acl);
    void previewWrite(const std::shared_ptr<zk::shell::WriteCommand>& write);
    void previewDownload(const std::string& root, const QString& folder, bool valuesOnly);
    void offerReview(const std::function<ReviewDialog*()>& open);

    Shell shell_;
    LineHistory history_;
    QPointer<Browser> browser_;
    QStringList pasted_; // lines that wait for their turn
    QMetaObject::Connection discardOnClose_; // Discards the input if the tab for which it was typed closes.
    Transcript* transcript_;
    QLabel* prompt_ = nullptr;
    QLineEdit* line_ = nullptr;
    QProgressBar* moving_ = nullptr;
    QToolButton* stop_ = nullptr;
    QPushButton* review_ = nullptr;
    // These record the input when the command started.
    QPointer<QWidget> focusAtStart_;
    QString lineAtStart_;
    QTimer slow_; // a quick command shows no progress
};

} // namespace viv
