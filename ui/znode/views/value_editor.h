// ValueEditor: shows the edit of a znode's value as text, in hex, as a picture or as an outline of Java
// objects, and tells it what is typed. What cannot be given back exactly is not edited, and a note says why.
// Until the user reveals them, the secrets of a text are chips, around which it can be edited. ValueBar has
// the editor's controls.
#pragma once

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include "ui/changes/models/znode_edit.h"
#include "ui/value/views/code_editor.h"

class QAction;
class QLabel;
class QMenu;
class QPlainTextEdit;
class QPushButton;
class QStackedWidget;

namespace viv {

class FindBar;
class HexView;
class ImageView;
class Settings;
class ViewChoices;

class ValueEditor : public QWidget {
    Q_OBJECT

  public:
    explicit ValueEditor(QWidget* parent = nullptr);

    // What is remembered of how values are read; may be null.
    void setChoices(ViewChoices* choices) { choices_ = choices; }
    // How large its letters are, and from which size on the beginning of a value is shown first, and the
    // whole of it when that is asked for.
    void follow(Settings& settings);
    // Shows this edit from now on, until freeze(). `lock`: why nothing may be written; empty where it may.
    // What is typed already stays in the hands of who types it.
    void display(ZnodeEdit& edit, const QString& lock);
    void setLock(const QString& lock);
    // What stands there stays in sight, and belongs to nobody.
    void freeze();

    const zk::Buffer& base() const;
    // As it is read now, in UTF-8.
    QString text() const;
    bool modified() const { return edit_ && edit_->modified(); }
    bool underWay() const { return edit_ && edit_->isBusy(); }
    // Takes this text as an edit, in the text face.
    void takeText(std::string_view text);
    const Reading& reading() const { return document().reading(); }
    const QString& words() const { return document().words(); } // "JSON · gzip"
    QString lockedBecause() const;
    CodeEditor& edit() { return *text_; }
    HexView& hex() { return *hex_; }
    QString note() const;
    const ValueDocument& document() const;
    // Shows a heading above the value, or removes it if the text is empty.
    void setCaption(const QString& text, bool isEmphasised);
    // Makes both editors remember the cursor in the same znodes.
    void sharePlacesWith(const ValueEditor& other) { places_ = other.places_; }
    // Appends the choices of syntax, encoding and codecs. `ruleCommand` must call editCodecRules().
    void addReadingChoices(QMenu& menu, QAction& ruleCommand);
    // Explains why the edit was not saved, and goes to the fault.
    void showProblem(const ValueProblem& problem);
    // Returns the number of secrets that are hidden.
    int maskedSecrets() const { return maskedSecrets_; }
    // Returns true if the user has revealed the secrets, or has typed a new one.
    bool showsSecrets() const { return revealed_ || hasTypedSecret_; }
    // Moves the keyboard focus to the view that shows the value.
    void focusValue();
    // Undoes one step of typing. The value gets the focus, so that further undo and redo keys apply to it.
    void undo();
    // Selects the first match in the text, now or as soon as the value of `path` is displayed.
    void selectMatch(const std::string& path, const TextPattern& pattern);

    // Marks the lines that differ from this earlier value while there is no edit. Null removes the marks.
    void markChangesSince(std::shared_ptr<const zk::Buffer> earlier);

  public Q_SLOTS:
    // Reads the same bytes otherwise. Only `chosen` is remembered for similar paths.
    void read(const viv::Reading& reading, const viv::ReadingChoice& chosen = {});
    void showFace(int face);
    void layOut(viv::Layout layout);
    // Says where the first fault is, and goes there.
    void check();
    void find(); // in the text
    void replace();
    void showWhole();
    void closeFindBar();
    void editCodecRules();
    // Shows the secrets, until hideSecrets() is called or another znode is displayed.
    void revealSecrets();
    void hideSecrets();

  Q_SIGNALS:
    // Emitted when the document, its reading, its secrets or its lock may have changed.
    void stateChanged();
    // Emitted before the editor handles a click or a key.
    void used(const std::string& path);

  protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

  private:
    struct WantedMatch {
        std::string path;
        TextPattern pattern;
    };

    void selectWantedMatch();
    void rememberPlace();
    void restorePlace();
    void markChangedLines();
    void warnIfDecoded();
    void addCodecMenu(QMenu& menu, zk::codecs::Layer layer);
    void readAsBase64(bool decodes);
    void showDocument();
    bool isUpToDate() const;
    void noticeNewText();
    std::string masked(std::string_view text);
    std::string withChips(std::string_view text, SecretRanges hidden);
    void noteChips();
    void lookForTypedSecrets();
    bool refusesToExposeSecret();
    bool canConvertChips() const;
    void convertChips(const std::function<std::optional<std::string>(const std::string&)>& convert);
    std::optional<Fault> onScreen(const std::optional<Fault>& fault) const;
    void showMessage(const QString& problem);
    void arrange();
    void refresh();
    void edited();
    void lookForFaults();
    void forgetFault();
    void showFault(const std::optional<Fault>& fault, const QString& note);
    bool large() const;
    bool unbroken() const; // a line is longer than a text view can take
    QString textLock() const;

    QPointer<ZnodeEdit> edit_;
    std::optional<WantedMatch> wantedMatch_;
    using Places = std::vector<std::pair<std::string, CodeEditor::Place>>;
    std::shared_ptr<Places> places_ = std::make_shared<Places>();   // The paths that were left, oldest first.
    std::shared_ptr<const zk::Buffer> earlier_;                     // See markChangesSince().
    ViewChoices* choices_ = nullptr;
    QString lock_, said_;
    bool whole_ = false;
    bool isReportingText_ = false; // True while this editor passes its own text to the edit.
    bool revealed_ = false, hasTypedSecret_ = false;
    bool isMasked_ = false;  // True if the view has masks instead of chips, and therefore cannot be edited.
    bool usesChips_ = false; // True if the text view has the whole text, with chips for any secrets.
    Reading shownReading_;   // The reading with which showDocument() was last called.
    bool saidIsProblem_ = true;                // Whether said_ reports an error.
    int maskedSecrets_ = 0;                    // The number of secrets in the text that is masked.
    CodeEditor* text_;
    HexView* hex_;
    ImageView* image_;
    QPlainTextEdit* java_;
    QStackedWidget* stack_;
    QPushButton* showWhole_;
    QLabel *caption_, *note_;
    FindBar* find_;
    QTimer pause_; // in the typing, to look for faults
    std::size_t shownAtOnce_;        // bytes of the text
};

} // namespace viv
