#include "ui/connections/views/lock_button.h"

#include "ui/common/views/command.h"
#include "ui/common/views/icons.h"

#include <QLocale>
#include <QMenu>

namespace viv {

QString untilText(const QDateTime& until) {
    return LockButton::tr("until %1").arg(QLocale().toString(until.time(), QLocale::ShortFormat));
}

LockButton::LockButton(QWidget* parent) : QToolButton(parent) {
    setObjectName(QStringLiteral("lock"));
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setPopupMode(QToolButton::InstantPopup);
    setFocusPolicy(Qt::TabFocus);
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &LockButton::fillMenu);
    refresh();
}

void LockButton::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    if (session != nullptr) connect(session, &Session::lockChanged, this, &LockButton::refresh);
    if (session != nullptr) connect(session, &Session::availabilityChanged, this, &LockButton::refresh);
    refresh();
}

void LockButton::refresh() {
    const auto until = session_ ? session_->unlockedUntil() : std::nullopt;
    // Any connection may be locked until it has connected and has been checked against the production ones.
    const bool isLockKnown =
        session_ && (session_->isProduction() || session_->connected() || session_->status().session != 0);
    const bool locked = isLockKnown && session_->readOnly();
    setVisible(locked || until);
    setIcon(viv::icon(until ? QStringLiteral("unlocked") : QStringLiteral("padlock")));
    setText(until ? tr("unlocked") : tr("read-only"));
    setToolTip(until
                   ? tr("Unlocked %1. Click to make this connection read-only again, or to extend the time.")
                         .arg(untilText(*until))
                   : tr("This connection is read-only. Click to unlock it for a few minutes."));
    setAccessibleName(toolTip());
}

void LockButton::forEachCommand(const std::function<void(const CommandDefinition&)>& use) {
    use({.id = "connection.lock",
         .text = tr("&Lock now"),
         .section = MenuSection::FileThisConnection,
         .enabled = [this] { return session_ && session_->unlockedUntil(); },
         .run = [this] { session_->setReadOnly(true); }});
    for (const int minutes : {5, 15, 60})
        use({.id = QStringLiteral("connection.unlock%1").arg(minutes),
             .text = tr("Unlock for &%1 minutes").arg(minutes),
             .section = MenuSection::FileThisConnection,
             .enabled = [this] { return session_ && (session_->readOnly() || session_->unlockedUntil()); },
             .run = [this, minutes] { session_->unlockFor(std::chrono::minutes(minutes)); }});
}

void LockButton::registerCommands() {
    forEachCommand([this](const CommandDefinition& command) { addCommand(*parentWidget(), command); });
}

void LockButton::fillMenu() {
    menu()->clear();
    forEachCommand([this](const CommandDefinition& command) {
        if (command.enabled()) menu()->addAction(command.text, session_, command.run);
    });
}

} // namespace viv
