#include "ui/classroom/views/theatre.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/classroom/views/comparison.h"
#include "ui/classroom/views/happened_view.h"
#include "ui/classroom/views/lesson_menu.h"
#include "ui/classroom/views/lesson_panel.h"
#include "ui/classroom/views/presenter.h"
#include "ui/classroom/views/record_menu.h"
#include "ui/classroom/views/stage_acts.h"
#include "ui/classroom/views/stage_view.h"
#include "ui/classroom/views/time_bar.h"
#include "ui/classroom/views/vote_panel.h"
#include "ui/classroom/views/znode_panel.h"

#include <QComboBox>
#include <QLabel>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QStackedWidget>

#include <algorithm>
#include <utility>

namespace viv {

using zk::ensemble::Verb;

Theatre::~Theatre() = default;

// --- Who is on the stage ---

void Theatre::list(const Guest& guest) {
    guests_.push_back(guest);
    switch (guest.kind) {
    case Guest::Kind::Simulated: return which_->addItem(tr("A simulated ensemble"));
    case Guest::Kind::Lab: return which_->addItem(tr("Lab: %1").arg(guest.name));
    case Guest::Kind::Remote: return which_->addItem(tr("Connection: %1").arg(guest.name));
    case Guest::Kind::Recording: return which_->addItem(tr("Recording: %1").arg(guest.name));
    }
}

void Theatre::setLabs(const std::vector<OpenLab*>& labs, const std::vector<Remote>& remotes) {
    const std::vector<Guest> before = std::exchange(guests_, {});
    const Guest shown = before.empty() ? Guest() : before[std::size_t(which_->currentIndex())];
    which_->clear();
    list({});
    for (OpenLab* lab : labs)
        list({Guest::Kind::Lab, lab->name(), lab});
    for (const Remote& each : remotes)
        list({Guest::Kind::Remote, each.name, {}, each.session});
    if (!before.empty() && before.back().kind == Guest::Kind::Recording) list(before.back());
    const auto still = std::ranges::find_if(guests_, [&](const Guest& each) { return each.is(shown); });
    const int row = still == guests_.end() ? 0 : int(still - guests_.begin());
    which_->setCurrentIndex(row);
    if (row == 0 && shown.kind != Guest::Kind::Simulated)
        clear(tr("It has been closed. Choose what comes on the stage now."));
    // Opened again, a lab is another ensemble.
    if (row > 0 && shown.lab && staged_ && !staged_->isOf(shown.lab->ensemble())) choose(row);
    if (!simulates_ && !staged_ && isVisible()) chooseLab();
}

// Both have been told of the same labs.
void Theatre::takeOver(Theatre& former) {
    if (former.guests_.back().kind == Guest::Kind::Recording) list(former.guests_.back());
    setAside_ = std::move(former.setAside_);
    if (setAside_) records_->show(setAside_.get()), records_->show(nullptr); // it knows of its notes
    lessons_->takeOver(*former.lessons_);
    if (!former.staged_) return;
    for (const auto& [box, before] :
         {std::pair(voters_, former.voters_), std::pair(observers_, former.observers_)}) {
        const QSignalBlocker quiet(box); // another number makes another simulation
        box->setValue(before->value());
    }
    select(former.which_->currentIndex());
    put(std::move(former.staged_), std::move(former.own_));
    if (former.lesson_) follow(std::move(former.lesson_), former.lessonPlace_);
}

void Theatre::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    if (presenter_->isOn()) return; // it has not been away
    if (!staged_ && asked_ == 0) return choose(which_->currentIndex());
    if (staged_) staged_->setWatched(true);
    present(staged_.get());
    if (staged_ && staged_->isLive()) staged_->playback().setFollows(true);
}

void Theatre::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (!presenter_->isOn()) rest();
}

// What nobody sees is neither played nor painted, and recorded only as far as it is told anyway.
void Theatre::rest() {
    if (!staged_) return;
    staged_->setWatched(false);
    staged_->playback().setFollows(false);
    staged_->playback().pause();
    present(nullptr);
}

void Theatre::select(int row) {
    which_->setCurrentIndex(row);
    offerServers();
}

// A lesson and a lab say themselves how many servers they have.
void Theatre::offerServers() {
    const bool free = lesson_ == nullptr && which_->currentIndex() == 0;
    voters_->setVisible(free);
    observers_->setVisible(free);
}

void Theatre::choose(int row) {
    select(row);
    const Guest guest = guests_[std::size_t(row)]; // a copy, for they may be listed anew
    switch (guest.kind) {
    case Guest::Kind::Simulated: return simulate();
    case Guest::Kind::Lab:
        if (guest.lab) watch(*guest.lab);
        return;
    case Guest::Kind::Remote:
        if (guest.session) watch(guest.session->options());
        return;
    case Guest::Kind::Recording: // unless it is there
        ++asked_;
        if (setAside_) put(std::move(setAside_));
        return;
    }
}

void Theatre::simulate() {
    zk::ensemble::SimulationOptions options;
    options.servers = voters_->value();
    options.observers = observers_->value();
    open(options, StagedEnsemble::Time::OfThePicture, [this](const auto&) {
        staged_->actOnAll(Verb::Start);
        if (isVisible()) staged_->playback().play();
    });
}

void Theatre::open(const zk::ensemble::SimulationOptions& options, StagedEnsemble::Time time,
                   const Begin& begin) {
    stage_.openSimulation(options, guarded(this, [this, time, begin, asked = ++asked_](
                                                     const zk::Result<zk::ensemble::Stage::Opened>& opened) {
                              if (asked != asked_) return;
                              if (!opened) return refuse(fromCore(opened.error().sentence()));
                              auto ensemble = std::make_unique<LiveEnsemble>(opened->ensemble, false);
                              auto staged = std::make_unique<StagedEnsemble>(*ensemble, opened->dialer, time);
                              put(std::move(staged), std::move(ensemble));
                              begin(*opened);
                          }));
}

void Theatre::teach(const zk::lesson::Lesson& lesson, const QString& place, std::size_t from) {
    which_->setCurrentIndex(0);
    open(lesson.simulation(), StagedEnsemble::Time::Led, [this, lesson, place, from](const auto& on) {
        follow(std::make_unique<LessonPlay>(lesson, *staged_, on, from), place);
    });
}

void Theatre::follow(std::unique_ptr<LessonPlay> lesson, const QString& place) {
    lessonPlace_ = place;
    panel_->follow(lesson.get(), place);
    znodes_->follow(lesson.get());
    lesson_ = std::move(lesson);
    offerServers();
    const auto hush = [this] { votes_->setPredicts(!lesson_ || !lesson_->keepsQuiet()); };
    if (lesson_) connect(lesson_.get(), &LessonPlay::changed, votes_, hush);
    hush();
}

// In front of an audience it is a clicker that asks: it leads through a lesson, if there is one.
void Theatre::step(bool forwards) {
    if (!presenter_->isOn() || !lesson_ || lesson_->isLeft()) return time_->step(forwards);
    forwards ? lesson_->goOn() : lesson_->goBack();
}

// Then a lab has to do.
void Theatre::refuse(const QString& why) {
    simulates_ = false;
    clear(why);
    chooseLab();
}

void Theatre::chooseLab() {
    const auto lab = std::ranges::find(guests_, Guest::Kind::Lab, &Guest::kind);
    if (lab != guests_.end()) choose(int(lab - guests_.begin()));
}

void Theatre::watch(OpenLab& lab) {
    ++asked_;
    if (lab.ensemble() == nullptr) return clear(tr("The lab is not open yet."));
    auto staged = std::make_unique<StagedEnsemble>(*lab.ensemble(), nullptr);
    staged->setClient(lab.session());
    put(std::move(staged));
    if (!isVisible()) rest();
}

void Theatre::watch(const zk::client::Options& remote) {
    ++asked_;
    auto ensemble = std::make_unique<LiveEnsemble>(examiner_->watch(remote), true);
    auto staged = std::make_unique<StagedEnsemble>(*ensemble, nullptr);
    put(std::move(staged), std::move(ensemble));
    if (!isVisible()) rest();
}

// --- Recordings ---

void Theatre::replay(const zk::recording::Recorded& recorded, const QString& name) {
    ++asked_;
    if (guests_.back().kind == Guest::Kind::Recording) {
        guests_.pop_back();
        which_->removeItem(which_->count() - 1);
    }
    list({Guest::Kind::Recording, name});
    select(which_->count() - 1);
    put(std::make_unique<StagedEnsemble>(recorded));
    setAside_.reset(); // another one is there
}

// Both are put on the stage's time anew, from their first LOOKING.
void Theatre::compare(const zk::recording::Recorded& other, const QString& name) {
    if (!staged_) return;
    zk::recording::Recorded one = staged_->kept(), second = other;
    const Instant moment = zk::recording::firstLooking(one);
    zk::recording::align(one, second);
    replay(one, staged_->recording().isOver() ? guests_.back().name : tr("what was on the stage"));
    comparison_->begin(*staged_, second, name);
    staged_->playback().seek(moment);
}

void Theatre::present(StagedEnsemble* staged) {
    view_->show(staged);
    votes_->show(staged);
    happened_->show(staged);
    acts_->show(staged);
    records_->show(staged);
    time_->show(staged);
}

// To destroy an ensemble takes a while: it does that elsewhere.
void Theatre::put(std::unique_ptr<StagedEnsemble> next, std::unique_ptr<LiveEnsemble> own) {
    comparison_->end();
    follow(nullptr, {});
    if (isVisible()) present(next.get());
    if (staged_ && staged_->recording().isOver()) {
        staged_->playback().pause();
        setAside_ = std::move(staged_);
    }
    staged_ = std::move(next);
    if (LiveEnsemble* const gone = own_.release())
        gone->shutDown([gone](const QString&) { gone->deleteLater(); });
    own_ = std::move(own);
    place_->setCurrentIndex(staged_ ? 1 : 0);
    if (staged_) connect(staged_.get(), &StagedEnsemble::said, this, &Theatre::said);
}

void Theatre::clear(const QString& why) {
    put(nullptr);
    empty_->setText(why);
}

} // namespace viv
