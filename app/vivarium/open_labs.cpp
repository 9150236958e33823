#include "vivarium/open_labs.h"

#include "ensemble/temporary_name.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/notice_bar.h"
#include "ui/faults/models/lab_faults.h"
#include "ui/tree/views/create_dialog.h"
#include "ui/window/views/welcome.h"
#include "vivarium/console.h"
#include "vivarium/losses.h"

#include <QDir>
#include <QRandomGenerator>
#include <algorithm>

namespace viv {

using zk::ensemble::LabOptions;
using zk::ensemble::ServerView;

OpenLabs::OpenLabs(Console& console, zk::ensemble::Stage& stage)
    : console_(console), stage_(stage), none_(stage, {}) {
    stage_.keepLabsIn(folder().toStdString());
    connect(&console.settings(), &Settings::changed, this, [this](Choice choice) {
        if (choice == Choice::LabsFolder) stage_.keepLabsIn(folder().toStdString());
    });
}

void OpenLabs::attachTo(ConsoleWindow& window) {
    window_ = &window;
    window.browse().welcome().showLastLab(lastLab());
    connect(&window.browse(), &BrowseWorkspace::startLabRequested, this, &OpenLabs::start);
    connect(&window.browse(), &BrowseWorkspace::labRequested, this, [this](OpenLab* lab) { browse(*lab); });
}

QString OpenLabs::folder() const {
    const QString chosen = console_.settings().value(Choice::LabsFolder).toString();
    return chosen.isEmpty() ? console_.choices().labsFolder : chosen;
}

QString OpenLabs::lastLab() const {
    return console_.settings().file().value(QStringLiteral("lab")).toString();
}

void OpenLabs::remember(const QString& lab) {
    setShared(console_.settings().file(), QStringLiteral("lab"), lab);
    window_->browse().welcome().showLastLab(lab);
}

void OpenLabs::start() {
    LabOptions lab = console_.choices().lab;
    const bool chosen = !lab.name.empty() || !lab.directory.empty() || lab.data != LabOptions::Data::Kept;
    if (!chosen) lab.name = lastLab().toStdString();
    lab.mustExist = !chosen && !lab.name.empty();
    const bool settled = lab.mustExist || lab.clientPort || !lab.directory.empty();
    if (settled) {
        open(lab);
        return;
    }
    console_.labs().openAtFreePorts(lab);
}

OpenLab* OpenLabs::find(const LabOptions& lab) const {
    if (lab.data != LabOptions::Data::Kept) return nullptr;
    const auto at = std::ranges::find_if(
        open_, [&](const auto& each) { return each->isSaved() && each->place() == OpenLab::placeOf(lab); });
    return at == open_.end() ? nullptr : at->get();
}

OpenLab* OpenLabs::open(const LabOptions& lab, OpenLab::When when) {
    if (console_.isClosing()) return nullptr;

    if (OpenLab* const there = find(lab)) {
        if (there->isSaved() && there->options().directory.empty()) remember(there->name());
        window_->perform(Workspace::Request::ShowConnection);
        browse(*there);
        if ((there->isUnhosted() || there->isClosed()) && when == OpenLab::When::Always) there->open();
        return there;
    }

    open_.push_back(std::make_unique<OpenLab>(stage_, lab));
    OpenLab* const made = open_.back().get();
    connect(made, &OpenLab::opened, this, [this, made] { onOpened(*made); });
    if (when == OpenLab::When::Always)
        connect(
            made, &OpenLab::opened, this, [this, made] { Q_EMIT openedOnRequest(made); },
            Qt::SingleShotConnection);
    connect(made, &OpenLab::refused, this, [this, made](const QString& why) { onRefused(*made, why); });
    connect(made, &OpenLab::changed, this, [this] {
        for (const auto& entry : followed_)
            identify(*entry.first);
    });
    connect(made, &OpenLab::operationFailed, this, [this, made](const QString& sentence) {
        const auto isWell = [made] {
            return std::ranges::all_of(made->servers().servers(),
                                       [](const ServerView& each) { return each.problem.empty(); });
        };
        window_->notices()
            .say(sentence, made->session())
            ->until(made->ensemble(), &LiveEnsemble::worked, isWell)
            ->until(made, &OpenLab::opened);
    });

    if (!zk::ensemble::commandOfLab(lab.directory).empty())
        connect(
            made, &OpenLab::changed, made, [this, made] { closeIfCommandEnded(*made); },
            Qt::QueuedConnection);

    made->faults().setConsoleSessions([this] { return console_.sessions().ids(); });
    made->open(when);
    return made;
}

void OpenLabs::openIn(const QString& directory) {
    const bool usesDefaultFolder = folder().isEmpty();
    open(OpenLab::existingAt((usesDefaultFolder ? QDir(directory).dirName() : directory).toStdString()));
}

void OpenLabs::stopHosting(const std::string& directory) {
    for (const auto& each : open_) {
        if (!each->isHostedHere() || each->ensemble()->view().directory != directory) continue;
        return close(*each, Tab::Stays, [this, lab = QPointer(each.get())] {
            if (lab && !console_.isClosing()) lab->open(OpenLab::When::WithoutHosting);
        });
    }
}

// The temporary lab of a command cannot be started again. Its tab stays only if it has unfinished work.
void OpenLabs::closeIfCommandEnded(OpenLab& lab) {
    if (console_.isClosing() || !lab.isUnhosted() || find(lab.options()) != &lab) return;
    if (!unfinishedWorkOf(lab).empty()) return;
    for (const Browser* browser : window_->connections().browsers())
        if (browser->session() == lab.session() && browser->findChild<CreateDialog*>() != nullptr) return;

    close(lab, Tab::Closes, [this, lab = QPointer<OpenLab>(&lab)] {
        if (!lab || find(lab->options()) != lab) return;
        window_->say(tr("The temporary lab of “%1” has ended. To examine a lab afterwards, use viv ensemble "
                        "run --keep.")
                         .arg(lab->name()));
        forget(*lab);
    });
}

void OpenLabs::onRefused(OpenLab& lab, const QString& why) {
    const LabOptions asked = lab.options();
    // The user has not asked to close the tab of a lab that was open before.
    if (lab.session() == nullptr) forget(lab);
    if (why.isEmpty()) return;
    if (asked.mustExist && asked.name == lastLab().toStdString())
        remember({}); // The lab may have been deleted, so the next start uses the default one.
    window_->say(labProblem(asked, why))->until(this, &OpenLabs::opened, [this, asked] {
        return asked.data != LabOptions::Data::Kept || find(asked) != nullptr;
    });
}

// Returns the error message for a lab that could not be opened. It inspects the folder to choose the advice,
// because `why` is translated and cannot be matched.
QString OpenLabs::labProblem(const LabOptions& lab, const QString& why) const {
    const QString wanted = !lab.directory.empty() ? fromUtf8(lab.directory) : folder();
    QFileInfo existing(QDir(wanted).absolutePath());
    while (!existing.exists() && existing.absolutePath() != existing.absoluteFilePath())
        existing = QFileInfo(existing.absolutePath());
    if (wanted.isEmpty() || lab.data != LabOptions::Data::Kept || (existing.isDir() && existing.isWritable()))
        return tr("The lab could not be opened: %1").arg(why);
    return tr("The lab could not be opened because %1 is not a writable directory. Choose another directory "
              "with --dir. Cause: %2")
        .arg(QDir::toNativeSeparators(existing.absoluteFilePath()), why);
}

void OpenLabs::onOpened(OpenLab& lab) {
    if (console_.isClosing()) return;
    if (lab.wasReplaced()) return Q_EMIT changed(); // This must not take the user away from their tab.
    if (lab.isSaved() && lab.options().directory.empty()) remember(lab.name());
    browse(lab);
    reportDifferences(lab);
    Q_EMIT opened(&lab);
    Q_EMIT changed();
}

void OpenLabs::reportDifferences(OpenLab& lab) {
    const auto& choices = console_.choices();
    const zk::ensemble::EnsembleView& view = lab.ensemble()->view();
    const auto voters = std::ranges::count(view.servers, false, &ServerView::observer);

    const bool lacksProtection =
        (choices.lab.tls && !view.clientTls) || (choices.lab.sasl && !view.clientSasl);
    // The stage refuses such a lab, but one that kept running in the background is reopened without it.
    if (lacksProtection && find(choices.lab) == &lab)
        window_->notices().say(
            tr("Lab “%1” already exists without the protection that --tls or --sasl requests. "
               "Create a secured lab under another name with --lab NAME.")
                .arg(lab.name()),
            lab.session());
    else if (choices.shaped && find(choices.lab) == &lab && voters != choices.lab.servers)
        window_->notices().say(
            tr("Lab “%1” already exists with a different number of servers (%2, not %3). Add or remove "
               "servers in the lab menu, or create another lab with --lab NAME.")
                .arg(lab.name())
                .arg(voters)
                .arg(choices.lab.servers),
            lab.session());
    else if (lab.ensemble()->attached())
        window_->notices()
            .say(tr("This lab runs in another process, so it keeps running when you close this window."),
                 lab.session())
            ->until(&lab, &OpenLab::changed, [&lab] { return !lab.runsElsewhere(); });
}

void OpenLabs::close(OpenLab& lab, Tab tab, std::function<void()> next) {
    if (console_.isClosing()) return; // All labs are already being closed.
    if (lab.session() != nullptr && tab == Tab::Closes) console_.closeSession(lab.session());
    lab.close(std::move(next));
}

void OpenLabs::rename(OpenLab& lab, const std::string& name) {
    const QString former = lab.name();
    lab.rename(name);
    console_.histories().store(lab);
    std::vector<Session*> tabs;
    if (lab.session() != nullptr) tabs.push_back(lab.session());
    window_->browse().rename(former, lab.name(), tabs);
}

void OpenLabs::forget(OpenLab& lab) {
    if (lab.session() != nullptr) console_.closeSession(lab.session());
    const auto at = std::ranges::find_if(open_, [&](const auto& each) { return each.get() == &lab; });
    if (at == open_.end()) return;
    at->release()->deleteLater(); // The lab itself may be the caller.
    open_.erase(at);
    Q_EMIT changed();
}

OpenLab* OpenLabs::ownerOf(const Session* session) const {
    const auto at = std::ranges::find(open_, session, &OpenLab::session);
    return session == nullptr || at == open_.end() ? nullptr : at->get();
}

OpenLab* OpenLabs::of(const Session* session) const {
    if (session == nullptr) return nullptr;
    if (OpenLab* const owner = ownerOf(session)) return owner;

    const auto followed = followed_.find(session);
    if (followed == followed_.end()) return nullptr;
    const auto lab = std::ranges::find(open_, followed->second.lab.data(), &std::unique_ptr<OpenLab>::get);
    return lab == open_.end() ? nullptr : lab->get();
}

void OpenLabs::follow(Session* session) {
    if (session->options().tunnel) return; // Its "localhost" is another machine.

    followed_[session] = {};
    connect(session, &Session::statusChanged, this, [this, session] { identify(*session); });
    connect(session, &QObject::destroyed, this, [this, session] { followed_.erase(session); });
    identify(*session);
}

// Only one program can listen on a port, so an address identifies a lab while its server is running there.
// The tab keeps its lab during an outage, and loses it when it connects to anything else.
void OpenLabs::identify(const Session& session) {
    const std::optional<zk::client::Address>& connected = session.status().server;
    const auto addresses = connected ? std::vector{*connected} : session.options().connect.servers;
    const auto found = std::ranges::find_if(open_, [&](const auto& lab) {
        return std::ranges::any_of(addresses,
                                   [&](const auto& address) { return lab->runsServerAt(address); });
    });

    Followed& known = followed_.at(&session);
    const bool hasJustConnected =
        !std::exchange(known.wasConnected, session.connected()) && session.connected();
    if (found == open_.end() && !hasJustConnected) return;

    OpenLab* const lab = found == open_.end() ? nullptr : found->get();
    if (std::exchange(known.lab, lab) != lab) Q_EMIT changed();
}

void OpenLabs::browse(OpenLab& lab) {
    if (lab.ensemble() == nullptr) return; // onOpened() calls this function again.
    if (lab.session() != nullptr) return window_->connections().bringToFront(lab.session());

    zk::client::Options options;
    options.seed = QRandomGenerator::global()->generate64();
    Connection connection = console_.sessions().newConnection(fromUtf8(lab.ensemble()->view().connectString));
    options.sessionTimeout = std::chrono::seconds(connection.timeoutSeconds);
    connection.name = lab.name();

    lab.setSession(
        console_.sessions().add(std::make_unique<Session>(lab.dialer(), options, Session::Begins::WhenLed)));
    console_.histories().store(lab);
    window_->browse().addSession(lab.session(), connection);
}

} // namespace viv
