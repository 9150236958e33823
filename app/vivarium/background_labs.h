// BackgroundLabs keeps labs (local ensembles) running after the window closes. It closes each lab in this
// process and starts `viv ensemble up --detach` with the same directory and ports. The next time the console
// starts, it attaches to those labs. A lab is identified by its "place": its directory, or else its name.
#pragma once

#include <QObject>
#include <QStringList>

#include "base/result.h"

#include <functional>
#include <vector>

class QSettings;
class QWidget;

namespace viv {

class Console;
class OpenLab;

class BackgroundLabs : public QObject {
    Q_OBJECT

  public:
    using Done = std::function<void(const zk::Result<void>&)>;

    explicit BackgroundLabs(Console& console);

    // Asks the user whether to stop the running labs. Calls `then` unless the user cancels.
    void ask(const std::vector<OpenLab*>& running, QWidget* window,
             std::function<void(bool keepRunning)> then);
    // Moves the labs that the user selected in ask() to background processes.
    // If any labs could not be moved, they remain closed, and `done` receives an error that names them.
    void host(Done done);

    // Stops the process that hosts the lab, and opens the lab in this process.
    void hostHere(OpenLab& lab);

    // Runs `viv ensemble up` in the project's directory, and then opens its lab or reports the error.
    void startProject(const QString& directory);

    // Saves, for the next start, which labs keep running after this window closes, and their tabs.
    void remember();
    // Reopens the labs that were left running, and clears the saved list.
    void restore();

  private:
    using Finished = std::function<void(const zk::Result<QByteArray>& output)>;

    void restoreTab(const OpenLab* lab);
    // Runs `viv ensemble VERB... --dir DIRECTORY` for the lab.
    void run(const QStringList& verb, const OpenLab& lab, Done done);
    // Runs `viv ensemble WORD...`. An empty `workingDirectory` means that of this process.
    void runViv(const QStringList& words, const QString& workingDirectory, const Finished& done);

    Console& console_;
    const QString viv_; // If this path is empty, no lab can be left running.
    QSettings& file_;
    QStringList selected_;  // The places of the labs that the user wants to keep running.
    QStringList hosted_;    // The places of the labs that host() has moved to the background.
    QStringList restoring_; // The places of the labs whose tabs are being restored.
};

} // namespace viv
