// LessonProblemsDialog lists the errors or the warnings of a lesson file. It is not modal, so that it can
// stay open while the author edits the file. It deletes itself when it is closed.
#pragma once

#include "lesson/reader.h"

#include <QDialog>

class QLabel;
class QListWidget;

namespace viv {

class LessonProblemsDialog : public QDialog {
    Q_OBJECT

  public:
    explicit LessonProblemsDialog(QWidget* parent);

    // Lists the errors of the file, or its warnings if it has no errors.
    void setProblems(const QString& path, const zk::lesson::Read& read);
    const QString& path() const { return path_; }
    // Returns the text of one entry, such as "Line 9: ...".
    static QString problemText(const zk::lesson::Fault& problem);

  private:
    QString path_;
    QLabel* heading_;
    QListWidget* list_;
};

} // namespace viv
