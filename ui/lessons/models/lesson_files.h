// LessonFiles lists the lesson files that the user has opened, and reports when one of them is saved. GUI
// thread only.
#pragma once

#include <QFileSystemWatcher>
#include <QPointer>
#include <QSettings>
#include <QTimer>

namespace viv {

class LessonFiles : public QObject {
    Q_OBJECT

  public:
    // The list has at most this many files. The least recently opened one is dropped.
    static constexpr int kMaxFiles = 6;

    explicit LessonFiles(QObject* parent = nullptr);

    // Loads the list from the settings, and stores it there from now on.
    void storeIn(QSettings& settings);
    // Returns the absolute paths, starting with the most recently opened one.
    const QStringList& recent() const { return recent_; }
    // Puts the file at the top of the list, and watches it. `path` is absolute.
    void add(const QString& path);
    void remove(const QString& path);

    // Returns the names of the built-in lessons that the user has played to the end.
    const QStringList& finished() const { return finished_; }
    void addFinished(const QString& name);

  Q_SIGNALS:
    // Emitted shortly after a file that was passed to add() has been modified or replaced.
    void changed(const QString& path);

  private:
    void update(const QString& path, bool keeps);
    void findChanges();

    QPointer<QSettings> settings_;
    QStringList finished_;
    QStringList recent_;
    QHash<QString, QByteArray> contents_; // The last known contents of each watched file.
    QFileSystemWatcher watcher_;
    QTimer delay_;
};

// Returns the text of a short, valid lesson in the user's language, for authors to start from.
QString lessonTemplate();

} // namespace viv
