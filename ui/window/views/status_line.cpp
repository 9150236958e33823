#include "ui/window/views/status_line.h"

#include "base/time_format.h"
#include "client/target.h"
#include "health/chart.h"
#include "ui/bridge/login_name.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/drafts.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/common/views/style.h"
#include "ui/common/views/success_message.h"
#include "ui/connections/models/connection_text.h"
#include "ui/connections/views/link_strip.h"
#include "ui/connections/views/lock_button.h"
#include "ui/monitoring/models/health_summary.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QStyle>

namespace viv {

using zk::client::SessionState;

static constexpr int kStatusLineHeight = 26; // A message fits without moving the rest of the window.

StatusLine::StatusLine(QWidget* parent) : QWidget(parent) {
    setAccessibleName(tr("Connection"));
    setObjectName(QStringLiteral("statusline"));
    setAttribute(Qt::WA_StyledBackground); // the style sheet draws production's band
    QSizePolicy policy = sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    setSizePolicy(policy);

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 0, 12, 0);
    row->setSpacing(16);
    row->addStrut(kStatusLineHeight);
    production_ = new QLabel(this);
    dot_ = new QLabel(this);
    dot_->setObjectName(QStringLiteral("statusDot"));
    name_ = new ElidedLabel(this);
    name_->setObjectName(QStringLiteral("connectionName"));
    state_ = new ElidedLabel(this);
    access_ = new ElidedLabel(this);
    access_->setObjectName(QStringLiteral("connectionAccess"));
    problems_ = new QPushButton(this);
    problems_->setObjectName(QStringLiteral("problems"));
    makeLink(*problems_);
    connect(problems_, &QPushButton::clicked, this, &StatusLine::operateRequested);
    drafts_ = new QPushButton(this);
    drafts_->setObjectName(QStringLiteral("showDrafts"));
    makeLink(*drafts_);
    drafts_->hide();
    connect(drafts_, &QPushButton::clicked, this, &StatusLine::draftsRequested);
    message_ = new SuccessMessage(*this, SuccessMessage::Placement::InLayout);
    message_->installEventFilter(this);
    metrics_ = new QWidget(this);
    roundTrip_ = new QLabel(metrics_);
    makeInnerRow(metrics_, 16)->addWidget(roundTrip_);
    lock_ = new LockButton(this);
    row->addWidget(production_);
    auto* summary = new QHBoxLayout;
    summary->setSpacing(4);
    for (QLabel* label : {dot_, name_, state_, access_})
        summary->addWidget(label);
    row->addLayout(summary);
    row->addWidget(problems_);
    row->addWidget(drafts_);
    row->addStretch(1);
    row->addWidget(message_, 0, Qt::AlignVCenter);
    row->addWidget(metrics_);
    row->addWidget(lock_);
    production_->setObjectName(QStringLiteral("production"));
    production_->setText(tr("PRODUCTION"));
    production_->hide();
    roundTrip_->setFont(scaled(fixedFont(), 0.94));
    makeQuiet(*roundTrip_);
    makeQuiet(*access_);
    state_->setObjectName(QStringLiteral("sessionState"));
    refresh();
}

void StatusLine::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    if (session_) Drafts::of(*session_).disconnect(this);
    session_ = session;
    lock_->setSession(session);
    if (session != nullptr) connect(session, &Session::statusChanged, this, &StatusLine::refresh);
    if (session != nullptr) connect(&Drafts::of(*session), &Drafts::changed, this, &StatusLine::showDrafts);
    showDrafts();
    refresh();
}

void StatusLine::showDrafts() {
    const int count = session_ ? Drafts::of(*session_).count() : 0;
    drafts_->setText(tr("%Ln unsaved edits", nullptr, count));
    drafts_->setVisible(count > 0);
}

void StatusLine::setHealth(EnsembleHealth* health) {
    if (health_) health_->disconnect(this);
    health_ = health;
    if (health != nullptr) connect(health, &EnsembleHealth::updated, this, &StatusLine::refresh);
    refresh();
}

void StatusLine::setConnection(const QString& name, bool production) {
    name_->setText(name + QStringLiteral(" ·"));
    name_->setVisible(!name.isEmpty());
    production_->setVisible(production);
    setProperty("production", production);
    style()->polish(this);
}

void StatusLine::refresh() {
    const Theme& theme = themeOf(*this);
    const bool any = !session_.isNull();
    roundTrip_->setVisible(any && session_->connected() && !session_->isWaiting());
    const HealthSummary health = health_ ? summarizeHealth(*health_->report()) : HealthSummary();
    problems_->setVisible(health.problems > 0);
    if (health.problems > 0) {
        problems_->setText(health.text);
        problems_->setToolTip(fromCore(health_->report()->findings.front().title));
        setTextColour(*problems_, healthColour(health.level, theme));
    }
    QColor colour = theme.stopped;
    if (!any)
        state_->setText(tr("not connected"));
    else {
        const auto& status = session_->status();
        const QString server = status.server ? fromUtf8(zk::client::toString(*status.server)) : QString();
        switch (status.state) {
        case SessionState::Connected:
            colour = health.level >= HealthLevel::Warning ? healthColour(health.level, theme) : theme.leading;
            if (session_->isWaiting()) colour = theme.looking;
            state_->setText((session_->isWaiting() ? tr("waiting for the server %1…") : tr("connected to %1"))
                                .arg(server));
            break;
        case SessionState::Connecting:
            colour = theme.looking;
            state_->setText(!session_->absence().sentence.isEmpty() ? tr("not connected")
                            : status.loginStalled                   ? tr("logging in\u2026")
                            : status.failedAttempts == 0 && status.lastError.empty()
                                ? tr("connecting\u2026")
                            : session_->options().tunnel
                                ? tr("disconnected for %1").arg(spanText(status.disconnectedFor))
                                : tr("disconnected for %1 (attempt %2)")
                                      .arg(spanText(status.disconnectedFor))
                                      .arg(status.failedAttempts + 1));
            break;
        case SessionState::AuthFailed:
            colour = theme.crashed;
            state_->setText(tr("authentication failed"));
            break;
        default: colour = theme.crashed; state_->setText(fromCore(zk::client::name(status.state)));
        }
        roundTrip_->setText(fromCore(zk::latencyText(status.roundTrip.value_or(zk::Duration()))));
    }

    const QString access = any ? accessText() : QString();
    access_->setText(QStringLiteral("· ") + access);
    access_->setVisible(!access.isEmpty());
    setToolTip(any && session_->connected() ? detailsText() : QString());
    dot_->setText(QStringLiteral("\u25cf"));
    if (const QString sheet = QStringLiteral("color: %1").arg(colour.name()); sheet != dot_->styleSheet())
        dot_->setStyleSheet(sheet);
    setAccessibleDescription(state_->text());
}

// Describes what the session really uses, which may differ from the saved connection after an edit.
QString StatusLine::accessText() const {
    const zk::client::Options& options = session_->options();
    QStringList parts;
    if (const auto& ssh = options.tunnel)
        parts +=
            tr("SSH: %1").arg(sshRouteText({true, fromUtf8(ssh->host), fromUtf8(ssh->user), {}, ssh->port}));
    if (const auto target = zk::client::targetOf(options.connect.servers); target && !target->context.empty())
        parts += tr("context: %1").arg(fromUtf8(target->context));
    if (options.tls) parts += QStringLiteral("TLS");

    QStringList users;
    if (options.sasl)
        users += saslNameOf(options).isEmpty() ? QStringLiteral("Kerberos") : saslNameOf(options);
    for (const auto& [scheme, auth] : options.identities)
        if (const auto colon = auth.find(':'); scheme == "digest" && colon != std::string::npos)
            users += fromUtf8((options.sasl ? "digest:" : "") + auth.substr(0, colon));
    users.removeDuplicates();
    if (!users.isEmpty()) parts += tr("login: %1").arg(listed(users));
    return parts.join(QStringLiteral(" · "));
}

QString StatusLine::detailsText() const {
    const zk::client::Status& status = session_->status();
    return QStringList{
        tr("Session: %1").arg(fromUtf8(zk::hex(status.session))),
        tr("Session timeout: %1 (requested: %2)")
            .arg(spanText(status.timeout), spanText(session_->options().sessionTimeout)),
        tr("Last zxid: %1 (%2)")
            .arg(fromUtf8(zk::health::zxidLabel(status.lastZxid)), fromUtf8(zk::hex(status.lastZxid))),
        tr("Watches: %1").arg(countText(status.watches)),
        tr("Pending requests: %1").arg(countText(status.pending))}
        .join(u'\n');
}

void StatusLine::setOnlyForMessages(bool only) {
    isOnlyForMessages_ = only;
    setVisible(!only || !message_->isHidden());
}

// The message takes the place of the metrics while it is shown.
bool StatusLine::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent) {
        metrics_->setVisible(message_->isHidden());
        if (isOnlyForMessages_) setVisible(!message_->isHidden());
    }
    return QWidget::eventFilter(watched, event);
}

void StatusLine::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) refresh();
}

} // namespace viv
