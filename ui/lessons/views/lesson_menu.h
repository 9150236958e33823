// LessonMenu is the toolbar button that opens the lesson gallery. It reports the user's choice: a built-in
// lesson, a lesson file, or a simulation without a lesson.
#pragma once

#include "lesson/reader.h"
#include "ui/common/models/commands.h"
#include "ui/lessons/models/lesson_files.h"

#include <QPushButton>

#include <cstddef>
#include <cstdint>
#include <optional>

namespace viv {

class LessonGallery;
class LessonProblemsDialog;

class LessonMenu : public QPushButton {
    Q_OBJECT

  public:
    explicit LessonMenu(QWidget* parent);
    // Opens a built-in lesson by its zero-based index.
    void open(std::size_t index);
    // Opens the next built-in lesson. After the course and after the last lesson, it opens the gallery.
    void openNext();
    // Marks the current lesson as finished in the gallery, if it is built in.
    void markAsDone();
    // Sets the lesson that is being played, or null for none. The gallery marks it, and if it is built in,
    // openNext() continues from it.
    void setCurrent(const zk::lesson::Lesson* lesson);
    // Continues from another menu's position in the list of lessons, and with its lesson file.
    void takeOver(const LessonMenu& former);
    // Opens a lesson file, or lists its errors. The file is reloaded whenever it is saved, for as long as its
    // lesson or its errors are shown. Emits refused() if the file does not exist.
    void openFile(const QString& file);
    // Lets the user choose a file for openFile().
    void askForFile();
    // Writes lessonTemplate() to the file and opens it. Emits refused() if the file cannot be written.
    void createFile(const QString& file);
    LessonFiles& files() { return files_; }
    // Appends the built-in lessons to the entries of the command search. An entry calls `showClassroom`
    // before it opens its lesson.
    void addSearchEntries(std::vector<Command>& entries, const std::function<void()>& showClassroom);

  Q_SIGNALS:
    // `place` is a label such as "Lesson 2 of 18", or the file name.
    void chosen(const zk::lesson::Lesson& lesson, const QString& place);
    // Emitted instead of chosen() when the file of the current lesson has been saved.
    void reloaded(const zk::lesson::Lesson& lesson, const QString& place);
    void freePlayChosen();
    void ownEnsembleChosen();
    void refused(const QString& why);
    // Follows chosen() if a valid lesson file has one warning. Several warnings are listed in a dialog.
    void warned(const QString& warnings);
    void courseExportRequested();

  private:
    LessonGallery& showGallery();
    void askForNewFile();
    bool isPlaying(const QString& path) const { return path == file_ && currentTitle_ == fileTitle_; }
    void load(const QString& path, bool wasSaved);
    void showProblems(const QString& path, const zk::lesson::Read& read, bool takesFocus);

    // The built-in lesson opened last. SIZE_MAX makes openNext() open the first.
    std::size_t latest_ = SIZE_MAX;
    bool isLatestPlaying_ = false;
    LessonFiles files_;
    QString file_; // The valid lesson file that was loaded last.
    zk::lesson::Text fileTitle_;
    std::optional<zk::lesson::Text> currentTitle_; // Empty while no lesson is being played.
    QPointer<LessonProblemsDialog> problems_;
};

} // namespace viv
