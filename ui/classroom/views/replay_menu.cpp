#include "ui/classroom/views/replay_menu.h"

#include "ui/common/views/buttons.h"
#include "ui/replay/models/replay_text.h"

#include <QMenu>

#include <algorithm>

namespace viv {

ReplayMenu::ReplayMenu(QWidget* parent) : QPushButton(tr("Replays"), parent) {
    setObjectName(QStringLiteral("replays"));
    setFocusPolicy(Qt::TabFocus);
    setMenu(new QMenu(this));
    makeMenuButton(*this);
    connect(menu(), &QMenu::aboutToShow, this, &ReplayMenu::fill);
}

// The newest replay is first.
void ReplayMenu::fill() {
    constexpr qsizetype kReplaysPerMenu = 15;
    menu()->clear();
    qDeleteAll(menu()->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    if (!ensemble_) return;

    const std::vector<const Replay*> replays = ensemble_->replays();
    if (replays.empty()) {
        const bool isPolled = ProtocolText::isPolled(ensemble_->scene());
        menu()
            ->addAction(isPolled ? tr("Polled servers report no votes to replay")
                                 : tr("No election or write yet"))
            ->setEnabled(false);
    }

    QMenu* list = menu();
    for (std::size_t number = replays.size(); number > 0; --number) {
        if (list->actions().size() == kReplaysPerMenu) list = list->addMenu(tr("Earlier replays"));
        const Replay* const replay = replays[number - 1];
        QAction* const item =
            list->addAction(QStringLiteral("%1. %2").arg(number).arg(ReplayText::titleOf(*replay)), this,
                            [this, began = replay->began] { play(began); });
        item->setCheckable(true);
        item->setChecked(replay == ensemble_->playback().replay());
    }

    using enum Recording::Handshake;
    menu()->addSeparator();
    QAction* const details = menu()->addAction(tr("Show every step"), this, [this](bool detailed) {
        if (ensemble_) ensemble_->setHandshake(detailed ? Detailed : Brief);
    });
    details->setCheckable(true);
    details->setChecked(ensemble_->recording().handshake() == Detailed);
}

// The recording may have changed since the menu was filled.
void ReplayMenu::play(Instant began) {
    if (!ensemble_) return;
    const std::vector<const Replay*> replays = ensemble_->replays();
    const auto nearest = std::ranges::min_element(
        replays, {}, [began](const Replay* each) { return std::chrono::abs(each->began - began); });
    if (nearest != replays.end()) ensemble_->playback().playFrom((*nearest)->steps.front());
}

} // namespace viv
