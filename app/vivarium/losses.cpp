#include "vivarium/losses.h"

#include "ui/bridge/text.h"
#include "ui/bridge/unlock_hold.h"
#include "ui/changes/models/drafts.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/session_models.h"
#include "ui/common/views/notice_bar.h"
#include "ui/labs/models/open_lab.h"

#include <QTimer>

#include <algorithm>
#include <set>

namespace viv {

static Losses lossesOfTab(Session& session, bool keepsEdits) {
    Losses losses;

    // A confirmed review holds its sessions even while it checks its source, or writes to only one of them.
    if (!SessionModels::of(session).activeRuns().isEmpty() || UnlockHold::existsFor(session))
        losses.push_back(
            {Loss::Kind::Operation,
             Loss::tr("An operation is still changing znodes on “%1”, and will be left half finished.")
                 .arg(session.name()),
             &session});

    if (const auto sent = Journal::of(session).unconfirmedWrites(); !sent.empty())
        losses.push_back({Loss::Kind::SentWrite,
                          Loss::tr("A change to %1 has already been sent, so the server may still apply it.")
                              .arg(session.describe(pathsText(sent))),
                          &session});

    const Drafts& drafts = Drafts::of(session);
    const PendingChanges& pending = PendingChanges::of(session);
    std::set<std::string> paths = drafts.paths();
    for (int row = 0; row < pending.rowCount(); ++row)
        paths.insert(pending.pathAt(row));
    if (const int count = drafts.count() + pending.rowCount(); count > 0)
        losses.push_back(
            {Loss::Kind::Edits,
             (keepsEdits
                  ? Loss::tr("%Ln unsaved changes will be kept until you open this connection again (%1).",
                             nullptr, count)
                  : Loss::tr("%Ln unsaved changes will be lost (%1).", nullptr, count))
                 .arg(session.describe(pathsText({paths.begin(), paths.end()}))),
             &session});

    if (const int copies = Journal::of(session).onlyCopies(); copies > 0)
        losses.push_back(
            {Loss::Kind::History,
             Loss::tr("The undo history of “%1” is not saved on disk, so you will no longer be able to "
                      "restore the data that %Ln changes deleted or overwrote.",
                      nullptr, copies)
                 .arg(session.name()),
             &session});
    return losses;
}

Losses lossesOf(Session& session, Drafts::Closing closing) {
    return lossesOfTab(session, Drafts::of(session).shouldOutlive(closing));
}

Losses unfinishedWorkOf(const OpenLab& lab) {
    Losses losses = lab.session() != nullptr ? lossesOfTab(*lab.session(), false) : Losses();
    std::erase_if(losses, [](const Loss& loss) { return loss.kind == Loss::Kind::History; });
    return losses;
}

Losses lossesOf(const OpenLab& lab, Drafts::Closing closing) {
    if (lab.isSaved()) return lab.session() != nullptr ? lossesOf(*lab.session(), closing) : Losses();

    Losses losses = unfinishedWorkOf(lab);
    if (lab.isHostedHere())
        losses.push_back({Loss::Kind::LabData,
                          Loss::tr("The lab “%1” is not saved, so its data will be lost.").arg(lab.name())});
    return losses;
}

const Loss* findLoss(const Losses& losses, Loss::Kind kind) {
    const auto found = std::ranges::find(losses, kind, &Loss::kind);
    return found == losses.end() ? nullptr : &*found;
}

QString lossesText(const Losses& losses) {
    QStringList sentences;
    for (const Loss& loss : losses)
        sentences += loss.sentence;
    return oneAfterTheOther(sentences);
}

void confirmLosses(NoticeBar& notices, const LossQuestion& question) {
    constexpr std::chrono::milliseconds kPollInterval{250};
    const Losses shown = question.list();
    if (shown.empty()) return question.proceed();

    const auto confirmed = [&notices, question, shown] {
        const auto wasShown = [&](const Loss& loss) { return std::ranges::count(shown, loss) > 0; };
        if (std::ranges::all_of(question.list(), wasShown)) return question.proceed();
        confirmLosses(notices, question);
    };
    Notice* const notice = notices.offer(oneAfterTheOther({question.question, lossesText(shown)}),
                                         question.button, confirmed, question.about);
    notices.takeFocus();

    auto* poll = new QTimer(notice);
    notice->until(poll, &QTimer::timeout, [list = question.list] { return list().empty(); });
    poll->start(kPollInterval);
}

} // namespace viv
