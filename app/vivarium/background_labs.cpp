#include "vivarium/background_labs.h"

#include "ui/bridge/text.h"
#include "ui/labs/models/open_lab.h"
#include "ui/labs/views/leave_dialog.h"

#include <QPointer>
#include <QProcess>
#include <QSettings>

namespace viv {

static const QString kLeft = QStringLiteral("background");

BackgroundLabs::BackgroundLabs(QString viv, QSettings& file) : viv_(std::move(viv)), file_(file) {}

void BackgroundLabs::ask(const std::vector<OpenLab*>& running, QWidget* window,
                         std::function<void(bool runOn)> then) {
    if (window->findChild<LeaveDialog*>() != nullptr) return; // The dialog is already open.
    QStringList kept, lost;
    QStringList places; // OpenLab::place() of each lab in `kept`.
    for (const OpenLab* lab : running) {
        (lab->isKept() ? kept : lost) += lab->name();
        if (lab->isKept()) places += lab->place();
    }
    auto* dialog = new LeaveDialog(kept, lost, !viv_.isEmpty(), window);
    connect(dialog, &LeaveDialog::chosen, this,
            [this, places, then = std::move(then)](const QList<int>& keepRunning) {
                selected_.clear();
                for (const int index : keepRunning)
                    selected_ += places[index];
                then(!selected_.isEmpty());
            });
    dialog->open();
}

void BackgroundLabs::host(const std::vector<OpenLab*>& labs,
                          std::function<void(const QString& problem)> done) {
    struct Outcome {
        std::size_t left;
        QStringList problems;
    };
    const auto outcome = std::make_shared<Outcome>(Outcome{labs.size() + 1, {}});
    const auto one = [outcome, done](const QString& problem) {
        if (!problem.isEmpty()) outcome->problems += problem;
        if (--outcome->left == 0) done(outcome->problems.join(QLatin1Char('\n')));
    };
    for (OpenLab* lab : labs) {
        if (!lab->isHostedHere() || !selected_.contains(lab->place()))
            one({}); // The lab already runs in another process, or the user chose to stop it.
        else
            lab->close([this, lab, one] {
                run({QStringLiteral("up"), QStringLiteral("--detach")}, *lab,
                    [this, one, place = lab->place(), name = lab->name()](const QString& problem) {
                        if (problem.isEmpty()) hosted_ += place;
                        one(problem.isEmpty() ? QString()
                                              : tr("Could not keep lab “%1” running in the background. %2")
                                                    .arg(name, problem));
                    });
            });
    }
    one({});
}

void BackgroundLabs::takeBack(OpenLab& lab, std::function<void(const QString& problem)> done) {
    lab.close([this, lab = QPointer<OpenLab>(&lab), done] {
        run({QStringLiteral("down")}, *lab, [lab, done](const QString& problem) {
            if (lab) lab->open();
            done(problem);
        });
    });
}

void BackgroundLabs::run(const QStringList& verb, const OpenLab& lab,
                         std::function<void(const QString& problem)> done) {
    if (viv_.isEmpty()) return done(tr("This requires the viv command-line program, which was not found."));
    auto* process = new QProcess(this);
    const auto ended = [this, process, done](const QString& problem) {
        process->disconnect(this);
        process->deleteLater();
        done(problem);
    };
    connect(process, &QProcess::errorOccurred, this, [process, ended](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) ended(process->errorString());
    });
    connect(process, &QProcess::finished, this, [process, ended](int status) {
        ended(status == 0 ? QString() : QString::fromUtf8(process->readAllStandardError()).trimmed());
    });
    process->start(viv_,
                   QStringList{QStringLiteral("ensemble")} + verb +
                       QStringList{QStringLiteral("--dir"), fromUtf8(lab.ensemble()->view().directory)});
}

void BackgroundLabs::remember(const std::vector<std::unique_ptr<OpenLab>>& open) {
    QStringList left = std::exchange(hosted_, {});
    for (const auto& lab : open)
        if (lab->ensemble() != nullptr && lab->ensemble()->attached() && !lab->isClosed())
            left += lab->place();
    left.isEmpty() ? file_.remove(kLeft) : file_.setValue(kLeft, left);
}

QStringList BackgroundLabs::takeLeft() {
    const QStringList left = file_.value(kLeft).toStringList();
    file_.remove(kLeft);
    return left;
}

} // namespace viv
