#include "ui/connections/views/link_strip.h"

#include "base/time_format.h"
#include "ensemble/shared_tunnel.h"
#include "ui/bridge/text.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/icons.h"
#include "ui/connections/models/login_text.h"
#include "ui/connections/views/login.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace viv {

using zk::client::SessionState;
using zk::client::Status;

namespace {

constexpr std::size_t kPathsNamed = 5; // of lost ephemerals

QString untilTheNext(const Status& status) {
    const QString server = status.trying ? fromUtf8(zk::client::toString(*status.trying)) : QString();
    const auto attempt = status.failedAttempts + 1;
    if (status.nextAttemptIn > std::chrono::milliseconds(500))
        return viv::LinkStrip::tr("Connecting to %2 in %3 (attempt %1).")
            .arg(attempt)
            .arg(server, spanText(status.nextAttemptIn));
    return viv::LinkStrip::tr("Connecting to %1 (attempt %2).").arg(server).arg(attempt);
}

} // namespace

QString spanText(zk::Duration span) {
    return fromCore(zk::durationText(std::chrono::ceil<std::chrono::seconds>(span)));
}

LinkStrip::LinkStrip(Session* session, QWidget* parent)
    : QFrame(parent), session_(session), text_(new QLabel(this)), remedy_(new QPushButton(this)),
      retry_(new QPushButton(tr("Reconnect"), this)), renew_(new QPushButton(tr("Open a new session"), this)),
      change_(new QPushButton(this)), diagnose_(new QPushButton(tr("&Diagnose\u2026"), this)),
      close_(new QToolButton(this)) {
    markAsBanner(*this, BannerText::Counting);
    setAccessibleName(tr("Connection status"));
    text_->setObjectName(QStringLiteral("linkState"));
    text_->setWordWrap(true);
    text_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    diagnose_->setObjectName(QStringLiteral("diagnoseLink"));
    close_->setIcon(icon(QStringLiteral("close")));
    close_->setToolTip(tr("Close"));
    close_->setAccessibleName(tr("Close the message about the expired session"));
    remedy_->setObjectName(QStringLiteral("remedy"));
    remedy_->hide();
    connect(diagnose_, &QPushButton::clicked, this, &LinkStrip::diagnosisAsked);
    connect(remedy_, &QPushButton::clicked, session, &Session::remedyAsked);
    retry_->setObjectName(QStringLiteral("retryLogin"));
    connect(retry_, &QPushButton::clicked, session, [session] {
        const auto& tunnel = session->options().tunnel;
        if (const auto shared = tunnel ? zk::ensemble::sharedTunnelOf(*tunnel) : nullptr) {
            shared->retry(); // The tunnel may have stopped trying as well.
            session->setAbsence({});
        }
        session->retry();
    });
    renew_->setObjectName(QStringLiteral("newSession"));
    renew_->setToolTip(
        tr("Stop waiting for this session. Its ephemeral znodes are deleted when it expires."));
    connect(renew_, &QPushButton::clicked, session, &Session::retry);
    change_->setObjectName(QStringLiteral("changeLink"));
    connect(change_, &QPushButton::clicked, this, &LinkStrip::changeAsked);
    connect(close_, &QToolButton::clicked, this, [this] {
        expiry_.clear();
        refresh();
    });
    QWidget* const sign = makeWarningIcon(20, this);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 6, 8, 6);
    row->setSpacing(12);
    row->addWidget(sign);
    row->addWidget(text_, 1);
    row->addWidget(remedy_);
    row->addWidget(retry_);
    row->addWidget(renew_);
    row->addWidget(change_);
    row->addWidget(diagnose_);
    row->addWidget(close_);
    connect(session, &Session::statusChanged, this, &LinkStrip::refresh);
    connect(session, &Session::renewed, this, &LinkStrip::expired);
    refresh();
}

QString LinkStrip::sentence() const {
    return isHidden() ? QString() : text_->text();
}

void LinkStrip::say(const QString& sentence, bool offersDiagnosis, bool stays) {
    text_->setText(sentence);
    setAccessibleDescription(sentence);
    remedy_->hide();
    retry_->hide();
    renew_->hide();
    diagnose_->setVisible(offersDiagnosis);
    change_->setText(tr("C&hange\u2026"));
    change_->setVisible(offersDiagnosis && !wasConnected_);
    close_->setVisible(stays);
    show();
}

void LinkStrip::refresh() {
    if (!session_) return;
    const Status& status = session_->status();
    switch (status.state) {
    case SessionState::Connected:
        wasConnected_ = true;
        return expiry_.isEmpty() ? hide() : say(expiry_, false, true);
    case SessionState::AuthFailed: return showAuthFailure(status);
    case SessionState::Connecting: break;
    default: return;
    }
    wasConnected_ = wasConnected_ || status.session != 0; // The banner can be younger than the session.
    if (!expiry_.isEmpty() && status.failedAttempts == 0 && status.session == 0) return;
    if (const auto& known = session_->absence(); !known.sentence.isEmpty()) {
        if (known.remedy.isEmpty() && known.advice.isEmpty()) return hide(); // it passes by itself
        say(oneAfterTheOther({known.sentence, known.advice}), session_->options().tunnel.has_value(), false);
        remedy_->setText(known.remedy);
        return remedy_->setVisible(!known.remedy.isEmpty());
    }
    if (status.loginStalled)
        return say(tr("Waiting for the SASL login: %1").arg(fromCore(status.lastError)), true, false);
    if (!wasConnected_ && status.failedAttempts == 0 && status.lastError.empty()) return hide();
    const QString since = wasConnected_
                              ? tr("Disconnected for %1.").arg(spanText(status.disconnectedFor))
                              : tr("Unable to connect for %1.").arg(spanText(status.disconnectedFor));
    // The client's attempts share one tunnel, so their number would overstate the SSH logins.
    const QString next =
        session_->options().tunnel ? tr("Connecting through the SSH tunnel.") : untilTheNext(status);
    QString whole = since + QLatin1Char(' ') + next;
    const auto timeout = session_->options().sessionTimeout;
    if (wasConnected_)
        whole += QLatin1Char(' ') +
                 (status.disconnectedFor < timeout
                      ? tr("The session expires after %1 without a connection.").arg(spanText(timeout))
                      : tr("The session may have expired. The console will check after it reconnects."));
    if (!status.lastError.empty())
        whole.prepend((knownCause_.isEmpty() ? fromCore(status.lastError) : knownCause_) + u'\n');
    say(whole, true, false);
    renew_->setVisible(wasConnected_ && status.failedAttempts > 0);
}

void LinkStrip::setKnownCause(const QString& cause) {
    if (std::exchange(knownCause_, cause) != cause) refresh();
}

// The client does not reconnect after this failure, so only the user can start another attempt.
void LinkStrip::showAuthFailure(const Status& status) {
    expiry_.clear();
    wasConnected_ = false; // The next attempt starts a new session.
    const QString title = authProblemTitle(status.authProblem);
    say(title.isEmpty() ? session_->whyNot(Need::Write).value().text()
                        : title + QLatin1Char('\n') + fromCore(status.lastError),
        true, false);
    change_->setText(authProblemAction(status.authProblem));
    retry_->setVisible(isWorthRetrying(status.authProblem));
    remedy_->setText(tr("Enter pass&word\u2026"));
    remedy_->setVisible(status.authProblem == zk::client::AuthProblem::WrongPassword &&
                        Login::of(*session_) != nullptr);
}

void LinkStrip::expired() {
    const Status& status = session_->status();
    wasConnected_ = false;
    if (status.state != SessionState::Expired) return; // it was left on purpose
    const auto& lost = status.lostEphemerals;
    QString whole = tr("Session %1 has expired. A new session was opened, and the watches were restored.")
                        .arg(fromUtf8(zk::hex(status.session)));
    if (lost.empty()) {
        whole += QLatin1Char(' ') + tr("The expired session had no ephemeral znodes.");
    } else {
        QStringList named;
        for (std::size_t each = 0; each < std::min(lost.size(), kPathsNamed); ++each)
            named += fromUtf8(lost[each]);
        const int count = int(lost.size());
        const QString deleted = lost.size() > kPathsNamed
                                    ? tr("%Ln ephemeral znodes were deleted, including %1.", nullptr, count)
                                    : tr("%Ln ephemeral znodes were deleted: %1.", nullptr, count);
        whole += QLatin1Char(' ') + deleted.arg(listed(named));
    }
    // Only an unusual cause names a server.
    if (!status.lastError.values().empty()) whole += QLatin1Char('\n') + fromCore(status.lastError);
    expiry_ = whole;
    say(expiry_, false, true);
}

} // namespace viv
