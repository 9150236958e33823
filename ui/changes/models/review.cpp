#include "ui/changes/models/review.h"

#include "plan/comparison.h"
#include "plan/move.h"
#include "plan/replica_loss.h"
#include "ui/bridge/progress.h"
#include "ui/bridge/shell_script.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/review_text.h"
#include "ui/changes/models/value_check.h"

#include <QDateTime>

namespace viv {
namespace {

// What a producer has found so far. The table shows the first rows until the plan is complete.
struct PlanningProgress {
    static constexpr std::size_t kMaxRows = 200;

    std::size_t inspected = 0;
    std::vector<Annotation> rows;

    void add(const std::string& path, plan::Action action) {
        ++inspected;
        if (action != plan::Action::None && rows.size() < kMaxRows)
            rows.push_back({path, actionText(action)});
    }
};

Operation defaultOperationOf(const ReviewRequest& request) {
    const std::string source = request.source.toStdString();
    switch (request.kind) {
    case Review::Kind::Delete: return {{Journal::Kind::Delete}, request.roots};
    case Review::Kind::SetAcl: return {{Journal::Kind::SetAcl}, request.roots};
    case Review::Kind::Copy: return {{Journal::Kind::Copy, source}, request.roots};
    case Review::Kind::Restore: return {{Journal::Kind::Restore, source}, request.roots};
    case Review::Kind::Replace: return {{Journal::Kind::Replace, source}, request.roots};
    default: return {{Journal::Kind::Import, source}, request.roots};
    }
}

} // namespace

Review::Review(Session& session, ReviewRequest request)
    : session_(&session), request_(std::move(request)), model_(new ReviewModel(this)) {
    connect(model_, &ReviewModel::totalsChanged, this, [this] {
        // A replacement is derived from the old value, so it would revert the other client's change.
        const auto isOutdated = [](const plan::Row& row) {
            return row.selected && row.caution == plan::Caution::Changed;
        };
        if (request_.kind == Kind::Replace && std::ranges::any_of(plan().rows, isOutdated))
            model_->selectIf(isOutdated, false);
        if (stage_ == Stage::Ready && plan().summary.applied() > 0) hasClearedSelection_ = false;
        if (stage_ == Stage::Ready && session_) undoLifetime_.examine(*session_, plan());
        Q_EMIT changed();
    });

    connect(&undoLifetime_, &UndoLifetime::changed, this, &Review::changed);
    connect(&session, &Session::lockChanged, this, &Review::changed);
    connect(&session, &Session::availabilityChanged, this, &Review::changed);
    connect(&session, &Session::renewed, this, [this] {
        if (stage_ == Stage::Reading || stage_ == Stage::Checking) start();
    });
    connect(&session, &QObject::destroyed, this, [this] {
        discardPlan();
        setStage(Stage::Ended, tr("The connection has been closed."));
    });
}

Review::~Review() {
    *stopped_ = true;
    endPermits();
}

void Review::start() {
    if (!session_ || run_) return;
    discardPlan();
    produce();
}

void Review::startAfterTyping() {
    constexpr int kPauseMs = 250;
    if (!session_ || run_) return;

    discardPlan();
    QTimer::singleShot(kPauseMs, attempt(), [this] { produce(); });
}

bool Review::wouldLoseSelection() const {
    const bool isUnapplied = stage_ == Stage::Ready || stage_ == Stage::Checking;
    return hasClearedSelection_ || (isUnapplied && plan().summary.applied() > 0);
}

void Review::discardPlan() {
    // A new replacement is based on the changed values, so their rows can be selected again.
    if (stage_ == Stage::Ready || stage_ == Stage::Checking) {
        decisions_.rememberSelection(plan(), model_->dropped());
        if (request_.kind != Kind::Replace) decisions_.rememberStates(plan());
    }
    if (const auto run = std::exchange(lastRun_, nullptr)) decisions_.rememberStates(*run);

    // Selecting a row of a comparison approves one action and one value. The next plan may have others.
    if (request_.isComparison) {
        hasClearedSelection_ = wouldLoseSelection();
        decisions_ = {};
        performed_ = 0;
    }

    *std::exchange(stopped_, std::make_shared<std::atomic<bool>>(false)) = true;
    attempt_ = std::make_unique<QObject>();
    undoLifetime_.clear();
    setStage(Stage::Reading, tr("Reading…"));
    model_->setAnnotations({});
}

Stopped Review::stopped() const {
    return [flag = stopped_] { return flag->load(); };
}

void Review::setStage(Stage stage, const QString& status) {
    stage_ = stage;
    status_ = status;
    if (stage != Stage::Checking && stage != Stage::Applying) {
        holds_.clear();
        endPermits();
    }
    model_->setEditable(stage == Stage::Ready);
    Q_EMIT changed();
}

void Review::planWith(const PlanProducer& producer, const QString& status) {
    const auto found = std::make_shared<PlanningProgress>(); // It belongs to the session's thread.
    plan::PlanningOptions planning{stopped(), std::bind_front(&PlanningProgress::add, found)};
    if (request_.checksValues) planning.checkValue = valueCheckFor(*session_);

    const auto deliver = guarded(attempt(), [this, status](OrFailure<plan::Plan> produced) {
        if (!produced) return report(readingFailureText(produced.error()), {});
        showPlan(std::move(*produced), status);
    });
    session_->use([producer, planning, deliver, adjust = request_.adjust, compares = request_.isComparison,
                   identities = session_->options().identities](zk::client::Client& client) {
        producer(client, planning, [deliver, adjust, compares, identities](OrFailure<plan::Plan> produced) {
            if (produced) addOwnDigests(*produced, identities);
            if (produced && adjust) adjust(*produced);
            if (produced) deselectInvalidValues(*produced);
            if (produced) deselectReplicaLosses(*produced);
            if (produced && compares) makeComparison(*produced);
            deliver(std::move(produced));
        });
    });

    const auto show = [this](const PlanningProgress& now) {
        if (stage_ != Stage::Reading) return false;
        if (now.rows.size() != model_->totals().listed[ReviewModel::All]) model_->setAnnotations(now.rows);
        setStage(Stage::Reading, tr("Znodes checked so far: %1.").arg(countText(now.inspected)));
        return true;
    };
    follow(*session_, attempt(), [found] { return *found; }, show);
}

void Review::showPlan(plan::Plan produced, const QString& status) {
    plannedAt_ = {QDateTime::currentMSecsSinceEpoch()};
    std::set<std::size_t> dropped = decisions_.applyTo(produced);
    model_->setPlan(std::move(produced), commonParent(request_.roots), std::move(dropped));
    if (session_) undoLifetime_.examine(*session_, plan());
    setStage(Stage::Ready, status);
}

std::vector<Review::Option> Review::options() {
    using enum plan::CounterRule;
    const plan::Summary& summary = plan().summary;
    const plan::Choices choices = plan().choices;
    const ReviewModel::Totals& totals = model_->totals();
    const bool hasPlan = !plan().rows.empty();

    const auto setCounters = [this, choices](plan::CounterRule ifChecked, plan::CounterRule otherwise) {
        return [=, this](bool on) {
            model_->setChoices({choices.acls, on ? ifChecked : otherwise, choices.evenIfChanged});
        };
    };
    const auto setForced = [this, choices](bool on) {
        model_->setChoices({choices.acls, choices.counters, on});
    };
    const auto setKept = [this](bool on) {
        keepsCopy_ = on;
        Q_EMIT changed();
    };
    const auto setExtras = [this](bool on) {
        const auto isExtra = [](const plan::Row& row) { return row.goal == plan::Goal::DeleteExtra; };
        model_->selectIf(isExtra, on);
        model_->selectIf([&](const plan::Row& row) { return isExtra(row) && row.needsConsent(); }, false);
    };

    const bool hasConflict = std::ranges::count(plan().rows, plan::Caution::Changed, &plan::Row::caution) > 0;
    // Forcing a replacement or single lines would revert the other client's change to the rest of the value.
    const bool mayForce = request_.kind != Kind::Replace && !model_->hasSelectedParts() &&
                          (hasFailed_ || choices.evenIfChanged ||
                           (request_.kind == Kind::Commit && hasConflict) || !model_->dropped().empty());
    const bool mayOmitCopy = request_.kind == Kind::Delete || request_.kind == Kind::SetAcl ||
                             (hasFailed_ && request_.kind != Kind::Commit);
    // An extra znode with a warning can only be selected in the list.
    const auto plainExtras = std::size_t(std::ranges::count_if(plan().rows, [](const plan::Row& row) {
        return row.goal == plan::Goal::DeleteExtra && row.action == plan::Action::Delete &&
               !row.needsConsent();
    }));
    const QString extras = request_.kind == Kind::Download ? tr("Delete &leftover files (%1)")
                                                           : tr("Delete znodes that the source &lacks (%1)");
    const bool needsCounters =
        summary.counterSteps > 0 || !summary.lowCounters.empty() || !summary.waivedCounters.empty();
    constexpr std::size_t kNotableBytes = 1024 * 1024;
    const QString keep =
        summary.undoBytes < kNotableBytes
            ? tr("&Keep a copy for undo")
            : tr("&Keep a copy for undo (uses %1 of memory)").arg(sizeText(qint64(summary.undoBytes)));
    return {{"extras", extras.arg(countText(plainExtras)), plainExtras > 0, totals.selectedExtras > 0,
             setExtras, true, totals.selectedExtras < plainExtras},
            {"evenIfChanged", tr("Include each znode &even if it changes"), hasPlan && mayForce,
             choices.evenIfChanged, setForced},
            {"counters", tr("Advance se&quence counters"), needsCounters, choices.counters != None,
             setCounters(Safe, None)},
            {"allCounters", tr("Also advance those of existing empt&y znodes"),
             choices.counters == All || summary.sparesPossibleContainers(), choices.counters == All,
             setCounters(All, Safe)},
            {"keep", keep, hasPlan && mayOmitCopy && undoability() != Undoability::TooLarge, keepsCopy_,
             setKept}};
}

Session* Review::lockedSession() const {
    for (const auto& [used, need] : needs())
        if (used != nullptr && need == Need::Write && used->readOnly()) return used;
    return nullptr;
}

Session* Review::unavailableSession() const {
    for (const auto& [used, need] : needs()) {
        const std::optional<Obstacle> obstacle = used != nullptr ? used->whyNot(need) : std::nullopt;
        if (obstacle && obstacle->kind == Obstacle::Kind::Unavailable) return used;
    }
    return nullptr;
}

bool Review::canApply() const {
    if (stage_ != Stage::Ready || !session_ || plan().needsAclChoice()) return false;
    if (unavailableSession() != nullptr) return false;

    // Only the user may split a transaction.
    if (!plan().transaction.empty() && !model_->dropped().empty()) return false;
    if (count() > 0 || plan().summary.counterSteps > 0) return true;

    const auto remains = [](const plan::Row& row) { return remainsToUndo(row, plan::Outcome::NotAttempted); };
    return !request_.completionLabel.isEmpty() && plan().summary.lowCounters.empty() &&
           std::ranges::none_of(plan().rows, remains);
}

bool Review::needsCare() const {
    return session_ && Journal::of(*session_).isCareful() &&
           plan().summary.changes + plan().summary.deletes > 0;
}

// The plan does not compare the ACLs of the znodes that an undo or a transaction creates.
bool Review::keepsAccess() const {
    // A source without ACLs may have had any readers, and a hidden digest may be for any password.
    const bool editsInPlace = request_.kind == Kind::Replace || request_.kind == Kind::Commit;
    const auto hasUnknownReaders = [editsInPlace](const plan::Row& row) {
        if (editsInPlace || !row.isApplied() || row.goal != plan::Goal::Write) return false;
        if (row.sourceAcl == nullptr || row.acl == nullptr) return true;
        return zk::acts::hidesDigests(*row.acl) && !zk::acts::letsEveryoneRead(*row.sourceAcl);
    };
    if (std::ranges::any_of(plan().rows, hasUnknownReaders)) return false;

    const bool comparesNewZnodes = !plan().isUndo && plan().transaction.empty();
    return plan().summary.widening == 0 && !plan().needsAclChoice() &&
           (comparesNewZnodes || plan().summary.creates == 0);
}

Review::Undoability Review::undoability() const {
    if (session_ && plan().summary.undoBytes > Journal::of(*session_).budget()) return Undoability::TooLarge;
    if (!keepsCopy_) return Undoability::NoCopy;

    // The record of an undo does not displace other changes, and may be dropped instead.
    const bool mayLackRoom =
        plan().isUndo && session_ && Journal::of(*session_).displacedBy(plan().summary.undoBytes) > 0;
    const bool isPartial = mayLackRoom || plan().summary.mayLockOut || model_->totals().irreversible > 0 ||
                           !plan().summary.lostCounters.empty() || plan::replicaLossOf(plan());
    return isPartial ? Undoability::Partial : Undoability::Complete;
}

std::size_t Review::displacedChanges() const {
    const Undoability extent = undoability();
    const bool isRecorded = extent == Undoability::Complete || extent == Undoability::Partial;
    if (!session_ || !isRecorded || plan().isUndo) return 0;
    return Journal::of(*session_).displacedBy(plan().summary.undoBytes);
}

QString Review::script() const {
    if (request_.kind == Kind::Move || request_.kind == Kind::UndoMove)
        return QStringLiteral("# %1\n%2")
            .arg(tr("These commands only copy the znodes. To complete the move, delete the originals."),
                 planScript(plan()));

    // viv shell refuses a setAcl -R that would widen a stricter ACL.
    const bool isWhole =
        plan().summary.applied() == model_->totals().selectable &&
        std::ranges::count(plan().rows, plan::Caution::StricterAcl, &plan::Row::caution) == 0;
    return isWhole && request_.wholeScript ? request_.wholeScript(request_.roots) : planScript(plan());
}

void Review::apply() {
    if (canApply() && lockedSession() == nullptr) beginOperation();
}

void Review::unlockAndApply() {
    if (!canApply()) return;

    for (const auto& [used, need] : needs())
        if (used != nullptr && need == Need::Write && !permits_.contains(used))
            permits_[used] = WritePermit::grant(*used);
    beginOperation();
}

WritePermit Review::permitFor(const Session* used) const {
    const auto found = permits_.find(used);
    return found == permits_.end() ? WritePermit() : found->second;
}

void Review::endPermits() {
    for (const auto& [used, permit] : std::exchange(permits_, {}))
        permit.end();
}

void Review::beginOperation() {
    if (request_.kind != Kind::Download) holds_.emplace_back(*session_);
    if (secondSession() != nullptr) holds_.emplace_back(*secondSession());
    Q_EMIT applyStarted();
    confirm();
}

void Review::checkIdenticalRows(const std::function<void()>& then) {
    if (plan().summary.identical == 0) return then();

    setStage(Stage::Checking, tr("Checking the destination for changes…"));
    const auto checked = guarded(attempt(), [this, then](bool areIntact) {
        if (areIntact) return then();
        discardPlan();
        report(tr("Nothing was moved, because the destination has changed. Click Retry to review it again."),
               {});
    });
    session_->use(
        [shown = model_->sharedPlan(), isCancelled = stopped(), checked](zk::client::Client& client) {
            plan::checkIdenticalRows(client, shown, isCancelled, checked);
        });
}

void Review::beginApplying(const QString& status) {
    decisions_.rememberSelection(plan(), model_->dropped());
    setStage(Stage::Applying, status);
}

void Review::runPlan() {
    beginApplying();

    PlanRun::Options run{
        .record = request_.record, .operation = request_.operation, .permit = permitFor(session_)};
    if (!run.record) {
        if (!run.operation) run.operation = defaultOperationOf(request_);
        run.record = recorderOf(*run.operation);
    }

    // A write always has a record, because recovery after a crash counts the znodes that it has announced.
    if (request_.kind == Kind::Delete || request_.kind == Kind::SetAcl) {
        run.undo = std::make_shared<plan::UndoRecord>(Journal::of(*session_).budget());
        if (undoability() == Undoability::TooLarge) run.undo.reset();
    }
    if (!keepsCopy_) run.undo.reset();

    watchRun(new PlanRun(*session_, model_->sharedPlan(), std::move(run)), [this](const RunResult& result) {
        // A replacement starts again from the current values, and a commit has its own versions.
        if (request_.kind != Kind::Replace && request_.kind != Kind::Commit) lastRun_ = result.executor;

        performed_ += result.applied();
        hasClearedSelection_ = request_.isComparison && !result.hasSucceeded();
        hasFailed_ = hasFailed_ || !result.errors.empty() || !model_->dropped().empty();
        conclude(result);
    });
}

void Review::watchRun(PlanRun* run, const std::function<void(const RunResult&)>& then) {
    run_ = run;
    setStage(Stage::Applying, runProgressText(run->result()));

    connect(run, &PlanRun::progressed, this, [this, run] {
        const RunResult& result = run->result();
        if (result.progress.hasEnded()) return report(runResultText(result), problemsOf(result));
        setStage(Stage::Applying, run->isStopped() ? runStoppingText(result) : runProgressText(result));
    });
    connect(run, &PlanRun::stoppedAfterSending, this, [this, run] {
        if (!session_) return;
        if (request_.kind == Kind::Commit) PendingChanges::of(*session_).markAsSent(*run->result().plan);

        std::vector<std::string> paths;
        for (const plan::Row& row : run->result().plan->rows)
            if (row.isApplied()) paths.push_back(row.path);
        Q_EMIT session_->commandRefused(alreadySentText(paths));
    });
    connect(run, &PlanRun::finished, this, [this, run, then] {
        run_.clear();
        then(run->result());
    });
}

std::pair<int, int> Review::progress() const {
    if (!run_) return {};
    const RunResult& result = run_->result();
    const std::size_t total = result.plan->summary.applied();
    const std::size_t left = result.progress.count(plan::Outcome::NotAttempted);
    if (left > 0) return {int(total - left), int(total)};
    return result.isAdvancingCounters() ? std::pair(result.counterPercent(), 100) : std::pair(0, 0);
}

void Review::conclude(const RunResult& result) {
    Q_EMIT worked();

    std::vector<Annotation> problems = problemsOf(result);
    const int skipped = int(problems.size() - overwrittenChanges(result).size());
    if (result.hasSucceeded() && skipped == 0)
        return request_.kind == Kind::SetAcl ? reportMissedAcls(result) : succeed(result);

    report(oneAfterTheOther({runResultText(result), result.hasSucceeded()
                                                        ? tr("%Ln znodes were skipped.", nullptr, skipped)
                                                        : QString()}),
           std::move(problems));
}

// ACLs are not inherited, so a znode that was created during the review has not been protected.
void Review::reportMissedAcls(const RunResult& result) {
    const auto found = guarded(attempt(), [this, result](const OrFailure<plan::MissedAcls>& missed) {
        if (missed && missed->paths.empty() && missed->unlisted == 0) return succeed(result);

        std::vector<Annotation> problems = problemsOf(result);
        QStringList sentences{runResultText(result)};
        if (missed && !missed->paths.empty()) {
            for (const std::string& path : missed->paths)
                problems.push_back({path, tr("Not changed"), zk::Core::tr("it was created in the meantime")});
            sentences += tr("%Ln znodes were created in the meantime, and have another ACL. Click Retry to "
                            "change them too.",
                            nullptr, int(missed->paths.size()));
        }
        if (!missed || missed->unlisted > 0)
            sentences += tr("This connection cannot list the whole subtree now, so it cannot check for "
                            "znodes that were created in the meantime.");
        report(oneAfterTheOther(sentences), std::move(problems));
    });

    setStage(Stage::Applying, tr("Checking the subtree for new znodes…"));
    session_->use([applied = result.plan, isCancelled = stopped(), found](zk::client::Client& client) {
        plan::findMissedAcls(client, applied, isCancelled, found);
    });
}

void Review::succeed(const RunResult& result) {
    holds_.clear();
    endPermits();
    std::vector<Annotation> overwritten = overwrittenChanges(result);
    if (overwritten.empty()) return Q_EMIT succeeded();
    reportCompletion(runResultText(result), std::move(overwritten));
}

void Review::reportCompletion(const QString& text, std::vector<Annotation> problems) {
    isComplete_ = true;
    report(text, std::move(problems));
}

// A row may have been dropped just before the user's click, so the result mentions it.
std::vector<Annotation> Review::problemsOf(const RunResult& result) const {
    return runProblems(result,
                       result.plan == model_->sharedPlan() ? model_->dropped() : std::set<std::size_t>());
}

void Review::report(const QString& text, std::vector<Annotation> problems) {
    setStage(Stage::Ended, text);
    model_->setAnnotations(std::move(problems));
}

bool Review::stop() {
    *stopped_ = true;
    endPermits();
    if (stage_ == Stage::Applying && run_ && !run_->isStopped()) {
        run_->stop();

        // A transaction has no partial result to show.
        if (!run_->result().plan->summary.isAtomic) {
            setStage(Stage::Applying, runStoppingText(run_->result()));
            return false;
        }
    }

    attempt_ = std::make_unique<QObject>();
    model_->setEditable(false);
    return true;
}

} // namespace viv
