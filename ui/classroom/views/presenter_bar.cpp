#include "ui/classroom/views/presenter_bar.h"

#include "ui/classroom/views/ensemble_actions.h"
#include "ui/classroom/views/replay_menu.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/replay/models/replay_text.h"

#include <QComboBox>
#include <QEvent>
#include <QHBoxLayout>

namespace viv {

namespace {

// Puts its two groups of buttons side by side, or in two rows if the screen is too narrow for that.
class PresenterRows : public QBoxLayout {
  public:
    explicit PresenterRows(QWidget* bar) : QBoxLayout(LeftToRight, bar) { bar->installEventFilter(this); }

    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        constexpr int kWidthForOneRow = 1020;
        if (event->type() == QEvent::Resize)
            setDirection(parentWidget()->width() < zoomed(kWidthForOneRow) ? TopToBottom : LeftToRight);
        return false;
    }
};

} // namespace

PresenterBar::PresenterBar(EnsembleActions& actions, QWidget* parent)
    : QWidget(parent), pace_(new QComboBox(this)), status_(new ElidedLabel(this)),
      replays_(new ReplayMenu(this)) {
    auto* rows = new PresenterRows(this);
    rows->setContentsMargins(20, 2, 20, 12);
    rows->setSpacing(6);
    auto* row = new QHBoxLayout;
    rows->addLayout(row, 1);
    // The bar must not widen the slide.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    connect(appendButton(*row, tr("Previous"), "presentedPrevious"), &QPushButton::clicked, this,
            [this] { Q_EMIT stepRequested(false); });
    QPushButton* const next = appendButton(*row, tr("Next"), "presentedNext");
    makePrimary(*next);
    connect(next, &QPushButton::clicked, this, [this] { Q_EMIT stepRequested(true); });

    pace_->setAccessibleName(tr("Pace of the replays"));
    pace_->addItem(tr("Wait for me"), int(Playback::Pace::Manual));
    pace_->addItem(tr("Automatic"), int(Playback::Pace::Reading));
    row->addWidget(pace_);
    connect(pace_, &QComboBox::activated, this, [this] {
        if (!ensemble_) return;
        ensemble_->playback().setPace(Playback::Pace(pace_->currentData().toInt()));
        ensemble_->playback().play();
    });

    status_->setObjectName(QStringLiteral("presentedStatus"));
    makeQuiet(*status_);
    row->addSpacing(8);
    row->addWidget(status_, 1);

    row = new QHBoxLayout;
    rows->addLayout(row);
    actions.addPresenterButtons(*row);
    row->addWidget(replays_);
    live_ = appendButton(*row, tr("Back to live"), "presentedLive");
    connect(live_, &QPushButton::clicked, this, [this] {
        if (ensemble_) ensemble_->playback().follow();
    });

    for (QWidget* control : findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (control != status_) control->setFocusPolicy(Qt::TabFocus);
    hide();
}

void PresenterBar::present(ClassroomEnsemble* ensemble) {
    setVisible(ensemble != nullptr);
    if (ensemble == ensemble_) return;
    if (ensemble_) {
        ensemble_->playback().disconnect(this);
        ensemble_->playback().setPace(previousPace_);
        if (ensemble_->playback().replayStep() != nullptr) ensemble_->playback().pause();
    }

    ensemble_ = ensemble;
    replays_->setEnsemble(ensemble);
    if (ensemble == nullptr) return;
    previousPace_ = ensemble->playback().pace();
    connect(&ensemble->playback(), &Playback::changed, this, &PresenterBar::refresh);
    ensemble->playback().setPace(Playback::Pace::Manual);
}

void PresenterBar::refresh() {
    const Playback& playback = ensemble_->playback();
    if (playback.replayStep() != nullptr && playback.replay() != ensemble_->recording().replays().back())
        status_->setText(tr("%1 (more follow)").arg(ReplayText::titleOf(*playback.replay())));
    else if (playback.replayStep() != nullptr)
        status_->setText(ReplayText::titleOf(*playback.replay()));
    else
        status_->setText(playback.isPlaying() ? QString() : tr("Playback is paused"));

    const int index = pace_->findData(int(ensemble_->playback().pace()));
    if (index != pace_->currentIndex()) pace_->setCurrentIndex(index);
    live_->setVisible(ensemble_->isLive());
    live_->setEnabled(!ensemble_->playback().isFollowing());
}

} // namespace viv
