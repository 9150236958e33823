#include "vivarium/console.h"

#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/common/models/theme.h"
#include "ui/common/views/notice_bar.h"
#include "ui/common/views/sizing.h"
#include "ui/common/views/style.h"
#include "ui/window/views/settings_dialog.h"
#include "vivarium/home.h"
#include "vivarium/losses.h"

#include <QApplication>

namespace viv {

Console::Console(zk::ensemble::Stage& stage, zk::ensemble::Dialer& dialer, Choices choices,
                 Connector::Ports ports)
    : choices_(std::move(choices)), ports_(ports),
      settings_(choices_.settingsFile.isEmpty() ? usualSettingsFile() : choices_.settingsFile),
      saved_(settings_.file()), viewChoices_(settings_.file()), openLabs_(*this, stage),
      sessions_(*this, dialer), histories_(*this, dialer, ports_.monitors, ports_.keychain),
      directories_(std::bind_front(&StoredHistories::findClients, &histories_)),
      classroom_(stage, ports_.monitors), labs_(*this, stage) {
    if (!choices_.theme.isEmpty()) settings_.set(Choice::Theme, choices_.theme);
    putThemeOn(); // before there is a window: nothing has to be drawn anew
    connect(&settings_, &Settings::changed, this, [this](Choice choice) {
        if (choice == Choice::Theme || choice == Choice::Motion || choice == Choice::Zoom) putThemeOn();
        // Queued: the window that it is chosen in gives way to another one.
        if (choice == Choice::Language)
            QMetaObject::invokeMethod(this, &Console::recreateWindow, Qt::QueuedConnection);
    });
    connect(&settings_, &Settings::changedElsewhere, &viewChoices_.rules(), &CodecRules::readSettings);
    connect(&sessions_, &OpenSessions::opened, &openLabs_, &OpenLabs::follow);
    connect(&openLabs_, &OpenLabs::changed, this, &Console::showFront);
    connect(&openLabs_, &OpenLabs::changed, this, [this] { labs_.refresh(); });
    if (monitored()) connect(monitored(), &MonitoredEnsembles::replaced, this, &Console::showFront);
    language_.switchTo(settings_.value(Choice::Language).toString());

    // While a style sheet is set, adding a widget to a layout restyles all of its descendants.
    const QString sheet = qApp->styleSheet();
    qApp->setStyleSheet({});
    makeWindow();
    qApp->setStyleSheet(sheet);
}

Console::~Console() {
    sessions_.closeAll();
}

void Console::makeWindow() {
    window_ = std::make_unique<ConsoleWindow>(*this, classroom_, viewChoices_);
    window_->connector().setPorts(ports_);
    sessions_.attachTo(*window_);
    openLabs_.attachTo(*window_);
    labs_.join(*window_);
    previousTabs_.attachTo(*window_);
    shutdown_.attachTo(*window_);
    connect(&window_->connections(), &ConnectionTabs::currentChanged, this, &Console::showFront);
    connect(window_.get(), &MainWindow::themeAsked, this,
            [this](const QString& name) { settings_.set(Choice::Theme, name); });
    showFront();
}

// Returns true if the dialog shows the progress of an operation. Edits move to a new window, but this does
// not.
static bool showsOperation(const QDialog& dialog) {
    const auto* review = qobject_cast<const ReviewDialog*>(&dialog);
    Session* const session = review != nullptr ? review->review().session() : nullptr;
    return session != nullptr && findLoss(lossesOf(*session), Loss::Kind::Operation) != nullptr;
}

void Console::recreateWindow() {
    if (isClosing()) return;
    bool choosing = false;
    for (QDialog* dialog : window_->findChildren<QDialog*>()) {
        if (!dialog->isVisible() || (!dialog->isModal() && !showsOperation(*dialog))) continue;
        if (!dialog->isModal())
            window_->say(
                tr("An operation is still changing znodes. The language changes when you close its window."));
        if (qobject_cast<SettingsDialog*>(dialog) == nullptr) { // Wait until the user closes this dialog.
            connect(dialog, &QDialog::finished, this, &Console::recreateWindow,
                    Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
            return;
        }
        choosing = true;
    }
    const QString former = language_.name();
    language_.switchTo(settings_.value(Choice::Language).toString());
    if (language_.name() == former) return;

    window_->saveLayout();
    movingTabs_ = true;
    window_->connections().disconnect(this); // The sessions leave the window but stay open.
    const auto restore = window_->takeState();
    const std::unique_ptr<ConsoleWindow> before = std::move(window_);
    makeWindow();
    restore(*window_);
    movingTabs_ = false;
    showFront();
    if (!before->isVisible()) return;
    window_->show();
    if (choosing) window_->showSettings();
}

void Console::putThemeOn() {
    const Theme& theme = *themeNamed(settings_.value(Choice::Theme).toString());
    applyZoom(*qApp, settings_.value(Choice::Zoom).toInt());
    applyTheme(*qApp, theme, settings_.value(Choice::Motion).toBool());
}

void Console::open() {
    window_->show();
    if (const QString problem = settings_.problem(); !problem.isEmpty()) window_->say(problem);
    histories_.open();
    background_.restore();
    if (!choices_.connect.isEmpty()) sessions_.connectToHosts(choices_.connect, choices_.sasl);
    if (choices_.startLab) startLab();
    if (!choices_.project.isEmpty()) background_.startProject(choices_.project);
    if (!choices_.recording.isEmpty()) return window_->playRecording(choices_.recording, choices_.screenshot);
    if (!choices_.screenshot.isEmpty()) window_->takeScreenshot(choices_.screenshot);
}

void Console::showFront() {
    if (monitored())
        for (const auto& each : sessions_.all())
            monitored()->setLab(each.get(), openLabs_.of(each.get()));
    std::vector<OpenLab*> all;
    for (const auto& each : openLabs_.all())
        if (each->ensemble() != nullptr) all.push_back(each.get());
    Q_EMIT window_->frontChanged(all);
    if (!movingTabs_) classroom_.setLabs(all, sessions_.remotes(), openLabs_.of(window_->session()));
}

} // namespace viv
