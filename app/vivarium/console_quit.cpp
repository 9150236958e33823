// Quitting the console: asks what to do with running labs, saves the layout, and closes sessions and labs
// before it closes the window.
#include "vivarium/console.h"

#include "vivarium/background_labs.h"

#include "ui/common/views/notice_bar.h"
#include "ui/connections/views/connection_tabs.h"
#include "ui/window/views/dock.h"

#include <algorithm>

namespace viv {

void Console::quitUnlessEditsAreLost() {
    ConnectionTabs* const tabs = &window_->connections();
    if (tabs->unsaved() == 0) return quitUnlessHistoryIsLost();
    window_->notices()
        .offer(tr("You have %Ln unsaved changes. Save or commit them, or close without saving.", nullptr,
                  tabs->unsaved()),
               tr("Close without saving"), [this] { quitUnlessHistoryIsLost(); })
        ->until(tabs, &ConnectionTabs::unsavedChanged, [tabs] { return tabs->unsaved() == 0; });
}

void Console::askToClose() {
    if (closing_) return;
    std::vector<OpenLab*> running;
    for (const auto& lab : open_)
        if (lab->ensemble() != nullptr && !lab->ensemble()->attached() &&
            lab->standing().state() != Standing::State::Stopped)
            running.push_back(lab.get());
    if (running.empty()) return close();
    background_->ask(running, window_.get(), [this](bool runsOn) { runsOn ? leaveRunning() : close(); });
}

// Moves the selected labs to background processes. The window closes once all of them are running again.
void Console::leaveRunning() {
    window_->showBusy(tr("Moving labs to the background…"));
    std::vector<OpenLab*> kept;
    for (const auto& lab : open_)
        if (lab->isKept() && lab->ensemble() != nullptr) kept.push_back(lab.get());
    background_->host(kept, [this](const QString& problem) {
        if (problem.isEmpty()) return close();
        window_->showBusy({});
        for (const auto& lab : open_)
            if (lab->isClosed()) lab->open();
        window_->say(problem)->until(window_.get(), &MainWindow::closeAsked);
    });
}

// Saves the window's geometry and panel layout for the next window.
void Console::keepLayout() {
    settings_.file().setValue(QStringLiteral("geometry"), window_->saveGeometry());
    if (const QByteArray docks = window_->browse().docks().save(); !docks.isEmpty())
        settings_.file().setValue(QStringLiteral("docks"), docks);
}

void Console::close() {
    if (closing_) return;
    closing_ = true;
    keepLayout();
    camera_.stop();
    background_->remember(open_);
    rememberLabTabs();
    window_->showWorkspace(nullptr); // Another workspace might start monitoring each lab in turn.
    closeAll();
    if (std::ranges::any_of(open_, [](const auto& lab) { return lab->isHostedHere(); }))
        window_->showBusy(tr("Stopping the labs. Their data is kept."));
    const auto left = std::make_shared<std::size_t>(open_.size() + 1);
    const auto closed = [this, left] {
        if (--*left == 0) finish();
    };
    for (const auto& lab : open_)
        lab->close(closed);
    closed();
}

void Console::finish() {
    window_->allowClose();
    window_->close();
    Q_EMIT finished();
}

} // namespace viv
