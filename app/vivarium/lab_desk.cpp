#include "vivarium/lab_desk.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/notice_bar.h"
#include "ui/history/views/lab_from_dialog.h"
#include "ui/labs/models/sample_znodes.h"
#include "ui/labs/views/ensemble_panel.h"
#include "ui/labs/views/lab_dialog.h"
#include "ui/labs/views/lab_list.h"
#include "ui/labs/views/lab_menu.h"
#include "ui/labs/views/lab_removal_dialog.h"
#include "ui/labs/views/labs_dialog.h"
#include "ui/operate/views/operate_workspace.h"
#include "ui/window/views/welcome.h"
#include "vivarium/console.h"
#include "vivarium/losses.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <set>

namespace viv {

using zk::ensemble::LabContents;
using zk::ensemble::LabOptions;
using zk::ensemble::SavedLab;

namespace {

constexpr std::uint16_t kFirstPort = 2181;
constexpr std::chrono::seconds kLabsPollInterval{2};
constexpr std::size_t kOfTheServer =
    5; // znodes, as servers count: the root twice, and /zookeeper with its two

} // namespace

LabDesk::LabDesk(Console& console, zk::ensemble::Stage& stage) : console_(console), stage_(stage) {
    connect(&poll_, &QTimer::timeout, this, &LabDesk::followOtherPrograms);
    poll_.setSingleShot(true);
    poll_.start(kLabsPollInterval);
}

// Other programs create, start and stop labs at any time. The list in the dialog is only replaced if that has
// happened, because replacing it also removes the dialog's message.
void LabDesk::followOtherPrograms() {
    ConsoleWindow& window = console_.window();
    const bool showsLabs =
        list_ || window.ensemblePanel().isVisible() || window.browse().welcome().isVisible();
    if (!showsLabs) return poll_.start();

    stage_.listLabs(guarded(this, [this](const zk::Result<std::vector<SavedLab>>& labs) {
        poll_.start();
        if (!labs) return;
        const auto summary = [](const SavedLab& lab) {
            return std::tie(lab.name, lab.process, lab.clientPorts);
        };
        if (!std::ranges::equal(*labs, labs_.labs(), {}, summary, summary)) return refresh();
        listInSidebar();
    }));
}

void LabDesk::listInSidebar() {
    stage_.listUnsavedLabs(guarded(this, [this](const std::vector<SavedLab>& unsaved) {
        std::vector<SavedLab> all = labs_.labs();
        std::ranges::copy_if(unsaved, std::back_inserter(all), [](const SavedLab& lab) {
            return lab.process != QCoreApplication::applicationPid();
        });
        console_.window().browse().welcome().setKnownLabs(all);
        console_.window().ensemblePanel().list().setKnownLabs(std::move(all));
    }));
}

void LabDesk::join(ConsoleWindow& window) {
    connect(&window.ensemblePanel().menu(), &LabMenu::newLabRequested, this, &LabDesk::showNew);
    connect(&window.ensemblePanel().menu(), &LabMenu::labsRequested, this, &LabDesk::showLabs);
    connect(&window.ensemblePanel().list(), &LabList::openRequested, this, &LabDesk::open);
    connect(&window.browse().welcome(), &Welcome::labRequested, this,
            [this](const std::string& place) { open(OpenLab::existingAt(place)); });
    connect(&window, &MainWindow::searchOpening, this, [this](std::vector<Command>& all) {
        for (int row = 0; row < labs_.rowCount(); ++row)
            if (const SavedLab& lab = labs_.at(row); !labs_.isOpenHere(row))
                all.push_back({icon(QStringLiteral("lab")), tr("Open the lab “%1”").arg(fromUtf8(lab.name)),
                               portsText(lab.clientPorts),
                               [this, name = lab.name] { open(OpenLab::existingAt(name)); }});
    });
    connect(&window.ensemblePanel().menu(), &LabMenu::wipeRequested, this, &LabDesk::wipe);
    connect(&window.ensemblePanel(), &EnsemblePanel::portsWanted, this, &LabDesk::proposePorts);
    connect(&window.ensemblePanel().menu(), &LabMenu::closeRequested, this, [this] { close(); });
    connect(&window.ensemblePanel().menu(), &LabMenu::samplesRequested, this, [this] {
        if (commandTarget() != nullptr) addSamples(*commandTarget());
    });
    connect(&window.ensemblePanel().menu(), &LabMenu::hostHereRequested, this, [this, &window] {
        window.notices().dismiss(window.session()); // The notice reports that another process runs the lab.
        if (commandTarget() != nullptr) console_.background().hostHere(*commandTarget());
    });
    if (window.operate() != nullptr)
        connect(window.operate(), &OperateWorkspace::labFromTreeRequested, this, &LabDesk::showNewFrom);
    refresh();
}

// Null where this window has not opened it.
OpenLab* LabDesk::openHere(const SavedLab& lab) const {
    for (const auto& each : console_.openLabs().all())
        if (each->ensemble() != nullptr && each->ensemble()->view().directory == lab.directory)
            return each.get();
    return nullptr;
}

QWidget* LabDesk::front() const {
    return list_ ? static_cast<QWidget*>(list_) : &console_.window();
}

void LabDesk::refresh(std::function<void()> then) {
    stage_.listLabs(guarded(this, [this, then](zk::Result<std::vector<SavedLab>> labs) {
        if (!labs) {
            const QString why = fromCore(labs.error().sentence());
            if (list_) return list_->say(why);
            return void(console_.window().say(why)->until(&labs_, &LabsModel::modelReset));
        }
        std::set<std::string> open;
        for (const SavedLab& lab : *labs)
            if (openHere(lab) != nullptr) open.insert(lab.directory);
        labs_.setLabs(std::move(*labs), std::move(open), QDateTime::currentMSecsSinceEpoch());
        listInSidebar();
        if (then) then();
    }));
}

void LabDesk::showLabs() {
    if (list_) return;
    refresh([this] {
        if (list_) return;
        list_ = new LabsDialog(labs_, &console_.window());
        connect(list_, &LabsDialog::newAsked, this, &LabDesk::showNew);
        connect(list_, &LabsDialog::openAsked, this, [this](const SavedLab& lab) {
            list_->accept();
            open(OpenLab::existingAt(lab.name));
        });
        connect(list_, &LabsDialog::cloneAsked, this, &LabDesk::clone);
        connect(list_, &LabsDialog::renameAsked, this, &LabDesk::rename);
        connect(list_, &LabsDialog::wipeAsked, this, [this](const SavedLab& lab) { remove(lab, false); });
        connect(list_, &LabsDialog::deleteAsked, this, [this](const SavedLab& lab) { remove(lab, true); });
        list_->open();
    });
}

void LabDesk::showNew() {
    refresh([this] {
        auto* dialog = new LabDialog(LabDialog::For::New, labs_.labs(), {}, front());
        dialog->checkPortsOn(stage_);
        const auto made = [this, dialog = QPointer<LabDialog>(dialog)](const LabOptions& lab) {
            const bool samples = dialog && dialog->wantsSamples();
            const bool starts = !dialog || dialog->startsServers();
            if (dialog) dialog->accept();
            if (list_) list_->accept();
            OpenLab* const open = console_.openLabs().open(lab);
            if (open != nullptr && !starts) open->leaveStopped();
            if (open != nullptr && samples)
                connect(
                    open, &OpenLab::opened, this, [this, open] { addSamplesWhenConnected(*open); },
                    Qt::SingleShotConnection);
        };
        connect(dialog, &LabDialog::entered, this, [this, dialog, made](const LabOptions& lab) {
            if (lab.data != LabOptions::Data::Kept) return made(lab);
            stage_.createLab(lab, guarded(dialog, [dialog, made, lab](const zk::Sentence& problem) {
                                 problem.empty() ? made(OpenLab::existingAt(lab.name))
                                                 : dialog->refuse(fromCore(problem));
                             }));
        });
        dialog->open();
    });
}

void LabDesk::showNewFrom(const std::shared_ptr<const zk::inspect::PastTree>& tree) {
    refresh([this, tree] {
        auto* dialog = new LabFromDialog(tree, stage_, labs_.labs(), front());
        connect(dialog, &LabFromDialog::created, this, [this](const std::string& name) {
            console_.window().showWorkspace(nullptr);
            open(OpenLab::existingAt(name));
        });
        dialog->open();
    });
}

void LabDesk::open(const LabOptions& lab) {
    console_.openLabs().open(lab);
}

void LabDesk::openAtFreePorts(const LabOptions& lab) {
    refresh([this, lab] {
        if (labs_.rowOf(lab.name.empty() ? "lab" : lab.name) >= 0) return open(lab);
        const int count = lab.servers + lab.observers;
        stage_.findClientPorts(kFirstPort, count, guarded(this, [this, lab, count](std::uint16_t first) {
                                   LabOptions placed = lab;
                                   if (first != 0) placed.clientPort = first;
                                   OpenLab* const made = console_.openLabs().open(placed);
                                   if (made == nullptr || first <= kFirstPort) return;
                                   connect(
                                       made, &OpenLab::opened, this,
                                       [this, made, ports = portsInRow(first, count)] {
                                           console_.window().notices().say(
                                               tr("The default client ports, starting at %1, are in use or "
                                                  "belong to a saved lab, so "
                                                  "the lab uses these ports instead: %2.")
                                                   .arg(kFirstPort)
                                                   .arg(ports),
                                               made->session());
                                       },
                                       Qt::SingleShotConnection);
                               }));
    });
}

OpenLab* LabDesk::commandTarget() const {
    return console_.window().ensemblePanel().lab();
}

void LabDesk::addSamples(const OpenLab& lab) {
    const QString refusal = tr("No sample znodes were added.");
    if (lab.session() == nullptr || !lab.session()->admits(Need::Write, refusal)) return;

    addSampleZnodes(*lab.session(), this,
                    [this, about = QPointer<Session>(lab.session())](const zk::Result<void>& added) {
                        if (about && !added) console_.window().notices().say(errorText(added), about);
                    });
}

// The user has requested the samples as the initial contents of a new lab.
void LabDesk::addSamplesWhenConnected(OpenLab& lab) {
    if (lab.session() == nullptr) return;

    auto* waiting = new QObject(&lab);
    connect(lab.session(), &Session::availabilityChanged, waiting, [this, &lab, waiting] {
        if (!lab.session()->connected()) return;
        lab.session()->disconnect(waiting);
        addSamples(lab);
    });
}

void LabDesk::proposePorts(OpenLab* lab) {
    const int count = lab->servers().rowCount();
    const auto propose = [panel = &console_.window().ensemblePanel(),
                          lab = QPointer<OpenLab>(lab)](std::uint16_t first) {
        if (lab && first != 0) panel->offerPorts(lab, first);
    };
    stage_.findClientPorts(kFirstPort, count, guarded(&console_.window().ensemblePanel(), propose));
}

void LabDesk::close() {
    if (commandTarget() != nullptr) close(*commandTarget());
}

void LabDesk::offerToClose(OpenLab& lab) {
    console_.window()
        .notices()
        .offer(tr("The lab “%1” is still running.").arg(lab.name()), tr("Close the lab"),
               [this, lab = &lab] { close(*lab); })
        ->until(&lab, &QObject::destroyed)
        ->until(&console_.window().connections(), &ConnectionTabs::currentChanged,
                [lab = &lab] { return lab->session() != nullptr; });
}

void LabDesk::close(OpenLab& lab) {
    lab.ensemble()->statuses([this, lab = &lab](const std::vector<zk::admin::NodeStatus>& servers) {
        std::set<zk::SessionId> others;
        for (const auto& server : servers)
            for (const auto& connection : server.connections)
                if (connection.session != 0) others.insert(connection.session);
        for (const auto& own : console_.sessions().all())
            others.erase(own->status().session);
        confirmClosing(*lab, lab->isHostedHere() ? int(others.size()) : 0);
    });
}

void LabDesk::confirmClosing(OpenLab& lab, int otherClients) {
    const auto list = [otherClients, open = QPointer(&lab)] {
        Losses losses = open ? lossesOf(*open) : Losses();
        if (open && otherClients > 0)
            losses.push_back(
                {Loss::Kind::Clients, tr("%Ln other clients will be disconnected.", nullptr, otherClients)});
        return losses;
    };
    const auto proceed = [this, open = QPointer(&lab)] {
        if (!open) return;
        console_.openLabs().close(*open, OpenLabs::Tab::Closes, [this, open] {
            if (open) console_.openLabs().forget(*open);
        });
    };
    confirmLosses(console_.window().notices(),
                  {tr("Close the lab “%1”?").arg(lab.name()), tr("Close the lab"), list, proceed});
}

// The dialog goes when it is done, and says why where it is not. `nameAfter`: what the lab is then called;
// empty: it is gone.
template <class Dialog>
void LabDesk::change(Dialog* dialog, const SavedLab& lab, const std::string& nameAfter, OpenLabs::Tab tab,
                     const Change& change) {
    const QPointer<OpenLab> open = openHere(lab);
    const auto work = [=, this, asks = QPointer<Dialog>(dialog)] {
        change(guarded(this, [=, this](const zk::Sentence& problem) {
            const bool done = problem.empty();
            if (asks)
                done ? asks->accept() : asks->refuse(fromCore(problem));
            else if (!done)
                console_.window().say(fromCore(problem));
            if (!open) return refresh();
            if (done && nameAfter.empty()) return console_.openLabs().forget(*open);
            if (done) console_.openLabs().rename(*open, nameAfter);
            if (!console_.isClosing()) open->open();
        }));
    };
    open ? console_.openLabs().close(*open, tab, work) : work();
}

zk::ensemble::Stage::Done LabDesk::movingHistory(const std::string& from, const std::string& to,
                                                 zk::ensemble::Stage::Done done) {
    return guarded(this, [this, from, to, done = std::move(done)](const zk::Sentence& problem) {
        if (problem.empty()) console_.histories().moveLab(from, to);
        done(problem);
    });
}

void LabDesk::clone(const SavedLab& lab) {
    auto* dialog = new LabDialog(LabDialog::For::Copy, labs_.labs(), lab, front());
    dialog->checkPortsOn(stage_);
    if (openHere(lab) != nullptr)
        dialog->note(tr("This lab is open. Its servers will stop during the copy and then restart."));
    connect(dialog, &LabDialog::entered, this, [this, dialog, lab](const LabOptions& copy) {
        change(dialog, lab, lab.name, OpenLabs::Tab::Stays,
               [this, lab, copy](auto done) { stage_.cloneLab(lab.name, copy, done); });
    });
    dialog->open();
}

void LabDesk::rename(const SavedLab& lab) {
    auto* dialog = new LabDialog(LabDialog::For::Name, labs_.labs(), lab, front());
    if (openHere(lab) != nullptr) dialog->note(tr("This lab is open. Renaming it restarts its servers."));
    connect(dialog, &LabDialog::entered, this, [this, dialog, lab](const LabOptions& named) {
        change(dialog, lab, named.name, OpenLabs::Tab::Stays, [this, lab, named](auto done) {
            stage_.renameLab(lab.name, named.name, movingHistory(lab.name, named.name, done));
        });
    });
    dialog->open();
}

void LabDesk::remove(const SavedLab& lab, bool whole) {
    using Act = LabRemovalDialog::Act;
    OpenLab* const shown = openHere(lab);
    if (!whole && shown != nullptr && shown->runsElsewhere()) return wipeInOtherProcess(*shown, lab);
    if (!whole && shown == nullptr && lab.process != 0) { // Only an open lab can send commands.
        OpenLab* const opening = console_.openLabs().open(OpenLab::existingAt(lab.name));
        if (opening != nullptr)
            connect(
                opening, &OpenLab::opened, this, [this, lab] { remove(lab, false); },
                Qt::SingleShotConnection);
        return;
    }

    auto* dialog =
        new LabRemovalDialog(whole ? Act::Delete : Act::Wipe, lab, openHere(lab) != nullptr, front());
    connect(dialog, &LabRemovalDialog::confirmed, this, [this, dialog, lab, whole] {
        change(dialog, lab, whole ? std::string() : lab.name, OpenLabs::Tab::Closes,
               [this, lab, whole](auto done) {
                   const auto then = movingHistory(lab.name, {}, done);
                   whole ? stage_.deleteLab(lab.name, then) : stage_.wipeLab(lab.name, then);
               });
    });
    dialog->open();
    readInto(dialog, lab);
}

// The tab is replaced, because its session has seen a higher zxid than the wiped servers have.
void LabDesk::wipeInOtherProcess(OpenLab& open, const SavedLab& lab) {
    auto* dialog = new LabRemovalDialog(LabRemovalDialog::Act::Wipe, lab, true, front());
    connect(&open, &QObject::destroyed, dialog, &QDialog::reject);

    const auto finish = [this, &open, dialog = QPointer(dialog)](const QString& problem) {
        if (console_.isClosing()) return;
        if (problem.isEmpty() && open.isSaved() && open.options().directory.empty())
            console_.histories().moveLab(open.options().name, {});
        console_.openLabs().browse(open);
        refresh();

        if (dialog)
            problem.isEmpty() ? dialog->accept() : dialog->refuse(problem);
        else if (!problem.isEmpty())
            console_.window().say(problem);
    };
    connect(dialog, &LabRemovalDialog::confirmed, &open, [this, &open, finish] {
        if (open.session() != nullptr) console_.closeSession(open.session());
        open.ensemble()->reset(finish);
    });

    dialog->open();
    readInto(dialog, lab);
}

void LabDesk::readInto(LabRemovalDialog* dialog, const SavedLab& lab) {
    OpenLab* const open = openHere(lab);
    if (open == nullptr) {
        stage_.readLab(lab.name, guarded(dialog, [dialog](const zk::Result<LabContents>& contents) {
                           contents ? dialog->showContents(*contents)
                                    : dialog->showUnread(fromCore(contents.error().sentence()));
                       }));
        return;
    }
    dialog->showLosses(lossesText(unfinishedWorkOf(*open)));
    open->ensemble()->statuses(
        [alive = QPointer<LabRemovalDialog>(dialog)](const std::vector<zk::admin::NodeStatus>& servers) {
            if (!alive) return;
            if (servers.empty()) return alive->showUnread(tr("no server is responding."));
            const auto fullest = std::max_element(
                servers.begin(), servers.end(), [](const auto& a, const auto& b) { return a.zxid < b.zxid; });
            alive->showContents({std::max(fullest->znodes, kOfTheServer) - kOfTheServer, 0, {}});
        });
}

void LabDesk::wipe() {
    refresh([this, open = QPointer(commandTarget())] {
        if (!open) return;
        for (const SavedLab& lab : labs_.labs())
            if (openHere(lab) == open) return remove(lab, false);

        if (open->runsElsewhere()) {
            SavedLab unsaved;
            unsaved.name = open->name().toStdString();
            unsaved.directory = open->ensemble()->view().directory;
            return wipeInOtherProcess(*open, unsaved);
        }
        console_.window().notices().say(tr("Only labs listed in Saved labs can be wiped. To remove this "
                                           "lab's data, delete its directory manually."),
                                        console_.session());
    });
}

} // namespace viv
