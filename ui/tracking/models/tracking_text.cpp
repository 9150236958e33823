#include "ui/tracking/models/tracking_text.h"

#include "ui/bridge/text.h"
#include "ui/changes/models/review_requests.h"
#include "ui/common/models/name_display.h"

namespace viv {
namespace {

struct TrackingText {
    Q_DECLARE_TR_FUNCTIONS(TrackingText)
};

QString trackingStageText(const TrackedSubtree& subtree) {
    using Stage = tracking::Tracker::Stage;
    const tracking::Tracker::Status& status = subtree.status();
    const QString root = trackedRootText(subtree);

    if (status.isComparing) return TrackingText::tr("Reading %1…").arg(root);
    if (status.problem)
        return TrackingText::tr("Changes to %1 are not being recorded. Cause: %2")
            .arg(root, fromCore(status.problem));
    if (status.stage == Stage::Disconnected)
        return TrackingText::tr("Waiting for a connection to compare %1.").arg(root);
    if (status.stage == Stage::OnRequest)
        return oneAfterTheOther({TrackingText::tr("%1 is compared only on request, last at %2.")
                                     .arg(root, momentText({status.comparedAtMs})),
                                 fromCore(status.watchProblem)});

    return TrackingText::tr("Tracking %1 (%Ln znodes) since %2.", nullptr, int(subtree.timeline().existing()))
        .arg(root, momentText({subtree.timeline().coverage().sinceMs}));
}

QString trackingLoadText(const Tracking& tracking, const TrackedSubtree& subtree, const zk::Error& error) {
    const QString root = trackedRootText(subtree);
    if (!subtree.awaitsKey())
        return TrackingText::tr("Changes to %1 are not being recorded. Cause: %2")
            .arg(root, fromCore(error.sentence()));

    const QString problem =
        tracking.folder() != nullptr ? tracking.folder()->keys().decryptionProblem() : QString();
    if (problem.isEmpty())
        return TrackingText::tr("Waiting for the keychain to decrypt the versions of %1.").arg(root);
    return TrackingText::tr(
               "Changes to %1 are not being recorded. Its versions cannot be decrypted, because %2.")
        .arg(root, problem);
}

QStringList trackingGapsOf(const TrackedSubtree& subtree) {
    const tracking::Timeline& timeline = subtree.timeline();
    QStringList gaps;
    if (timeline.unreadable() > 0)
        gaps += TrackingText::tr("%Ln znodes cannot be read, so their changes and new children are unknown.",
                                 nullptr, int(timeline.unreadable()));
    if (subtree.status().vanished > 0)
        gaps += TrackingText::tr("%Ln new znodes were deleted before they could be read.", nullptr,
                                 int(subtree.status().vanished));
    if (timeline.coverage().droppedUntilMs > 0)
        gaps += TrackingText::tr("Changes until %1 are no longer kept.")
                    .arg(momentText({timeline.coverage().droppedUntilMs}));
    if (timeline.coverage().shortLivedUntilMs > timeline.coverage().droppedUntilMs)
        gaps += TrackingText::tr("Short-lived znodes until %1 are no longer kept.")
                    .arg(momentText({timeline.coverage().shortLivedUntilMs}));
    return gaps;
}

QString trackingStorageText(const Tracking& tracking, const TrackedSubtree& subtree) {
    if (!subtree.store()) return TrackingText::tr("Versions are kept only until you close this connection.");

    if (const std::optional<zk::Error>& error = subtree.storeError()) {
        if (error->code == zk::storage::Errc::Locked)
            return TrackingText::tr("Another tab or console is storing the versions.");
        return TrackingText::tr("New versions cannot be stored. Cause: %1").arg(fromCore(error->sentence()));
    }

    const QString problem = tracking.folder() != nullptr ? tracking.folder()->keys().problem() : QString();
    if (!subtree.lacksKey() || problem.isEmpty()) return {};
    return TrackingText::tr("Secrets and protected values are kept only until you close this connection, "
                            "because %1.")
        .arg(problem);
}

} // namespace

QString trackedRootText(const TrackedSubtree& subtree) {
    return subtree.root().empty() ? TrackingText::tr("an unknown subtree") : displayedName(subtree.root());
}

QString trackingStatusText(const Tracking& tracking) {
    constexpr std::size_t kNamedSubtrees = 2;
    QStringList sentences, storage;
    int unnamed = 0;
    for (const TrackedSubtree* subtree : tracking.subtrees()) {
        if (const std::optional<zk::Error>& error = subtree->loadError()) {
            sentences += trackingLoadText(tracking, *subtree, *error);
            continue;
        }

        const tracking::Tracker::Status& status = subtree->status();
        const QStringList gaps = trackingGapsOf(*subtree);
        const bool isOrdinary = gaps.isEmpty() && status.stage == tracking::Tracker::Stage::Watching &&
                                !status.isComparing && !status.problem;
        if (isOrdinary && std::size_t(sentences.size()) >= kNamedSubtrees)
            ++unnamed;
        else
            sentences += oneAfterTheOther({trackingStageText(*subtree), oneAfterTheOther(gaps)});
        storage += trackingStorageText(tracking, *subtree);
    }

    if (unnamed > 0) sentences += TrackingText::tr("Tracking %Ln further subtrees.", nullptr, unnamed);
    storage.removeDuplicates();
    return oneAfterTheOther(sentences + storage);
}

QString trackingCostText(const Tracking& tracking, const tracking::Cost& cost, bool includesEphemerals) {
    using tracking::Timeline;
    const std::size_t znodes = cost.znodes + (includesEphemerals ? cost.ephemerals : 0);
    const std::size_t bytes = cost.bytes + (includesEphemerals ? cost.ephemeralBytes : 0);

    QStringList reading{
        TrackingText::tr("The console reads %Ln znodes with %1 of values now, and compares them whenever it "
                         "connects. It uses one more session, and one watch on "
                         "ZooKeeper 3.6 or later.",
                         nullptr, int(znodes))
            .arg(sizeText(qint64(bytes)))};
    if (cost.unreadable > 0)
        reading +=
            TrackingText::tr("%Ln znodes cannot be read, so their changes and new children are unknown.",
                             nullptr, int(cost.unreadable));

    const QString limits =
        TrackingText::tr(
            "The subtree may grow to %1 znodes and %2. Up to %3 changes and %4 of earlier values "
            "are kept for %5 days.")
            .arg(countText(tracking::kMaxZnodes), sizeText(tracking::kMaxValueBytes),
                 countText(Timeline::kMaxChanges), sizeText(Timeline::kMaxBytes),
                 QString::number(Timeline::kMaxAge.count()));
    const QString storage =
        tracking.folder() != nullptr
            ? TrackingText::tr("Versions are stored with the undo history, where secrets are encrypted.")
            : TrackingText::tr("Versions are kept only until you close this connection.");
    return oneAfterTheOther(reading) + QStringLiteral("\n\n") + oneAfterTheOther({limits, storage});
}

ReviewRequest restorationRequest(tracking::Restoration restoration, const std::string& root,
                                 std::int64_t atMs) {
    ReviewRequest request =
        writingRequest(Review::Kind::Restore, {root},
                       TrackingText::tr("the versions recorded before %1").arg(dateTimeText({atMs})));
    request.isSimple = restoration.write.znodes->size() == 1;

    if (!restoration.unknown.empty())
        request.warning =
            TrackingText::tr("These znodes are not restored, because their earlier versions are "
                             "not recorded: %1.")
                .arg(pathsText(restoration.unknown));
    if (restoration.ephemerals > 0)
        request.notes +=
            TrackingText::tr("%Ln ephemeral znodes are skipped.", nullptr, int(restoration.ephemerals));
    if (restoration.mayLackShortLived)
        request.notes +=
            TrackingText::tr("Znodes that existed only briefly at that time may not be restored.");

    if (restoration.recreates)
        request.notes +=
            TrackingText::tr("A deleted znode returns with its last recorded ACL. Servers do not report "
                             "changes to ACLs, so check that it is still right.");

    request.produce = producerOf(std::move(restoration.write));
    return request;
}

} // namespace viv
