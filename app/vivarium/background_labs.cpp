#include "vivarium/background_labs.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/common/models/shared_file.h"
#include "ui/common/views/notice_bar.h"
#include "ui/labs/views/quit_dialog.h"
#include "ui/tree/views/node_tree.h"
#include "vivarium/console.h"

#include <QJsonDocument>
#include <QJsonValue>
#include <QPointer>
#include <QProcess>
#include <QSettings>

namespace viv {

static const QString kLeft = QStringLiteral("background");
// Settings keys for the lab tabs: each lab's OpenLab::place() in tab order, each tab's selected path, and the
// place of the current tab's lab.
static const QString kTabPlaces = QStringLiteral("labTabPlaces"), kTabPaths = QStringLiteral("labTabPaths"),
                     kFrontTab = QStringLiteral("labTabInFront");

BackgroundLabs::BackgroundLabs(Console& console)
    : console_(console), viv_(console.choices().viv), file_(console.settings().file()) {
    connect(&console.openLabs(), &OpenLabs::opened, this, &BackgroundLabs::restoreTab);
}

void BackgroundLabs::ask(const std::vector<OpenLab*>& running, QWidget* window,
                         std::function<void(bool keepRunning)> then) {
    if (window->findChild<QuitDialog*>() != nullptr) return; // The dialog is already open.

    QStringList kept, lost;
    QStringList places; // OpenLab::place() of each lab in `kept`.
    for (const OpenLab* lab : running) {
        if (lab->isSaved()) {
            kept += lab->name();
            places += lab->place();
        } else {
            lost += lab->name();
        }
    }

    auto* dialog = new QuitDialog(kept, lost, !viv_.isEmpty(), window);
    connect(dialog, &QuitDialog::chosen, this,
            [this, places, then = std::move(then)](const QList<int>& keepRunning) {
                selected_.clear();
                for (const int index : keepRunning)
                    selected_ += places[index];
                then(!selected_.isEmpty());
            });
    dialog->open();
}

void BackgroundLabs::host(Done done) {
    struct Outcome {
        std::size_t left;
        QStringList problems;
    };
    const auto outcome = std::make_shared<Outcome>(Outcome{1, {}});
    const auto finishOne = [outcome, done = std::move(done)] {
        if (--outcome->left > 0) return;
        if (outcome->problems.isEmpty()) return done({});
        done(translatedError(outcome->problems.join(QLatin1Char('\n'))));
    };

    for (const auto& each : console_.openLabs().all()) {
        if (!each->isSaved() || !each->isHostedHere() || !selected_.contains(each->place())) continue;
        ++outcome->left;
        each->close([this, lab = each.get(), outcome, finishOne] {
            run({QStringLiteral("up"), QStringLiteral("--detach")}, *lab,
                [this, outcome, finishOne, place = lab->place(),
                 name = lab->name()](const zk::Result<void>& started) {
                    if (started)
                        hosted_ += place;
                    else
                        outcome->problems += tr("Could not keep lab “%1” running in the background. %2")
                                                 .arg(name, errorText(started));
                    finishOne();
                });
        });
    }

    finishOne();
}

void BackgroundLabs::hostHere(OpenLab& lab) {
    if (!lab.canBeHostedHere()) return;

    lab.close([this, lab = QPointer<OpenLab>(&lab)] {
        run({QStringLiteral("down")}, *lab, [this, lab](const zk::Result<void>& stopped) {
            if (!lab) return;
            lab->open();
            if (stopped) return;

            // Opening the lab shows a notice of its own, which would hide an earlier one.
            const auto report = [this, why = errorText(stopped), lab] {
                console_.window().notices().say(tr("The lab could not be moved to this window. %1").arg(why),
                                                lab->session());
            };
            connect(lab, &OpenLab::opened, this, report, Qt::SingleShotConnection);
        });
    });
}

void BackgroundLabs::startProject(const QString& directory) {
    runViv({QStringLiteral("up"), QStringLiteral("--json")}, directory,
           [this](const zk::Result<QByteArray>& output) {
               if (output)
                   return console_.openLabs().openIn(
                       QJsonDocument::fromJson(*output)[u"directory"].toString());
               console_.window().say(
                   tr("The project's lab could not be started. %1").arg(fromCore(output.error().sentence())));
           });
}

void BackgroundLabs::run(const QStringList& verb, const OpenLab& lab, Done done) {
    runViv(verb + QStringList{QStringLiteral("--dir"), fromUtf8(lab.ensemble()->view().directory)}, {},
           [done = std::move(done)](const zk::Result<QByteArray>& output) {
               done(output ? zk::Result<void>() : output.error());
           });
}

void BackgroundLabs::runViv(const QStringList& words, const QString& workingDirectory, const Finished& done) {
    if (viv_.isEmpty())
        return done(translatedError(tr("This requires the viv command-line program, which was not found.")));

    auto* process = new QProcess(this);
    const auto ended = [this, process, done](const zk::Result<QByteArray>& result) {
        process->disconnect(this);
        process->deleteLater();
        done(result);
    };

    connect(process, &QProcess::errorOccurred, this, [process, ended](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) ended(translatedError(process->errorString()));
    });
    connect(process, &QProcess::finished, this, [this, process, ended](int status, QProcess::ExitStatus how) {
        if (how == QProcess::CrashExit)
            return ended(translatedError(tr("The program %1 crashed or was killed.").arg(viv_)));
        if (status == 0) return ended(process->readAllStandardOutput());

        QString message = QString::fromUtf8(process->readAllStandardError()).trimmed();
        if (message.isEmpty())
            message = tr("The program %1 exited with status %2 and printed no error message.")
                          .arg(viv_, QString::number(status));
        ended(translatedError(message));
    });

    process->setWorkingDirectory(workingDirectory);
    process->start(viv_, QStringList{QStringLiteral("ensemble")} + words);
}

void BackgroundLabs::remember() {
    QStringList left = std::exchange(hosted_, {});
    for (const auto& lab : console_.openLabs().all())
        if (lab->ensemble() != nullptr && lab->ensemble()->attached() && !lab->isClosed())
            left += lab->place();
    setShared(file_, kLeft, left.isEmpty() ? QVariant() : left);

    QStringList places, paths;
    QString front;
    for (Browser* browser : console_.window().connections().browsers()) {
        const OpenLab* shownLab = console_.openLabs().ownerOf(browser->session());
        if (shownLab == nullptr || !shownLab->isSaved()) continue;
        places += shownLab->place();
        paths += fromUtf8(browser->tree().openPath());
        if (browser->session() == console_.session()) front = places.back();
    }
    if (places.isEmpty() && !file_.contains(kTabPlaces)) return;
    changeShared(file_, [&] {
        file_.setValue(kTabPlaces, places);
        file_.setValue(kTabPaths, paths);
        file_.setValue(kFrontTab, front);
    });
}

void BackgroundLabs::restore() {
    const QStringList places = restoring_ = file_.value(kLeft).toStringList();
    if (!places.isEmpty()) setShared(file_, kLeft, {});
    for (const QString& place : places)
        console_.openLabs().open(OpenLab::existingAt(place.toStdString()), OpenLab::When::OnlyIfHosted);
}

// The labs open in any order, so their tabs are sorted again after each one.
void BackgroundLabs::restoreTab(const OpenLab* lab) {
    if (!restoring_.removeOne(lab->place())) return;
    ConsoleWindow& window = console_.window();
    const QStringList places = file_.value(kTabPlaces).toStringList();
    const QString path = file_.value(kTabPaths).toStringList().value(places.indexOf(lab->place()));
    if (!path.isEmpty() && window.session() == lab->session()) window.tree().goExactly(path.toStdString());
    for (const QString& place : places) {
        const auto other = std::ranges::find(console_.openLabs().all(), place, &OpenLab::place);
        if (other == console_.openLabs().all().end() || (*other)->session() == nullptr) continue;
        window.connections().moveToEnd((*other)->session());
        if (place == file_.value(kFrontTab).toString())
            window.connections().bringToFront((*other)->session());
    }
}

} // namespace viv
