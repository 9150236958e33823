#include "ui/classroom/views/presenter_bar.h"

#include "ui/classroom/views/ensemble_actions.h"
#include "ui/classroom/views/panel_buttons.h"
#include "ui/classroom/views/replay_menu.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/replay/models/replay_text.h"
#include "ui/slides/views/diagram_view.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QMenu>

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

PresenterBar::PresenterBar(EnsembleActions& actions, DiagramView& view, QWidget& page)
    : QWidget(&page), view_(view), status_(new ElidedLabel(this)), replays_(new ReplayMenu(this)),
      panels_(new PanelButtons(view, &page)), actionButtons_(new QWidget(this)) {
    auto* rows = new PresenterRows(this);
    rows->setContentsMargins(20, 2, 20, 12);
    rows->setSpacing(6);
    auto* row = new QHBoxLayout;
    rows->addLayout(row, 1);
    // The bar must not widen the slide.
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    previous_ = appendButton(*row, tr("Previous"), "presentedPrevious");
    next_ = appendButton(*row, tr("Next"), "presentedNext");
    makePrimary(*next_);
    connect(previous_, &QPushButton::clicked, this, [this] { Q_EMIT stepRequested(false); });
    connect(next_, &QPushButton::clicked, this, [this] { Q_EMIT stepRequested(true); });
    row->addWidget(replays_);

    status_->setObjectName(QStringLiteral("presentedStatus"));
    makeQuiet(*status_);
    row->addSpacing(8);
    row->addWidget(status_, 1);

    row = new QHBoxLayout;
    rows->addLayout(row);
    actions.addPresenterButtons(*makeInnerRow(actionButtons_, rows->spacing()));
    row->addWidget(actionButtons_);
    live_ = appendButton(*row, tr("Back to live"), "presentedLive");
    connect(live_, &QPushButton::clicked, this, [this] {
        if (ensemble_) ensemble_->playback().follow();
    });

    QPushButton* const more = appendButton(*row, tr("More"), "presented.more");
    more->setMenu(new QMenu(more));
    makeMenuButton(*more);
    connect(more->menu(), &QMenu::aboutToShow, this,
            [this, more, &actions] { fillMore(*more->menu(), actions); });

    for (QPushButton* button : findChildren<QPushButton*>())
        button->setFocusPolicy(Qt::TabFocus);
    view.installEventFilter(this);
    present(nullptr);
}

void PresenterBar::fillMore(QMenu& menu, EnsembleActions& actions) {
    actions.fill(menu);
    if (!ensemble_) return;

    QAction* const automatic = menu.addAction(tr("Play replays automatically"), this, [this](bool on) {
        if (!ensemble_) return;
        ensemble_->playback().setPace(on ? Playback::Pace::Reading : Playback::Pace::Manual);
        ensemble_->playback().play();
    });
    automatic->setCheckable(true);
    automatic->setChecked(ensemble_->playback().pace() == Playback::Pace::Reading);
}

bool PresenterBar::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::Resize && ensemble_) placePanelButtons();
    return false;
}

void PresenterBar::placePanelButtons() {
    panels_->adjustSize();
    panels_->move(view_.mapTo(parentWidget(), QPoint(view_.width() - panels_->width() - 20, 10)));
    panels_->raise();
}

void PresenterBar::present(ClassroomEnsemble* ensemble) {
    setVisible(ensemble != nullptr);
    panels_->setVisible(ensemble != nullptr);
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
    placePanelButtons();
}

void PresenterBar::refresh() {
    const Playback& playback = ensemble_->playback();
    if (playback.replayStep() != nullptr && playback.replay() != ensemble_->recording().replays().back())
        status_->setText(tr("%1 (more follow)").arg(ReplayText::titleOf(*playback.replay())));
    else if (playback.replayStep() != nullptr)
        status_->setText(ReplayText::titleOf(*playback.replay()));
    else
        status_->setText(playback.isPlaying() ? QString() : tr("Playback is paused"));

    const bool isPresent = playback.isFollowing(), isLiveReplay = ensemble_->isLive() && !isPresent;
    previous_->setVisible(!isPresent);
    next_->setVisible(!isPresent);
    replays_->setVisible(!isLiveReplay && !ensemble_->isPolled());
    actionButtons_->setVisible(!isLiveReplay);
    live_->setVisible(isLiveReplay);
}

} // namespace viv
