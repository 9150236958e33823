#include "ui/changes/models/source_review.h"

#include "summary/secret_ranges.h"
#include "summary/secrets.h"
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/common/models/name_display.h"

namespace viv {

static bool seemsToHaveSecret(const plan::Wanted& znode) {
    if (!znode.value || !*znode.value) return false;

    const std::string& bytes = **znode.value;
    return zk::summary::isWholeValueSecret(znode.path, bytes) || zk::summary::withoutSecrets(bytes) != bytes;
}

PathSet possibleAncestorsOf(const std::vector<std::string>& paths,
                            const std::vector<std::string>& candidates) {
    const std::string common = commonParent(paths);
    PathSet found;
    for (const std::string& each : candidates)
        if (zk::tree::isAtOrBelow(each, common) || zk::tree::isAtOrBelow(common, each))
            found.insert(found.end(), each);
    return found;
}

std::vector<Review::Option> SourceReview::options() {
    // Without this option, a source that another client keeps modifying could never be copied.
    std::vector<Option> all = Review::options();
    all.push_back({"skipCheck", Review::tr("Continue even if the &source changes again"),
                   check_ != Check::Required && stage() < Stage::Applying, check_ == Check::Skipped,
                   [this](bool on) { check_ = on ? Check::Skipped : Check::Optional; }});
    return all;
}

void SourceReview::produce() {
    readSource([this](SubtreeContents contents, const zk::Result<void>& result) {
        if (!result) return setStage(Stage::Ended, errorText(result));
        planFor(std::move(contents), {});
    });
}

void SourceReview::planFor(SubtreeContents contents, const QString& status) {
    constexpr std::size_t kBytesPerZnode = 256;
    const auto source = std::make_shared<SubtreeContents>(std::move(contents));
    const auto convert = [source, targets = request().roots] {
        auto states = std::make_shared<const plan::SourceStates>(plan::statesOf(source->znodes));
        return std::pair(std::move(states), plan::requestToWrite(std::move(*source), targets));
    };

    BackgroundTask::run(source->znodes.size() * kBytesPerZnode, attempt(), convert,
                        [this, status](auto converted) {
                            originals_ = std::move(converted.first);
                            prepare(converted.second);
                            planWrite(std::move(converted.second), status);
                        });
}

void SourceReview::planWrite(plan::WriteRequest write, const QString& status) {
    const auto findSecrets = [znodes = write.znodes, isCancelled = stopped()] {
        std::unordered_set<std::string> paths;
        for (const plan::Wanted& znode : *znodes)
            if (!znode.acl && !isCancelled() && seemsToHaveSecret(znode)) paths.insert(znode.path);
        return paths;
    };
    BackgroundTask::run(attempt(), findSecrets,
                        [this, producer = producerOf(std::move(write)), status](auto paths) {
                            secrets_ = std::move(paths);
                            planWith(producer, status);
                        });
}

QString SourceReview::warning() const {
    std::vector<std::string> exposed;
    for (const plan::Row& row : plan().rows)
        if (row.isApplied() && secrets_.contains(row.path) && row.acl != nullptr &&
            zk::acts::letsEveryoneRead(*row.acl))
            exposed.push_back(row.path);

    if (exposed.empty()) return {};
    return Review::tr("The source has no ACLs, so everyone will be able to read these znodes, which seem to "
                      "contain secrets: %1. To prevent that, first protect them or their parent.")
        .arg(pathsText(exposed));
}

void SourceReview::confirm() {
    if (check_ == Check::Skipped) return runPlan();

    setStage(Stage::Checking, Review::tr("Checking the source for changes…"));
    readSource([this](SubtreeContents now, const zk::Result<void>& result) {
        if (result) return compareSource(std::move(now));
        setStage(Stage::Ready,
                 Review::tr("Nothing was written, because the source could not be read again. %1")
                     .arg(errorText(result)));
    });
}

void SourceReview::compareSource(SubtreeContents now) {
    std::vector<std::string> paths = changedSources(plan(), *originals_, now.znodes);
    if (paths.empty()) {
        BackgroundTask::release(std::make_shared<SubtreeContents>(std::move(now)));
        return runPlan();
    }

    // The paths within a folder are not those of any znodes.
    if (now.isFolder) paths = movedFrom(now.roots.front(), paths, request().roots.front());

    check_ = Check::Optional;
    discardPlan();
    planFor(
        std::move(now),
        Review::tr(
            "The source has changed, so nothing was written and this review was updated. Changed znodes: %1.")
            .arg(pathsText(paths)));
}

CopyReview::CopyReview(Session& from, Session& to, std::map<std::string, std::string> targets, Kind kind)
    : SourceReview(to, writingRequest(kind, {})), origin_(&from) {
    for (const auto& entry : targets)
        sourceRoots_.push_back(entry.first);
    sourceRoots_ = withoutDescendants(std::move(sourceRoots_));

    // Both lists are sorted.
    auto root = sourceRoots_.begin();
    for (auto& [source, target] : targets) {
        if (root == sourceRoots_.end() || *root != source) continue;
        editRequest().roots.push_back(std::move(target));
        ++root;
    }
    editRequest().source = from.describe(displayedName(rootsText(sourceRoots_).toStdString()));
    if (&from != &to) connect(&from, &Session::availabilityChanged, this, &Review::changed);
}

std::vector<Review::Option> CopyReview::options() {
    const auto ignoreAcls = [this](bool on) {
        acls_ = on ? Acls::Ignored : Acls::PartlyHidden;
        start();
    };

    std::vector<Option> all = SourceReview::options();
    all.push_back({"valuesOnly", Review::tr("Copy the &values without their ACLs, some of which are hidden"),
                   acls_ != Acls::Visible && request().kind == Kind::Copy, acls_ == Acls::Ignored,
                   ignoreAcls});
    return all;
}

void CopyReview::offerDestinationField() {
    proposedRoots_ = request().roots;
    destination_ = commonParent(proposedRoots_);
}

std::vector<Review::Field> CopyReview::fields() {
    if (!destination_) return {};

    const auto setDestination = [this](const QString& path) {
        destination_ = path.toStdString();
        startAfterTyping();
    };
    return {{"destination", Review::tr("Destination &path"), fromUtf8(*destination_), setDestination}};
}

void CopyReview::produce() {
    if (!destination_) return SourceReview::produce();
    if (const zk::Sentence fault = zk::tree::pathFault(*destination_))
        return setStage(Stage::Idle, fromCore(fault));

    std::vector<std::string> roots = movedFrom(commonParent(proposedRoots_), proposedRoots_, *destination_);
    if (const QString problem = destinationProblem(roots); !problem.isEmpty())
        return setStage(Stage::Idle, problem);

    editRequest().roots = std::move(roots);
    SourceReview::produce();
}

QStringList CopyReview::notes() const {
    if (acls_ != Acls::Ignored) return {};
    return {
        Review::tr("The source's ACLs are not copied, so only the destination's ACLs protect the values.")};
}

void CopyReview::readSource(const OnSubtreesRead& done) {
    const auto progressed = [this](const QString& text) {
        if (stage() == Stage::Reading) setStage(Stage::Reading, text);
    };
    const auto finished = [this, done](SubtreeContents contents, const zk::Result<void>& result) {
        if (contents.hasHiddenAcls) acls_ = Acls::PartlyHidden;
        done(std::move(contents), result);
    };
    readSubtreesOf(origin_, sourceRoots_, {.valuesOnly = acls_ == Acls::Ignored}, attempt(), finished,
                   progressed);
}

// Another connection may lead to the same tree, so a source below the destination is always spared.
void CopyReview::prepare(plan::WriteRequest& write) {
    write.findsExtras = true;

    const PathSet targets = possibleAncestorsOf(sourceRoots_, request().roots);
    for (const std::string& root : sourceRoots_)
        if (root != "/" && containsAncestor(targets, zk::tree::parentOf(root))) write.spared.insert(root);
}

} // namespace viv
