#include "ui/classroom/models/classroom_model.h"

#include "ui/bridge/guarded.h"
#include "ui/bridge/text.h"
#include "ui/lessons/models/built_in_lessons.h"

#include <algorithm>
#include <utility>

namespace viv {

ClassroomModel::ClassroomModel(zk::ensemble::Stage& stage, zk::health::MonitorService* monitors)
    : stage_(stage), monitors_(monitors) {}

ClassroomModel::~ClassroomModel() = default;

void ClassroomModel::setLabs(const std::vector<OpenLab*>& labs, const std::vector<Remote>& remotes,
                             OpenLab* front) {
    frontIsNew_ = frontIsNew_ || front_ != front;
    front_ = front;

    const std::vector<Source> before = std::exchange(sources_, {Source{}});
    const Source& shown = before[std::size_t(current_)];
    for (OpenLab* lab : labs)
        sources_.push_back({Source::Kind::Lab, lab->name(), lab, {}, record(*lab, before)});
    for (const Remote& each : remotes) {
        const auto known = std::ranges::find_if(
            before, [&](const Source& source) { return source.session == each.session; });
        sources_.push_back({Source::Kind::Remote,
                            each.name,
                            {},
                            each.session,
                            known != before.end() ? known->ensemble : nullptr});
    }
    if (before.back().kind == Source::Kind::Recording) sources_.push_back(before.back());

    const auto found = std::ranges::find_if(sources_, [&](const Source& each) {
        return each.kind == shown.kind && each.lab == shown.lab && each.session == shown.session;
    });
    current_ = found == sources_.end() ? 0 : int(found - sources_.begin());
    Q_EMIT sourcesChanged();

    if (found == sources_.end()) {
        prefersLab_ = true;
        clear(Problem::Closed);
    }

    // A lab that was reopened has a new ensemble.
    if (const Source& source = sources_[std::size_t(current_)]; source.lab && source.ensemble != ensemble_)
        choose(current_);
    if (refusal_ && !ensemble_ && viewers_ > 0) chooseFirstLab();
}

// Returns the lab's recording from `before`, or starts one.
std::shared_ptr<ClassroomEnsemble> ClassroomModel::record(OpenLab& lab, const std::vector<Source>& before) {
    if (lab.ensemble() == nullptr) return nullptr;
    const auto known = std::ranges::find_if(
        before, [&](const Source& each) { return each.ensemble && each.ensemble->isOf(lab.ensemble()); });
    std::shared_ptr<ClassroomEnsemble> ensemble = known != before.end() ? known->ensemble : nullptr;
    if (!ensemble) {
        ensemble = std::make_shared<ClassroomEnsemble>(*lab.ensemble(), lab.sharedDialer());
        ensemble->setOnScreen(false);
        ensemble->playback().pause();
        connect(&lab, &OpenLab::sampled, ensemble.get(), &ClassroomEnsemble::sample);
    }
    ensemble->setClient(lab.session());
    return ensemble;
}

void ClassroomModel::select(int index) {
    current_ = index;
    prefersLab_ = sources_[std::size_t(index)].kind == Source::Kind::Lab;
    ++requests_;
    Q_EMIT currentChanged();
}

void ClassroomModel::choose(int index) {
    select(index);
    const Source source = sources_[std::size_t(index)]; // A copy, because a signal may change the list.
    switch (source.kind) {
    case Source::Kind::Simulated: return simulate();
    case Source::Kind::Lab:
        if (!source.ensemble) return clear(Problem::LabNotOpen);
        setEnsemble(source.ensemble);
        return updateOnScreen();
    case Source::Kind::Remote:
        if (source.session) watch(sources_[std::size_t(index)]);
        return;
    case Source::Kind::Recording:
        if (hiddenRecording_) setEnsemble(std::move(hiddenRecording_));
        return;
    }
}

void ClassroomModel::choose(const OpenLab& lab) {
    const auto found = std::ranges::find_if(sources_, [&](const Source& each) { return each.lab == &lab; });
    if (found != sources_.end()) choose(int(found - sources_.begin()));
}

void ClassroomModel::setSize(int voters, int observers) {
    voters_ = voters;
    observers_ = observers;
    choose(0);
}

void ClassroomModel::simulate() {
    zk::ensemble::SimulationOptions options;
    options.servers = voters_;
    options.observers = observers_;
    open(options, ClassroomEnsemble::TimeSource::Playback, [this](const Opened&) {
        ensemble_->playback().setPace(Playback::Pace::Reading);
        ensemble_->actOnAll(zk::ensemble::Verb::Start);
        if (viewers_ > 0) ensemble_->playback().play();
    });
}

void ClassroomModel::teach(const zk::lesson::Lesson& lesson, const QString& place, std::size_t from) {
    select(0);
    open(lesson.simulation(), ClassroomEnsemble::TimeSource::External,
         [this, lesson, place, from](const Opened& opened) {
             setLesson(std::make_unique<LessonPlayback>(lesson, *ensemble_, opened, from), place);
         });
}

void ClassroomModel::attempt(zk::lesson::Lesson attempt, Servers servers) {
    const QString place = lessonLabel_;
    if (servers == Servers::Simulated) return teach(attempt, place);

    // Real servers report their zxids, but neither their znodes nor their values.
    using zk::lesson::View;
    const bool fitsOverview = attempt.seats.all().size() <= zk::lesson::kMaxOverviewServers;
    for (std::vector<zk::lesson::Step>* const steps : {&attempt.steps, &attempt.exercise.value().start})
        for (zk::lesson::Step& step : *steps) {
            if (step.view == View::Clients) step.view = fitsOverview ? View::Overview : View::Votes;
            if (step.drawing.parts.erase(zk::lesson::Part::Values) > 0)
                step.drawing.parts.insert(zk::lesson::Part::Zxids);
        }

    zk::ensemble::LabOptions options;
    options.data = zk::ensemble::LabOptions::Data::Memory;
    options.servers = attempt.seats.servers;
    options.observers = attempt.seats.observers;
    options.clientPort = 0;

    select(0);
    const auto done = [this, attempt, place, request = requests_](const zk::Result<Opened>& opened) {
        if (request != requests_) return;
        if (!opened) return Q_EMIT actionRefused(fromCore(opened.error().sentence()));

        showOwned(*opened, ClassroomEnsemble::TimeSource::External);
        setLesson(std::make_unique<LessonPlayback>(attempt, *ensemble_, *opened), place);
    };
    stage_.openLab(options, guarded(this, done));
}

void ClassroomModel::teachFirst(const QStringList& finished) {
    const std::size_t index = firstUnfinishedLesson(finished);
    teach(builtInLessons()[index], builtInLessonLabel(index));
}

void ClassroomModel::open(const zk::ensemble::SimulationOptions& options, ClassroomEnsemble::TimeSource time,
                          const std::function<void(const Opened& opened)>& begin) {
    const auto done = [this, time, begin, request = requests_](const zk::Result<Opened>& opened) {
        if (request != requests_) return;
        if (!opened) {
            refusal_ = opened.error().sentence();
            clear(Problem::Refused);
            return chooseFirstLab();
        }

        showOwned(*opened, time);
        begin(*opened);
    };

    stage_.openSimulation(options, guarded(this, done));
}

void ClassroomModel::showOwned(const Opened& opened, ClassroomEnsemble::TimeSource time) {
    auto live = std::make_unique<LiveEnsemble>(opened.ensemble, false);
    auto ensemble = std::make_unique<ClassroomEnsemble>(*live, opened.dialer, time);
    ensemble->enableForks(opened.ensemble);
    setEnsemble(std::move(ensemble), std::move(live));
}

void ClassroomModel::chooseFirstLab() {
    const auto lab = std::ranges::find(sources_, Source::Kind::Lab, &Source::kind);
    if (lab != sources_.end()) choose(int(lab - sources_.begin()));
}

void ClassroomModel::watch(Source& source) {
    if (!source.ensemble)
        source.ensemble = std::make_shared<ClassroomEnsemble>(*monitors_, source.session->options());
    setEnsemble(source.ensemble);
    updateOnScreen();
}

void ClassroomModel::replay(const zk::recording::Recorded& recorded, const QString& name) {
    const Source source{Source::Kind::Recording, name};
    if (sources_.back().kind == Source::Kind::Recording) sources_.pop_back();
    sources_.push_back(source);
    Q_EMIT sourcesChanged();
    select(int(sources_.size()) - 1);

    auto opened = std::make_unique<ClassroomEnsemble>(recorded);
    opened->playback().setPace(Playback::Pace::Reading);
    if (recorded.notes.empty() && !opened->replays().empty())
        opened->playback().step(Playback::Step::Caption, true);
    setEnsemble(std::move(opened));
    hiddenRecording_.reset();
}

void ClassroomModel::addViewer() {
    if (++viewers_ > 1) return;

    const bool holdsWork =
        lab() == nullptr && ensemble_ && (ensemble_->hasNewNotes() || ensemble_->endings().all().size() > 1);
    if (prefersLab_ && !holdsWork) {
        if (front_ && (frontIsNew_ || lab() == nullptr))
            choose(*front_);
        else if (lab() == nullptr)
            chooseFirstLab();
    }

    const auto remote = std::ranges::find(sources_, Source::Kind::Remote, &Source::kind);
    const bool opensRemote = prefersLab_ && !holdsWork && current_ == 0 && remote != sources_.end();
    if (opensRemote || requests_ == 0) {
        choose(opensRemote ? int(remote - sources_.begin()) : 0);
        prefersLab_ = true; // The user did not choose this ensemble.
    }
    updateOnScreen();
}

void ClassroomModel::removeViewer() {
    frontIsNew_ = false;
    if (--viewers_ == 0) updateOnScreen();
}

void ClassroomModel::updateOnScreen() {
    if (!ensemble_) return;
    ensemble_->setOnScreen(viewers_ > 0);
    if (viewers_ == 0)
        ensemble_->playback().pause();
    else if (ensemble_->isLive() && !lesson_)
        ensemble_->playback().follow();
}

void ClassroomModel::setLesson(std::unique_ptr<LessonPlayback> lesson, const QString& place) {
    const std::unique_ptr<LessonPlayback> previous = std::exchange(lesson_, std::move(lesson));
    lessonLabel_ = place;
    Q_EMIT lessonChanged();
}

void ClassroomModel::setEnsemble(std::shared_ptr<ClassroomEnsemble> ensemble,
                                 std::unique_ptr<LiveEnsemble> owned) {
    if (ensemble && ensemble == ensemble_) return;

    setLesson(nullptr, {});
    std::shared_ptr<ClassroomEnsemble> previous = std::exchange(ensemble_, std::move(ensemble));
    if (ensemble_) {
        problem_ = Problem::None;
        // A lab also reports the failures of actions that were started elsewhere.
        connect(ensemble_.get(), &ClassroomEnsemble::actionFailed, this, [this](const QString& message) {
            if (viewers_ > 0 || lab() == nullptr) Q_EMIT actionRefused(message);
        });
    }
    Q_EMIT ensembleChanged();

    if (previous) {
        previous->disconnect(this);
        previous->setOnScreen(false);
        previous->playback().pause();
        if (previous->recording().isOver()) hiddenRecording_ = previous;
    }
    previous = nullptr;

    // Stopping an ensemble takes a while, so it happens in the background.
    if (LiveEnsemble* const gone = std::exchange(owned_, std::move(owned)).release()) {
        gone->setParent(this); // The model may be destroyed first.
        gone->shutDown([gone](const QString&) { gone->deleteLater(); });
    }
}

void ClassroomModel::clear(Problem problem) {
    problem_ = problem;
    setEnsemble(nullptr);
}

} // namespace viv
