// A RowWrite sends the requests for one row of a plan, and records its Step for undo.
//
// Servers compare only versions, and the version of a recreated znode restarts at 0. An existing znode is
// therefore read first, and then written with the version that was read. The server cannot detect a new ACL,
// or a recreation with the same version, between those two requests.
//
// The executor owns the object, and may destroy it in the callback. Use it on the client's thread only.
#pragma once

#include "plan/outcome.h"
#include "plan/plan.h"
#include "plan/undo_record.h"
#include "scheduling/scheduler.h"

namespace zk::plan {

// Returns the operation that creates the znode of a row with Action::Create.
client::CreateOp creationOf(const Row& row);

class RowWrite {
  public:
    // `undo` may be null. If `stopped` returns true after the znode has been read, the row fails with
    // acts::withheldWrite(), because a read can take as long as an outage. `stopped` must outlive the object.
    RowWrite(const Plan& plan, const Row& row, UndoRecord* undo, const scheduling::Stopped& stopped)
        : plan_(plan), row_(row), undo_(undo), stopped_(stopped) {}

    // Applies the row. If the result is Outcome::Unfinished, call it again after the znode's children have
    // been written.
    void run(client::Client& client, client::Callback<Outcome> done);
    // Returns true if the znode is known to have a temporary ACL.
    bool hasTemporaryAcl() const { return hasTemporaryAcl_; }
    // Returns true if the znode was no longer in the state that the plan has.
    bool foundChange() const { return foundChange_; }
    // Returns the revision after the latest write, or the one that the plan has if nothing was written.
    writes::Revision revision() const;
    // Returns the position of the row's step in the undo record, if it has one.
    std::optional<std::size_t> stepIndex() const { return stepIndex_; }

  private:
    using Write = void (RowWrite::*)();

    void create();
    void resumeCreation();
    void created(const jute::Stat& stat);
    void finishCreation();

    bool mayKeepSeenAcl() const;
    void readThen(Write write);
    void check(Result<State> now, Write write);
    void remove();
    void change();
    void setTemporaryAcl();
    void setValue();
    void setFinalAcl();
    void setAcl(const Acl& acl, std::function<void()> then);

    std::int32_t condition(std::int32_t version) const;
    bool prepareUndo(std::optional<State> before);
    void recordStep();
    void fail(const Error& error);
    void end(Result<Outcome> result);

    const Plan& plan_;
    const Row& row_;
    UndoRecord* const undo_;
    const scheduling::Stopped& stopped_;
    client::Client* client_ = nullptr;
    client::Callback<Outcome> done_;
    Attempt attempt_; // Its previous state moves to the undo record with the first write.
    std::optional<std::size_t> stepIndex_;
    Acl previousAcl_;          // The ACL of an existing znode before the first write.
    writes::Revision current_; // The revision that was read, and then that of the latest write.
    bool hasTemporaryAcl_ = false, foundChange_ = false, hasWritten_ = false;
};

} // namespace zk::plan
