// Shutdown closes a tab or the whole console. It first asks for confirmation if that would lose anything
// (losses.h), or stop a lab. GUI thread only.
#pragma once

#include "vivarium/console_window.h"
#include "vivarium/losses.h"

namespace viv {

class Shutdown : public QObject {
    Q_OBJECT

  public:
    explicit Shutdown(Console& console) : console_(console) {}
    // Handles this window's requests to close from now on.
    void attachTo(ConsoleWindow& window);

    // Asks whether to stop the running labs, and then calls close().
    void askToClose();
    // Stops the labs that this process hosts, without blocking. Then closes the window and emits finished().
    void close();
    bool hasBegun() const { return closing_; }

  Q_SIGNALS:
    void finished();

  private:
    void closeTab(Session* session);
    Losses lossesOfQuitting() const;
    void quit();
    void leaveRunning();
    void closeWithoutDrafts();

    Console& console_;
    ConsoleWindow* window_ = nullptr;
    bool closing_ = false;
};

} // namespace viv
