// A Review takes a change to many znodes through its stages: it has a plan produced, lets the user select
// rows and options, applies the plan, and lists what was not done. ReviewDialog displays any review.
//
// review_requests.h describes the reviews that need only a producer. Subclasses first read a source.
// GUI thread only.
#pragma once

#include "plan/decisions.h"
#include "plan/producers.h"
#include "ui/bridge/unlock_hold.h"
#include "ui/changes/models/plan_run.h"
#include "ui/changes/models/review_model.h"
#include "ui/changes/models/undo_lifetime.h"

#include <list>
#include <map>

namespace viv {

// Calls a function of plan/producers.h. It runs on the session's thread, once for each attempt.
using PlanProducer = std::function<void(zk::client::Client&, plan::PlanningOptions, plan::OnPlan)>;

// Describes what a review is about.
struct ReviewRequest {
    enum class Kind {
        Copy,
        Move,
        Import,
        Restore,
        Replace,
        Delete,
        SetAcl,
        Undo,
        UndoCreation,
        UndoMove,
        Commit,
        Download
    };

    Kind kind;
    QString title;                  // %1 is replaced by the connection and the roots.
    std::vector<std::string> roots; // The subtrees that are changed. The list must not be empty.
    PlanProducer produce = {};
    QString source = {}; // Names the connection and the path, or the file, that the values come from.
    QStringList notes = {};
    QStringList details = {}; // Notes of minor importance, which appear under Details.
    QString warning = {};     // It is shown in the banner.

    // If set, this changes the initial selection. It runs on the session's thread.
    std::function<void(plan::Plan&)> adjust = {};
    // See PlanRun::Options. If `record` is null, both default to what the kind and the roots imply.
    PlanRun::Recorder record = {};
    std::optional<Operation> operation = {};

    // If set, this returns the script for the roots while all rows are selected.
    std::function<QString(const std::vector<std::string>& roots)> wholeScript = {};
    QString completionLabel = {}; // If set, a plan without actions is applied by a button with this text.
    bool checksValues = false;    // If true, the syntax of the written values is checked.
    bool isSimple = false;        // True if the plan will probably have one row.
    bool isComparison = false;    // See plan/comparison.h.
    QStringList unexamined = {};  // States what a comparison omits, in addition to what its plan shows.
    QString sourceName = {}, destinationName = {}; // The short names of a comparison's ends.
};

class Review : public QObject {
    Q_OBJECT

  public:
    using Kind = ReviewRequest::Kind;
    enum class Stage {
        Idle, // A field is empty or invalid.
        Reading,
        Ready,
        Checking, // The user has confirmed the plan, and its source is being checked.
        Applying,
        Ended, // The plan could not be made, or was not applied completely.
    };

    // A check box or a text field. The name is its object name. Each call of options() or fields() returns
    // the same names in the same order.
    struct Option {
        const char* name;
        QString label;
        bool isOffered, isChecked;
        std::function<void(bool)> set;
        bool isAboveList = false;
        bool isPartial = false; // True if a checked option applies to only some of its rows.
    };
    struct Field {
        const char* name;
        QString label, text;
        std::function<void(const QString&)> set;
    };

    Review(Session& session, ReviewRequest request);
    ~Review() override;

    // Produces the plan. If there was one before, the user's choices and deselections are kept, except in a
    // comparison.
    virtual void start();
    // Applies the selected rows, if canApply() is true and no connection is locked.
    void apply();
    // Like apply(), but permits this one operation on the connections that are locked. They stay locked.
    void unlockAndApply();
    // Stops whatever is in progress. Returns false if a result will follow that the user should see. A second
    // call returns true, so that a server that does not respond cannot keep the review open.
    virtual bool stop();

    // Returns the session, or null if it has been closed.
    Session* session() const { return session_; }
    // Returns the other session that the operation changes, as a move between connections does, or null.
    virtual Session* secondSession() const { return nullptr; }
    const ReviewRequest& request() const { return request_; }
    ReviewRequest& editRequest() { return request_; }
    ReviewModel& model() const { return *model_; }
    const plan::Plan& plan() const { return model_->plan(); }
    Stage stage() const { return stage_; }
    // Returns the progress or the result as text. In Stage::Ready, it explains why nothing was applied.
    const QString& status() const { return status_; }
    // Returns the finished and the total steps of the run. Both are 0 if they are unknown.
    std::pair<int, int> progress() const;
    // Returns the time at which the current plan was completed.
    zk::WallTime plannedAt() const { return plannedAt_; }
    // Returns the number of rows that all attempts have applied. A comparison counts only its last run.
    std::size_t performed() const { return performed_; }
    // Returns true if a comparison has discarded selected rows, and the user has selected none since.
    bool hasClearedSelection() const { return hasClearedSelection_; }
    // Records that this comparison replaces another one, whose selection it does not inherit.
    void supersede(const Review& previous) { hasClearedSelection_ = previous.wouldLoseSelection(); }

    virtual std::vector<Option> options();
    virtual std::vector<Field> fields() { return {}; }
    // Returns the facts that the user should know in addition to those of the plan.
    virtual QStringList notes() const { return request_.notes; }
    // Returns a warning for the banner in addition to those of the plan, or an empty string.
    virtual QString warning() const { return request_.warning; }
    // Returns a function that reads the current value of a row if the destination is not the session, and
    // otherwise null. The function blocks, and may be called on any thread.
    using ValueReader = std::function<zk::Result<zk::Buffer>(const std::string& path)>;
    virtual ValueReader valueReader() const { return {}; }
    // Returns a connection whose lock prevents apply(), or null.
    Session* lockedSession() const;
    // Returns a connection that the review needs and that is unavailable, or null.
    Session* unavailableSession() const;
    // Returns true if the user has stopped the run, which still waits for the responses to its last writes.
    bool isStopping() const { return stage_ == Stage::Applying && run_ && run_->isStopped(); }

    // Returns true if the plan is ready to be applied, regardless of any lock.
    virtual bool canApply() const;
    virtual bool canRetry() const { return stage_ == Stage::Ended && !run_ && !isComplete_; }
    // Returns the number of znodes that the button and the typed confirmation refer to.
    virtual std::size_t count() const { return plan().summary.applied(); }
    // Returns true if the plan overwrites or deletes something on a production connection, or on any
    // connection if the settings require strict confirmation.
    virtual bool needsCare() const;
    // Returns true if the user must type count().
    bool needsTypedCount() const { return needsCare() && count() > 1; }
    // Returns true if the plan is known not to let anybody read or change more than before.
    bool keepsAccess() const;

    enum class Undoability { Complete, Partial, NoCopy, TooLarge };
    virtual Undoability undoability() const;
    // Returns how many earlier changes would lose their undo to make room for this one.
    virtual std::size_t displacedChanges() const;
    const UndoLifetime& undoLifetime() const { return undoLifetime_; }

    // Returns the selected rows as commands of the shell.
    QString script() const;

  Q_SIGNALS:
    // Emitted when any of the getters may have another result.
    void changed();
    // Emitted when the user has confirmed the plan, before anything is checked or written.
    void applyStarted();
    // Emitted after each run, whether or not it was complete.
    void worked();
    // Emitted instead of reaching Stage::Ended if there is nothing to report.
    void succeeded();

  protected:
    // Returns the sessions that the review uses, and what it needs from each. A closed session is null.
    using Needs = std::vector<std::pair<Session*, Need>>;
    virtual Needs needs() const { return {{session(), Need::Write}}; }
    // Starts making the plan. An override must lead to planWith() or setStage().
    virtual void produce() { planWith(request_.produce); }
    // Called when the user has confirmed the plan. An override may check something before runPlan().
    virtual void confirm() { runPlan(); }
    // Called with the final result of the plan's run.
    virtual void conclude(const RunResult& result);

    // Returns the permit for a run on this session. It permits nothing unless unlockAndApply() is in
    // progress.
    WritePermit permitFor(const Session* used) const;
    // Includes a further plan, which the review applies to this session, in undoLifetime().
    void examineUndoOf(Session& session, const plan::Plan& other) { undoLifetime_.examine(session, other); }
    // Discards the plan, and cancels the callbacks of attempt().
    void discardPlan();
    // Discards the plan at once, and produces a new one when the user pauses.
    void startAfterTyping();
    void runPlan();
    // Calls `then` if the znodes of the identical rows have not changed, and otherwise ends the review.
    void checkIdenticalRows(const std::function<void()>& then);
    // Returns the receiver for callbacks that must not outlive the current plan.
    QObject* attempt() const { return attempt_.get(); }
    Stopped stopped() const;
    // Makes the results of stopped() return true, until the next plan is requested.
    void requestStop() { *stopped_ = true; }
    void setStage(Stage stage, const QString& status = {});
    // Runs the producer, and then enters Stage::Ready with this status.
    void planWith(const PlanProducer& producer, const QString& status = {});
    // Enters Stage::Ready with this plan and status, and with the user's earlier decisions.
    void showPlan(plan::Plan produced, const QString& status = {});
    // Remembers the selection for the next plan, and enters Stage::Applying.
    void beginApplying(const QString& status = {});
    // Shows the progress of a run, and passes its final result to `then`.
    void watchRun(PlanRun* run, const std::function<void(const RunResult&)>& then);
    // Returns the rows of the plan that were not applied as the user expected.
    std::vector<Annotation> problemsOf(const RunResult& result) const;
    // Ends a complete operation. It emits succeeded(), unless the run has overwritten other clients' changes.
    void succeed(const RunResult& result);
    // Enters Stage::Ended.
    void report(const QString& text, std::vector<Annotation> problems);
    // Like report(), but for an operation that cannot be retried.
    void reportCompletion(const QString& text, std::vector<Annotation> problems);

  private:
    bool wouldLoseSelection() const;
    void beginOperation();
    void endPermits();
    void reportMissedAcls(const RunResult& result);

    const QPointer<Session> session_;
    ReviewRequest request_;
    ReviewModel* model_;
    Stage stage_ = Stage::Idle;
    QString status_;
    zk::WallTime plannedAt_;
    std::unique_ptr<QObject> attempt_;
    std::shared_ptr<std::atomic<bool>> stopped_ = std::make_shared<std::atomic<bool>>(false);
    QPointer<PlanRun> run_;
    std::list<UnlockHold> holds_;
    std::map<const Session*, WritePermit> permits_;
    UndoLifetime undoLifetime_;
    std::size_t performed_ = 0;
    bool keepsCopy_ = true, hasFailed_ = false;
    bool isComplete_ = false; // True if the result is displayed although nothing remains to be done.
    bool hasClearedSelection_ = false;

    // These carry the user's decisions over to the next plan.
    plan::Decisions decisions_;
    std::shared_ptr<const plan::Executor> lastRun_; // It is kept until the next plan is requested.
};

} // namespace viv
