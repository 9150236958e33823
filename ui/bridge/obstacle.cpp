// The part of Session that decides whether a command may run.
#include "ui/bridge/obstacle.h"

#include "ui/bridge/session.h"
#include "ui/bridge/text.h"

#include <utility>

namespace viv {

Obstacle Obstacle::locked() {
    return {Kind::Locked, Session::tr("This connection is read-only."),
            Session::tr("To unlock it, click “read-only”.")};
}

QString Obstacle::text() const {
    return oneAfterTheOther({reason, advice});
}

std::optional<Obstacle> Session::whyNot(Need need) const {
    using enum Obstacle::Kind;
    if (need == Need::Nothing) return {};

    if (status_.state == zk::client::SessionState::AuthFailed) {
        QString causeAndRemedy = fromCore(status_.lastError);
        if (causeAndRemedy.endsWith(u'.') || causeAndRemedy.endsWith(u'。')) causeAndRemedy.chop(1);
        return Obstacle{Unavailable, tr("Authentication failed: %1.").arg(causeAndRemedy), {}};
    }
    if (!connected() && !absence_.sentence.isEmpty())
        return Obstacle{Unavailable, absence_.sentence, absence_.advice, absence_.remedy};
    if (!connected())
        return Obstacle{Unavailable, tr("There is no connection to the servers."),
                        tr("Wait until the console has reconnected.")};

    if (need != Need::Write) return {};
    if (status_.readOnlyServer)
        return Obstacle{Unavailable, tr("The server has no quorum, so it accepts no writes."),
                        tr("Wait until the quorum is restored.")};
    if (readOnly()) return Obstacle::locked();
    return {};
}

bool Session::admits(Need need, const QString& refusal) {
    const std::optional<Obstacle> obstacle = whyNot(need);
    if (obstacle) Q_EMIT commandRefused(oneAfterTheOther({refusal, obstacle->text()}));
    return !obstacle;
}

void Session::reportAvailability() {
    const std::optional<Obstacle> now = whyNot(Need::Write);
    if (std::exchange(reportedObstacle_, now) != now) Q_EMIT availabilityChanged();
}

} // namespace viv
