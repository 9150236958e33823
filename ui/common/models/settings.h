// Settings: everything that the program keeps from one start to the next, in one file of one schema.
//
// What a person chooses for the whole program is a Choice: it has a usual value, bounds, and tells when it
// has changed. Connections, bookmarks, how values were looked at and where panels stand are written by those
// who know them, through file(). Nothing secret is among them, and the file is its user's alone.
//
// Several windows may have the file open: what one of them changes holds in the others soon after.
//
// A file of an older schema is upgraded when it is opened (see settings_migrations.h). A file that is not
// understood (see settings_file.h) is never overwritten. file() is then a temporary copy, and changes last
// until the program ends.
#pragma once

#include <QFileSystemWatcher>
#include <QObject>
#include <QSettings>
#include <QStringList>
#include <QTemporaryDir>
#include <QTimer>
#include <QVariant>

#include <optional>
#include <span>
#include <vector>

namespace viv {

struct SettingsFile;

enum class Choice {
    Language,       // of the window: "system", or the name of one
    Theme,          // the name of one
    Motion,         // whether anything on the screen moves by itself
    ValueLetters,   // points of the letters of a value; 0: as the system has them
    Live,           // what the tree of a new connection watches
    LargeBranch,    // children from which on it is asked before their names are fetched
    LargeValue,     // KB from which on a part of a value is shown first
    Review,         // whether the changes of a value are shown before they are saved
    TypedName,      // where a deletion wants the znode's name typed
    SessionTimeout, // seconds, of a new connection
    LabsFolder,     // empty: the usual place
    Zoom,           // The size of all text, in percent.
};

// The default of Choice::LargeBranch.
inline constexpr int kDefaultLargeChildCount = 1'000'000;

// This key is set in the temporary copy of a file that is not understood. Any server may then be a production
// server.
inline constexpr QLatin1String kSettingsProblemKey("~problem");

struct ChoiceRule {
    Choice choice;
    QString key;
    QVariant usual;
    QStringList words = {}; // one of these, where there are some
    int least = 0, most = 0;
};

class Settings : public QObject {
    Q_OBJECT

  public:
    static constexpr int kSchema = 6;

    // With ReadOnly, the file is never created, converted or changed.
    enum class Access { ReadWrite, ReadOnly };

    explicit Settings(const QString& file, Access access = Access::ReadWrite);
    ~Settings() override;

    static std::span<const ChoiceRule> rules();
    static const ChoiceRule& ruleOf(Choice choice);

    // What was chosen where that is something that can be, otherwise the usual value.
    QVariant value(Choice choice) const;
    // Of one among several words, its place among them.
    int place(Choice choice) const { return int(ruleOf(choice).words.indexOf(value(choice).toString())); }
    void set(Choice choice, const QVariant& value);
    // The usual value again, also where a later version has another one.
    void reset(Choice choice);
    bool isUsual(Choice choice) const { return value(choice) == ruleOf(choice).usual; }

    // Gives access to all other settings. Write them only through shared_file.h, which checks the file first.
    QSettings& file() { return file_.value(); }
    const QSettings& file() const { return file_.value(); }
    // Reads the file again. It is converted if it was edited by hand, and replaced by a temporary copy if it
    // is not understood. References to file() remain valid.
    void reload();
    // Notes that the file has just been written through file(), so that reload() need not check its spelling.
    void trustFile();
    // Returns true if file() is a temporary copy.
    bool isTemporary() const { return copy_.has_value(); }
    // Where it all stands.
    const QString& path() const { return path_; }
    // Returns a message if the file is not fully understood or cannot be written. Reads the file again.
    QString problem() const;
    // For who was told notKept(), here or by those who keep something of their own.
    QString notKeptSentence() const;

  Q_SIGNALS:
    void changed(viv::Choice choice);
    void notKept(); // the disk did not take what was set last
    // Another window has written the file: who keeps something of their own there looks again.
    void changedElsewhere();

  private:
    void write(Choice choice, const QVariant& value); // invalid: none, the usual one holds
    void useCopyOf(const SettingsFile& found);
    void listen();
    void readAgain();

    const QString path_;
    std::optional<QTemporaryDir> copy_; // Holds the copy of a file that must not be overwritten.
    std::optional<QSettings> file_;     // It always has a value after construction.
    QByteArray trusted_;                // The latest contents of the file that are known to need no conversion.
    bool hasForeignChange_ = false;     // True if reload() has found a change that is not reported yet.
    std::vector<QVariant> known_; // what each choice was when it was last told
    QFileSystemWatcher watcher_;
    QTimer settled_; // a file is replaced in several steps
};

} // namespace viv
