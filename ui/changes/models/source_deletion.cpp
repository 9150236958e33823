#include "ui/changes/models/source_deletion.h"

#include "ui/bridge/text.h"

namespace viv {

// The deletion compares stats, so the values need not be kept or logged.
static std::shared_ptr<const Images> withoutValues(Images images) {
    for (Image& image : images)
        image.bytes.reset();
    return std::make_shared<const Images>(std::move(images));
}

SourceDeletion::SourceDeletion(Session& session, Operation operation, Images copied)
    : QObject(&session), session_(session), operation_(std::move(operation)),
      copied_(withoutValues(std::move(copied))),
      subtree_(new Subtree(session, operation_.roots, asRead(copied_), this)),
      log_(Journal::of(session).beginOperation(operation_, copied_, kept_.get())) {
    connect(subtree_, &Subtree::progressed, this, &SourceDeletion::advance);
}

void SourceDeletion::advance() {
    if (subtree_->stage() == Subtree::Stage::Counted)
        return subtree_->perform(deletionIfUnchanged(copied_, kept_));
    if (!subtree_->resting()) return Q_EMIT progressed();
    if (subtree_->report().unverified > 0) return subtree_->verifyLater();
    subtree_->disconnect(this);
    Journal& journal = Journal::of(session_);
    sortParentsFirst(kept_->images);
    if (!kept_->images.empty())
        journal.movedAway(operation_.roots, operation_.others, std::move(kept_->images));
    journal.endOperation(log_);
    const auto found = guarded(this, [this](const zk::Result<Remainder>& remainder) {
        Q_EMIT finished(remainder ? *remainder : Remainder(),
                        remainder ? QString() : fromCore(remainder.error().sentence()));
        deleteLater();
    });
    session_.use([roots = operation_.roots, copied = copied_, found](zk::client::Client& client) {
        findRemainder(client, roots, copied, found);
    });
}

} // namespace viv
