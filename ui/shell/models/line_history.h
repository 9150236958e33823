// LineHistory: the lines that were typed into the shell, for going back to them, in the settings from one
// start to the next. What holds a secret, or begins with a blank, is not among them; and the values of znodes
// are in no file: such a line ends behind its path there.
#pragma once

#include <QSettings>
#include <QStringList>

namespace viv {

class LineHistory {
  public:
    static constexpr qsizetype kAtMost = 1000, kLetters = 4000; // longer lines are data, not commands

    explicit LineHistory(QSettings& settings);

    // The newest from now on; the same line is not kept twice. Going back begins there again.
    // A command that may not be saved, other than addauth, can be recalled until the next line is added.
    void add(const QString& line);
    // One line back, or forward; `written` is what stands there now, and is found again at the end. Null:
    // there is nothing further.
    QString back(const QString& written);
    QString forward();

  private:
    QSettings& settings_;
    QStringList lines_; // the oldest first
    qsizetype at_ = 0;  // the line that is shown; lines_.size(): the one that is being written
    QString written_;
    bool isLastLineTemporary_ = false;
};

} // namespace viv
