// PreviewDialog: what every destructive or bulk act passes before it is done: how many znodes, how large, the
// first paths with what is special about them, whether it can be undone and what that takes, and the same act
// as a script to copy. The button says how many it is for. Then it shows how far the act has got, can be
// stopped, and reports what failed.
#pragma once

#include <QDialog>

#include "ui/changes/models/journal.h"

class QCheckBox;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QStandardItemModel;

namespace viv {

class Table;

// An act in words, beside what it does.
struct BulkAct {
    QString title;         // "Delete /app?"
    QString heading;       // "/app", or "3 selected znodes"
    const char* button;    // its object name
    bool careful = false;  // the one znode's name has to be typed first, or of several how many go
    bool dangerous = true; // false: it puts back what was there
    std::function<QString(int count)> buttonText;
    std::function<QString(const Subtree::Survey& survey)> note; // An optional sentence after the summary.
    std::function<QString(const std::vector<std::string>& roots)> script;
    // What keeping the former state takes, of how much there is; null: it is no question here.
    std::function<std::size_t(const Subtree::Survey& survey)> memory;
    std::size_t budget = 0;
    // What is written to a server: what differs there is told first, and stays unless that is wanted
    // otherwise. Null: nothing is written over.
    std::shared_ptr<SubtreeWriting> writing;
    std::function<void(const std::string& path)> compare; // shows how one differs
    // `kept`: null where nothing is to be kept. Null itself: who has asked does it, once it is accepted.
    std::function<Subtree::Act(const std::shared_ptr<Kept>& kept)> act;
    // It is over, whole or not, with what it has changed.
    std::function<void(const Subtree& subtree, const std::shared_ptr<Kept>& kept)> over;

    QString source;         // For a copy or a move, the connection and the path that it reads.
    bool showsAcls = false; // If true, the list shows the ACLs of the known images, which will be applied.
    // If set, the operation is logged for recovery after a crash, and its report offers a retry.
    std::optional<Operation> operation;
    std::shared_ptr<const Images> plan; // See OperationLog::plan().
};

class PreviewDialog : public QDialog {
    Q_OBJECT

  public:
    // `known`: without images, everything below the roots is counted.
    PreviewDialog(Session& session, std::vector<std::string> roots, Subtree::Known known, BulkAct act,
                  QWidget* parent = nullptr);
    ~PreviewDialog() override;

    // Selects or clears the option to advance sequence counters, which is selected initially.
    void setAdvancesCounters(bool advances);
    const std::vector<std::string>& roots() const { return subtree_->roots(); }
    // To how many it has been done.
    std::size_t performed() const { return doneBefore_ + subtree_->done(); }
    // The act as lines of viv's shell.
    QString script() const { return act_.script(roots()); }

  public Q_SLOTS:
    void reject() override;

  Q_SIGNALS:
    // It is over, whole or not: what was shown of these znodes may be old now.
    void worked();

  protected:
    // Called when the user confirms the plan. An override must call perform() to start the operation.
    virtual void confirm() { perform(); }
    void perform();
    // Shows a sentence after the summary of the plan. While `busy` is true, the plan cannot be confirmed.
    void showStatus(const QString& sentence, bool busy);
    // Adds a control below the list. It is enabled only while the plan is shown.
    void addOption(QWidget* option);
    // Replaces the plan with one for the same images. The operation must not have begun.
    void replan(Subtree::Known known);

  private:
    enum Column { Path, Size, Special, AppliedAcl };

    QHBoxLayout* makeButtons();
    void count(std::vector<std::string> paths);
    void retry();
    void showRemainder();
    void refresh();
    bool several() const { return roots().size() > 1; }
    void askFor(const QStringList& words, const QString& sentence);
    void end();
    void recordAfterVerification();
    QString offerToAdvanceCounters(const Subtree::Survey& survey);
    void showSurvey();
    QString offerToKeep(const Subtree::Survey& survey);
    QString offerToOverwrite(const Subtree::Survey& survey);
    std::vector<Subtree::Found> rowsOf(const Subtree::Survey& survey) const;
    void showRows(const std::vector<Subtree::Found>& rows);
    std::size_t touched(const Subtree::Survey& survey) const;
    void showProgress();
    void showReport();
    QString totalsText() const;
    QString forecastText(const Subtree::Survey& survey) const;
    void copy();

    const BulkAct act_;
    const QPointer<Session> session_;
    Subtree::Known known_; // Without images, the znodes are counted from their roots.
    Subtree* subtree_ = nullptr;
    Journal::Log log_;
    std::shared_ptr<Kept> kept_;
    QLabel *what_, *detail_;
    Table* list_;
    QStandardItemModel* rows_;
    QCheckBox* keep_; // hidden where keeping is no question
    QCheckBox* overwrite_;
    QCheckBox* counters_ = nullptr; // Hidden unless the plan advances sequence counters.
    QLineEdit* name_;               // hidden where nothing has to be typed
    QStringList typed_;             // one of these has to be
    QProgressBar* progress_;
    QPushButton *copy_, *compare_, *perform_, *cancel_, *retry_;
    QList<QWidget*> options_;
    QString status_;
    std::size_t doneBefore_ = 0; // By the attempts before the last retry.
    bool begun_ = false, ended_ = false, busy_ = false;
};

} // namespace viv
