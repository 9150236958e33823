#include "plan/row_write.h"

#include "client/create.h"
#include "client/dialect_rules.h"
#include "client/temporary_user.h"
#include "plan/evaluation.h"
#include "subtrees/sequence_counter.h"
#include "tree/acl.h"

#include <utility>

namespace zk::plan {

using acts::Image;
using client::is;
using jute::ErrorCode;
using jute::Stat;
using writes::isInDoubt;

// The server replaces this entry with the session's identities, so its digest algorithm does not matter.
static jute::Acl temporaryEntry() {
    return {kTemporaryPermissions, {"auth", client::kTemporaryUser}};
}

// Returns true if the source of a move has handed out sequence numbers that its copy would repeat.
static bool hasOutrunItsCopy(const Row& row, const Stat& now) {
    const bool isMoved = row.goal == Goal::Delete && row.wanted != nullptr && row.wanted->copiedCounter;
    return isMoved && subtrees::counterOf(row.path, now) > *row.wanted->copiedCounter;
}

client::CreateOp creationOf(const Row& row) {
    return {row.path, row.value(), *row.acl, row.wanted->lifetime.mode, row.wanted->lifetime.ttl};
}

void RowWrite::run(client::Client& client, client::Callback<Outcome> done) {
    client_ = &client;
    done_ = std::move(done);

    // The client would refuse the ACL too, but only after the value that it should protect was written.
    if (row_.risk == Risk::AclNotStored)
        return end(client::checkAclIsStored(*row_.acl, *plan_.dialect).error());

    if (hasTemporaryAcl_) return finishCreation();
    if (row_.method == Method::Resume) return resumeCreation();
    if (row_.action == Action::Create) return create();
    readThen(row_.action == Action::Delete ? &RowWrite::remove : &RowWrite::change);
}

writes::Revision RowWrite::revision() const {
    if (!hasWritten_) return row_.seen.revision;
    return attempt_.deletes ? writes::Revision() : current_;
}

void RowWrite::create() {
    if (!prepareUndo({})) return;

    client::CreateOp op = creationOf(row_);
    if (row_.method == Method::TemporaryAcl) op.acl.push_back(temporaryEntry());

    client::create(*client_, std::move(op), [this](const Result<client::Created>& result) {
        if (result) return created(result->stat);
        if (!is(result.error(), ErrorCode::NodeExists)) return end(result.error());

        // Another client's znode is never overwritten here, because the user has not seen its ACL.
        end(writesValue(row_) ? Outcome::Changed : Outcome::Applied);
    });
}

void RowWrite::resumeCreation() {
    client_->getAcl(row_.path, [this](const Result<client::AclAndStat>& now) {
        if (!now) return fail(now.error());
        if (writes::revisionOf(now->stat) != row_.seen.revision) return end(Outcome::Changed);
        if (prepareUndo({})) created(now->stat);
    });
}

void RowWrite::created(const Stat& stat) {
    current_ = writes::revisionOf(stat);
    recordStep();
    hasTemporaryAcl_ = row_.method != Method::Direct;
    end(hasTemporaryAcl_ ? Outcome::Unfinished : Outcome::Applied);
}

void RowWrite::finishCreation() {
    client_->getAcl(row_.path, [this](const Result<client::AclAndStat>& now) {
        if (!now) return fail(now.error());
        if (now->stat.czxid != current_.czxid || now->stat.aversion != current_.aversion)
            return end(Outcome::Changed);

        if (row_.method == Method::Resume) return setValue();
        setFinalAcl();
    });
}

// Returns true if the ACL that the plan has seen can be kept for undo. If the znode has another one by now,
// its stat shows that, and nothing is written.
bool RowWrite::mayKeepSeenAcl() const {
    return row_.seen.acl != nullptr && !acts::hidesDigests(*row_.seen.acl) && !plan_.choices.evenIfChanged;
}

// A getAcl never overtakes an earlier read. Each parent sends one, so it is not deleted before its children.
void RowWrite::readThen(Write write) {
    const bool needsValue = undo_ != nullptr && row_.goal != Goal::SetAcl;
    if (needsValue && row_.seen.children == 0 && mayKeepSeenAcl())
        return client_->getData(row_.path, nullptr, [this, write](Result<client::Data> now) {
            if (!now) return check(now.error(), write);
            check(State{std::move(now->bytes), *row_.seen.acl, now->stat}, write);
        });

    if (needsValue)
        return acts::readImage(*client_, row_.path, [this, write](Result<Image> now) {
            if (!now) return check(now.error(), write);
            check(stateOf(std::move(*now)), write);
        });

    client_->getAcl(row_.path, [this, write](const Result<client::AclAndStat>& now) {
        if (!now) return check(now.error(), write);
        check(State{{}, now->acl, now->stat}, write);
    });
}

void RowWrite::check(Result<State> now, Write write) {
    if (scheduling::isStopped(stopped_)) return end(acts::withheldWrite());

    const bool wasUnreadable = row_.seen.presence == Presence::Unreadable && row_.seen.acl == nullptr;
    if (!now && is(now.error(), ErrorCode::NoAuth)) {
        if (undo_ != nullptr)
            return end(
                acts::refusal(ErrorCode::NoAuth,
                              Core::tr("this connection is not allowed to read it, so the change could not "
                                       "be undone later. Authenticate as another user, or do not keep a "
                                       "copy for undo.")));
        if (wasUnreadable) return (this->*write)();
    }
    if (!now) return fail(now.error());

    previousAcl_ = now->acl.value();
    current_ = now->revision();

    // The revision of an unreadable znode is unknown, but it must have changed if it can be read now.
    const bool isReadable =
        (undo_ != nullptr && row_.goal != Goal::SetAcl) || acts::letsEveryoneRead(previousAcl_);
    const bool hasChanged = wasUnreadable ? isReadable : !matches(plan_.expectationOf(row_), current_);

    // Even if the user accepts changes, a value is not written for readers whom the user has not seen.
    const bool hasNewReaders = row_.seen.valueDiffers && row_.seen.acl != nullptr &&
                               grantsMore(previousAcl_, *row_.seen.acl, jute::kPermRead);
    const bool acceptsChange = plan_.choices.evenIfChanged && !hasNewReaders;
    if (hasChanged && !acceptsChange) return end(Outcome::Changed);
    if (hasOutrunItsCopy(row_, now->stat)) return end(Outcome::Changed);
    foundChange_ = hasChanged;

    // An ACL with hidden digests cannot be written back, so the promised undo would lock its users out.
    const bool losesAcl = row_.setsAcl() || (row_.action == Action::Delete && !plan_.isUndo);
    if (undo_ != nullptr && losesAcl && acts::hidesDigests(previousAcl_))
        return end(
            acts::refusal(ErrorCode::NoAuth,
                          Core::tr("the server hides part of its ACL from this connection, so the change "
                                   "could not be undone later. Authenticate as a user with the admin "
                                   "permission, or do not keep a copy for undo.")));

    if (prepareUndo(std::move(*now))) (this->*write)();
}

void RowWrite::remove() {
    client_->remove(row_.path, condition(current_.version), [this](const Result<void>& result) {
        // A write whose response was lost may have been applied, so it needs an undo record too.
        if (result || isInDoubt(result.error())) recordStep();
        if (!result) return fail(result.error());
        end(Outcome::Applied);
    });
}

// The value is written before the ACL, which may deny writing.
void RowWrite::change() {
    if (row_.method == Method::TemporaryAcl) return setTemporaryAcl();
    if (row_.seen.valueDiffers) return setValue();
    setFinalAcl();
}

// Until the final ACL is set, a client can read the znode only if both the old and the new ACL allow it.
void RowWrite::setTemporaryAcl() {
    Acl acl = *row_.acl;
    for (jute::Acl& entry : acl)
        if (!tree::permits(previousAcl_, jute::kPermRead, {entry.id})) entry.perms &= ~jute::kPermRead;
    acl.push_back(temporaryEntry());

    setAcl(acl, [this] {
        hasTemporaryAcl_ = true;
        setValue();
    });
}

void RowWrite::setValue() {
    const auto written = [this](const Result<Stat>& stat) {
        // An unconditional write shows only by the new version that it has overwritten another change.
        if (stat && stat->version - 1 != current_.version) foundChange_ = true;
        if (stat || isInDoubt(stat.error())) {
            current_.version = stat ? stat->version : current_.version + 1;
            recordStep();
        }
        if (stat) return setFinalAcl();
        if (!hasTemporaryAcl_ || isInDoubt(stat.error())) return fail(stat.error());

        // The temporary entry must not outlast a rejected value.
        setAcl(row_.action == Action::Create ? *row_.acl : previousAcl_,
               [this, error = stat.error()] { fail(error); });
    };
    client_->setData(row_.path, row_.value(), condition(current_.version), written);
}

void RowWrite::setFinalAcl() {
    if (!hasTemporaryAcl_ && !row_.setsAcl()) return end(Outcome::Applied);
    setAcl(*row_.acl, [this] { end(Outcome::Applied); });
}

void RowWrite::setAcl(const Acl& acl, std::function<void()> then) {
    client_->setAcl(row_.path, acl, current_.aversion,
                    [this, then = std::move(then)](const Result<Stat>& stat) {
                        if (stat || isInDoubt(stat.error())) {
                            ++current_.aversion;
                            recordStep();
                        }
                        if (!stat) return fail(stat.error());
                        then();
                    });
}

// Returns the version for a conditional write, or -1 if any version is accepted or none could be read.
std::int32_t RowWrite::condition(std::int32_t version) const {
    const bool isUnknown = row_.action == Action::Delete && row_.seen.presence == Presence::Unreadable;
    return plan_.choices.evenIfChanged || isUnknown ? -1 : version;
}

// Returns false if the row has ended, because its state cannot be kept.
bool RowWrite::prepareUndo(std::optional<State> before) {
    const Parts parts = row_.goal == Goal::SetAcl ? Parts::Acl : Parts::ValueAndAcl;
    attempt_ = {row_.path, parts, std::move(before), row_.action == Action::Delete};
    if (undo_ == nullptr) return true;

    const Result<void> prepared = undo_->prepare(attempt_);
    if (!prepared) end(prepared.error());
    return prepared.has_value();
}

void RowWrite::recordStep() {
    hasWritten_ = true;
    if (undo_ == nullptr) return;

    if (!stepIndex_) {
        stepIndex_ = undo_->steps.size();
        undo_->steps.push_back({row_.path, attempt_.parts, std::exchange(attempt_.before, {})});
    }
    if (!attempt_.deletes) undo_->steps[*stepIndex_].after = current_;
}

// Ends the row after a request for its existing znode has failed.
void RowWrite::fail(const Error& error) {
    if (is(error, ErrorCode::NoNode)) return end(Outcome::Vanished);
    if (is(error, ErrorCode::BadVersion)) return end(Outcome::Changed);
    end(error);
}

void RowWrite::end(Result<Outcome> result) {
    std::exchange(done_, nullptr)(std::move(result));
}

} // namespace zk::plan
