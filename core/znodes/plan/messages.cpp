#include "plan/messages.h"

#include "acts/failure.h"

namespace zk::plan {

Sentence describe(Skip skip) {
    switch (skip) {
    case Skip::None: break;
    case Skip::Itself: return Core::tr("it is the source, or a clone that cannot be distinguished from it");
    case Skip::Reserved: return Core::tr("it is reserved for ZooKeeper");
    case Skip::Unreadable: return Core::tr("it exists but cannot be read");
    case Skip::HiddenAcl:
        return Core::tr("its ACL cannot be compared or restored, because its password digests are hidden");
    case Skip::UnknownParentAcl:
        return Core::tr("it cannot take its parent's ACL, which the server hides from this connection. "
                        "Authenticate as a user with the admin permission");
    case Skip::ParentSkipped: return Core::tr("its parent is skipped");
    case Skip::Ephemeral: return Core::tr("it is an ephemeral znode, which belongs to a session");
    case Skip::EphemeralTarget:
        return Core::tr("the destination is an ephemeral znode, which is deleted when its session ends");
    case Skip::Omitted: return Core::tr("it was skipped at the source, so it is not deleted");
    case Skip::ChildRemains: return Core::tr("a child will remain");
    case Skip::Vanished: return Core::tr("it no longer exists");
    }
    return {};
}

Sentence describe(Caution caution) {
    switch (caution) {
    case Caution::None: break;
    case Caution::Changed: return Core::tr("it has changed in the meantime");
    case Caution::DeletedSince:
        return Core::tr(
            "the operation may have created it already, and an application may have deleted it since");
    case Caution::SequenceCollision:
        return Core::tr("an application may have reused this sequence number for unrelated data, which "
                        "overwriting would destroy");
    case Caution::ChangedOnServer: return Core::tr("it has changed on the server, and not in the folder");
    case Caution::ChangedOnBothSides: return Core::tr("it has changed both on the server and in the folder");
    case Caution::EditedFile:
        return Core::tr("its file may have local edits, which overwriting would destroy");
    case Caution::StricterAcl:
        return Core::tr("it has its own ACL, which is stricter than that of the subtree's root");
    }
    return {};
}

Sentence describe(Widening widening) {
    switch (widening) {
    case Widening::None: break;
    case Widening::BeyondCurrent: return Core::tr("the new ACL grants access that the previous one does not");
    case Widening::BeyondParent: return Core::tr("its ACL grants access that the destination's does not");
    case Widening::BeyondSource: return Core::tr("its ACL grants access that the source's does not");
    case Widening::ExposesValue:
        return Core::tr("the value is protected at the source, but everyone can read it here");
    case Widening::NewReaders:
        return Core::tr("clients that cannot read the value at the source can read it here");
    }
    return {};
}

std::vector<Sentence> warningsOf(const Row& row) {
    if (row.isBlocked()) return {describe(row.skip)};

    std::vector<Sentence> reasons{describe(row.caution), describe(row.widening)};
    std::erase(reasons, Sentence());
    if (row.erasesIndexes)
        reasons.insert(reasons.begin(), Core::tr("a running Solr can erase indexes of this collection"));
    return reasons;
}

Error expectedError(Risk risk) {
    using acts::refusal;
    using enum jute::ErrorCode;
    switch (risk) {
    case Risk::NoParent: return refusal(NoNode, Core::tr("its parent will not exist"));
    case Risk::ParentEphemeral: return refusal(NoChildrenForEphemerals, Core::tr("its parent is ephemeral"));
    case Risk::ParentDenies: return refusal(NoAuth, Core::tr("its parent's ACL denies this"));
    case Risk::Unknown: return refusal(NoAuth, Core::tr("the ACL of an ancestor cannot be read"));
    case Risk::ChildRemains: return refusal(NotEmpty, Core::tr("a child will remain"));
    case Risk::AclNotStored:
        return refusal(BadArguments, Core::tr("ClickHouse Keeper may discard some entries of its ACL"));
    case Risk::None:
    case Risk::Denied: break;
    }
    return refusal(NoAuth, Core::tr("its ACL denies this"));
}

Sentence unfinishedWarning(std::size_t count) {
    return Core::tr("Znodes that still have a temporary ACL entry and may lack their value: %1. Repeat the "
                    "operation to finish them.",
                    count);
}

} // namespace zk::plan
