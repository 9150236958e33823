#include "vivarium/shutdown.h"

#include "ui/bridge/error_text.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/notice_bar.h"
#include "vivarium/console.h"

#include <algorithm>
#include <iterator>

#include <QApplication>

namespace viv {

// Returns true if quitting stops the lab's servers.
static bool runsHere(const OpenLab& lab) {
    return lab.ensemble() != nullptr && !lab.ensemble()->attached() &&
           lab.quorumStatus().state() != QuorumStatus::State::Stopped;
}

// Returns the label of the button that accepts the losses.
static QString acceptanceOf(const Losses& losses, const QString& otherwise) {
    const bool savesNothing =
        findLoss(losses, Loss::Kind::Edits) != nullptr && findLoss(losses, Loss::Kind::SentWrite) == nullptr;
    return savesNothing ? Shutdown::tr("Close without saving") : otherwise;
}

void Shutdown::attachTo(ConsoleWindow& window) {
    window_ = &window;
    connect(&window.browse(), &BrowseWorkspace::closeSessionRequested, this, &Shutdown::closeTab);
    connect(&window, &MainWindow::closeAsked, this, &Shutdown::quit);
}

void Shutdown::closeTab(Session* session) {
    const auto closeNow = [this, session] {
        OpenLab* const lab = console_.openLabs().ownerOf(session);
        Drafts::of(*session).confirmClosing(Drafts::Closing::Connection);
        Drafts::of(*session).finishClosing();
        console_.closeSession(session);
        if (lab != nullptr) console_.labs().offerToClose(*lab);
    };
    const auto list = [open = QPointer(session)] { return open ? lossesOf(*open) : Losses(); };
    const Losses losses = list();
    if (!losses.empty()) window_->connections().bringToFront(session);
    confirmLosses(window_->notices(), {tr("Close the connection “%1”?").arg(session->name()),
                                       acceptanceOf(losses, tr("Close anyway")), list, closeNow, session});
}

Losses Shutdown::lossesOfQuitting() const {
    Losses all;
    for (const auto& session : console_.sessions().all())
        if (console_.openLabs().ownerOf(session.get()) == nullptr)
            std::ranges::copy(lossesOf(*session, Drafts::Closing::Console), std::back_inserter(all));

    // If a lab is running, the dialog that asks whether to stop it also warns about its data.
    for (const auto& lab : console_.openLabs().all())
        std::ranges::copy_if(
            lossesOf(*lab, Drafts::Closing::Console), std::back_inserter(all),
            [&](const Loss& loss) { return loss.kind != Loss::Kind::LabData || !runsHere(*lab); });
    return all;
}

void Shutdown::quit() {
    const auto proceed = [this] {
        for (const auto& session : console_.sessions().all())
            Drafts::of(*session).confirmClosing(Drafts::Closing::Console);
        window_->confirmQuit([this] { askToClose(); });
    };
    const Losses losses = lossesOfQuitting();
    const Loss* const operation = findLoss(losses, Loss::Kind::Operation);
    if (operation == nullptr)
        return confirmLosses(window_->notices(),
                             {tr("Quit Vivarium?"), acceptanceOf(losses, tr("Quit anyway")),
                              [this] { return lossesOfQuitting(); }, proceed});

    // This question is a dialog, because a review blocks the window's notices.
    QWidget* const review = QApplication::activeModalWidget();
    openWriteWarning(review != nullptr ? *review : *window_, *operation->session, "/", lossesText(losses),
                     tr("Quit anyway"), [proceed, dialog = QPointer(review)] {
                         if (dialog) dialog->hide();
                         proceed();
                     });
}

void Shutdown::askToClose() {
    if (closing_) return;
    std::vector<OpenLab*> running;
    for (const auto& lab : console_.openLabs().all())
        if (runsHere(*lab)) running.push_back(lab.get());
    if (running.empty()) return closeWithoutDrafts();
    console_.background().ask(running, window_, [this](bool keepsRunning) {
        if (keepsRunning)
            leaveRunning();
        else
            closeWithoutDrafts();
    });
}

// Moves the selected labs to background processes. The window closes once all of them are running again.
void Shutdown::leaveRunning() {
    window_->showBusy(tr("Moving labs to the background…"));
    console_.background().host([this](const zk::Result<void>& moved) {
        if (moved) return closeWithoutDrafts();
        window_->showBusy({});
        for (const auto& lab : console_.openLabs().all())
            if (lab->isClosed()) lab->open();
        window_->say(errorText(moved))->until(window_, &MainWindow::closeAsked);
    });
}

// Deletes the unsaved changes that the user has agreed to lose. If the console closes for another reason,
// they are kept.
void Shutdown::closeWithoutDrafts() {
    for (const auto& session : console_.sessions().all())
        Drafts::of(*session).finishClosing();
    close();
}

void Shutdown::close() {
    if (closing_) return;
    closing_ = true;

    window_->saveLayout();
    console_.background().remember();
    console_.previousTabs().remember();

    window_->showWorkspace(nullptr); // Another workspace might start monitoring each lab in turn.
    console_.sessions().closeAll();
    if (std::ranges::any_of(console_.openLabs().all(), [](const auto& lab) { return lab->isHostedHere(); }))
        window_->showBusy(tr("Stopping the labs. Their data is kept."));

    const auto left = std::make_shared<std::size_t>(console_.openLabs().all().size() + 1);
    const auto closed = [this, left] {
        if (--*left > 0) return;
        window_->allowClose();
        window_->close();
        Q_EMIT finished();
    };
    for (const auto& lab : console_.openLabs().all())
        lab->close(closed);
    closed();
}

} // namespace viv
