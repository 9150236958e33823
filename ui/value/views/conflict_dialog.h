// ConflictDialog: the znode was changed by somebody else since it was read, or deleted and made anew. Shows
// each side's changes to the original, and the merged result: what only one side changed is taken,
// where both did somebody chooses. Nothing is written without a choice, and what is written carries the
// version that is shown here. Who goes on editing (rejected) has agreed to nothing: the next save asks again.
// Large texts are compared in the background. Secrets are masked only in the views, never in merged().
#pragma once

#include <QDialog>
#include <QStringList>

#include "client/client.h"
#include "lines/value_merge.h"

#include <functional>

class QCheckBox;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace viv {

class CodeEditor;
struct ComparedSides;
struct Differences;

class ConflictDialog : public QDialog {
    Q_OBJECT

  public:
    enum class Choice {
        TakeMerged, // merged() goes into the editor, based on their version
        SaveMerged, // merged() is saved; not offered for an ACL
        Overwrite,  // save mine over the shown version
        Discard,    // take theirs
    };
    // What the three are as text; where `isText` is false they are shown and not merged. An ACL's entries are
    // lines, and the versions that are told are the ACL's.
    struct Sides {
        std::string base, mine, theirs;
        bool isText = true;
        bool isAcl = false;
        bool isLocked = false; // If true, each write needs a confirmation, so SaveMerged is not offered.
        // If set, it describes how the other client changed the storage. It may be called on any thread.
        std::function<QStringList()> theirStorageChanges = {};
        // If set, it returns true if the texts must be masked as a whole, as the hex dump of a secret must.
        // It may be called on any thread.
        std::function<bool()> isWhollySecret = {};
    };

    // `read`: what mine stands on.
    ConflictDialog(const QString& path, Sides sides, const zk::jute::Stat& read, const zk::jute::Stat& theirs,
                   QWidget* parent = nullptr);

    std::string merged() const { return merge_ ? merge_->text() : std::string(); }
    // Returns true if the user wants Overwrite to replace later versions too. An ACL has no such option.
    bool overwritesAnyVersion() const;

  Q_SIGNALS:
    void chosen(viv::ConflictDialog::Choice choice);

  private:
    QPushButton* makeButton(const QString& text, std::optional<Choice> choice, const QString& name);
    void addAnyVersionOption();
    void choose(Choice choice);
    QWidget* makeSides(const QString& theirVersion);
    void display(ComparedSides found);
    QWidget* makeMerge();
    QWidget* makeChoices(QWidget* parent);
    void showMerge(const Differences& merged);
    void showChoice(std::size_t conflict);
    void enableMerging();
    void revealSecrets();

    QVBoxLayout* column_;
    QHBoxLayout* buttons_;
    CodeEditor *mine_, *theirs_;
    QLabel *myCount_ = nullptr, *theirCount_ = nullptr;
    QPushButton *discard_, *overwrite_, *keep_;
    QCheckBox* anyVersion_ = nullptr;
    std::optional<zk::lines::ValueMerge> merge_; // of texts, once they are compared
    std::vector<bool> decided_;       // of each conflict
    CodeEditor* result_ = nullptr;
    QPushButton *take_ = nullptr, *save_ = nullptr;
    const bool isAcl_, isLocked_;
    std::function<Differences(const zk::lines::ValueMerge&)> listMerge_; // It may be called on any thread.
    std::size_t textBytes_ = 0;                               // The total size of the three versions.
    int choicesMade_ = 0;                                     // It identifies an outdated listing.
    bool isRevealed_ = false;
};

} // namespace viv
