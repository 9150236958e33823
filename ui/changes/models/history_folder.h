// The folder that holds the undo histories of all connections, and the background thread that reads and
// writes it. Work runs in the order in which it was posted. The destructor waits for it, so that quitting
// loses nothing. Use the object on the GUI thread only.
#pragma once

#include <QObject>
#include <QThreadPool>

#include <functional>
#include <string>

namespace viv {

class HistoryFolder : public QObject {
  public:
    // The folder is created when something is first written to it.
    explicit HistoryFolder(const QString& path) : path_(path.toStdString()) { thread_.setMaxThreadCount(1); }

    const std::string& path() const { return path_; }
    // Runs `work` in the background, after everything that was posted before.
    void post(std::function<void()> work) { thread_.start(std::move(work)); }
    // Blocks until all posted work has run.
    void flush() { thread_.waitForDone(); }

  private:
    const std::string path_;
    QThreadPool thread_;
};

} // namespace viv
