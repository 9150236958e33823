#include "ui/changes/models/compare_review.h"

#include "client/typed_input.h"
#include "health/ownership.h"
#include "tree/path.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/route.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/import_review.h"

#include <QDir>

namespace viv {
namespace {

bool reachSameTree(const Session& first, const Session& second) {
    return Route(first.options()) == Route(second.options());
}

// A copy spares the children of its destination if its source has none, but a comparison must list them.
void listAllExtras(plan::WriteRequest& write) {
    write.findsExtras = true;
    write.extrasProblem = {};
}

void nameEndsByRole(ReviewRequest& request) {
    request.sourceName = Review::tr("Source");
    request.destinationName = Review::tr("Destination");
}

class IdleComparison : public Review {
  public:
    IdleComparison(Session& session, QString status)
        : Review(session, writingRequest(Kind::Copy, {"/"})), reason_(std::move(status)) {
        editRequest().isComparison = true;
    }

  protected:
    void produce() override { setStage(Stage::Idle, reason_); }

  private:
    const QString reason_;
};

class SessionComparison : public CopyReview {
  public:
    SessionComparison(const ComparisonSource& source, Session& destination, const std::string& path)
        : CopyReview(*source.session, destination, {{source.path, path}}) {
        editRequest().isComparison = true;
        editRequest().unexamined = {source.warning};

        const QString from = source.session->name(), to = destination.name();
        const bool namesDiffer = !from.isEmpty() && !to.isEmpty() && from != to;
        editRequest().sourceName = namesDiffer ? from : fromUtf8(source.path);
        editRequest().destinationName = namesDiffer ? to : fromUtf8(path);
        if (!namesDiffer && source.path == path) nameEndsByRole(editRequest());

        if (source.path == path || !reachSameTree(*source.session, destination)) return;
        if (zk::tree::isAtOrBelow(path, source.path))
            overlap_ = path;
        else if (zk::tree::isAtOrBelow(source.path, path))
            overlap_ = movedFrom(path, {source.path}, source.path).front();
    }

  protected:
    void readSource(const OnSubtreesRead& done) override {
        // The servers that respond may lag behind their leaders.
        for (Session* end : {origin(), session()})
            if (end != nullptr)
                end->use([](zk::client::Client& client) { client.sync("/", [](const auto&) {}); });

        CopyReview::readSource([this, done](SubtreeContents contents, const zk::Result<void>& result) {
            const auto overlaps = [this](const Image& znode) {
                return zk::tree::isAtOrBelow(znode.path, *overlap_);
            };
            if (overlap_ && std::erase_if(contents.znodes, overlaps) > 0)
                contents.omissions.push_back(
                    {*overlap_, zk::Core::tr("it overlaps the other end of the comparison"), true});
            done(std::move(contents), result);
        });
    }

    void prepare(plan::WriteRequest& write) override {
        CopyReview::prepare(write);
        listAllExtras(write);
    }

  private:
    // If one end is inside the other, this subtree of the source is the destination, or would be written
    // into the source.
    std::optional<std::string> overlap_;
};

// Removes everything that is outside a subtree.
void narrowToSubtree(SubtreeContents& contents, const std::string& root) {
    const auto isOutside = [&root](const std::string& path) { return !zk::tree::isAtOrBelow(path, root); };
    if (std::erase_if(contents.znodes, [&](const Image& znode) { return isOutside(znode.path); }) == 0)
        return;

    std::erase_if(contents.quotas, isOutside);
    std::erase_if(contents.omissions, [&](const Omission& omission) {
        return omission.path.starts_with('/') && isOutside(omission.path);
    });

    std::vector<std::string> paths;
    for (const Image& znode : contents.znodes)
        paths.push_back(znode.path);
    contents.roots = withoutDescendants(std::move(paths));
}

class FileComparison : public ImportReview {
  public:
    FileComparison(const ComparisonSource& source, Session& destination, const std::string& path)
        : ImportReview(destination, source.file, {}), pathInFile_(source.path), target_(path) {
        editRequest().isComparison = true;
        editRequest().sourceName = QDir(source.file).dirName();
        editRequest().destinationName = destination.name().isEmpty() ? fromUtf8(path) : destination.name();
    }

    std::vector<Field> fields() override { return {}; }
    QStringList notes() const override { return ImportReview::notes() << placementNote_; }

  protected:
    void readSource(const OnSubtreesRead& done) override {
        ImportReview::readSource([this, done](SubtreeContents contents, const zk::Result<void>& result) {
            if (!result) return done({}, result);

            if (pathInFile_.empty()) pathInFile_ = defaultPathIn(contents);
            narrowToSubtree(contents, pathInFile_);
            if (contents.znodes.empty())
                return done({}, translatedError(
                                    Review::tr("The file does not contain %1.").arg(fromUtf8(pathInFile_))));
            done(std::move(contents), {});
        });
    }

    void planFor(SubtreeContents contents, const QString& status) override {
        setPlacement(pathInFile_, target_);
        if (!contents.isFolder && pathInFile_ != target_)
            placementNote_ = Review::tr("The path in the file is %1.").arg(fromUtf8(pathInFile_));

        editRequest().unexamined.clear();
        if (contents.roots != std::vector{pathInFile_})
            editRequest().unexamined +=
                Review::tr("Only the subtrees that the file contains were compared: %1.")
                    .arg(rootsText(contents.roots));
        ImportReview::planFor(std::move(contents), status);
    }

    void prepare(plan::WriteRequest& write) override { listAllExtras(write); }

  private:
    std::string defaultPathIn(const SubtreeContents& contents) const {
        const auto isInTarget = [this](const Image& znode) {
            return zk::tree::isAtOrBelow(znode.path, target_);
        };
        const bool hasTarget = !contents.isFolder && std::ranges::any_of(contents.znodes, isInTarget);
        return hasTarget || contents.roots.empty() ? target_ : commonParent(contents.roots);
    }

    std::string pathInFile_;
    const std::string target_;
    QString placementNote_;
};

// Returns why these ends cannot be compared, or an empty string.
QString problemOfEnds(const ComparisonSource& source, const Session& destination, const std::string& path) {
    const bool hasDefaultPath = source.session == nullptr && source.path.empty();
    for (const std::string& each : {hasDefaultPath ? path : source.path, path})
        if (const zk::Sentence fault = zk::tree::pathFault(each))
            return Review::tr("“%1” is not a valid path: %2").arg(fromUtf8(each), fromCore(fault));

    if (source.session == nullptr && source.file.isEmpty())
        return Review::tr("Choose the export file or the folder to compare.");
    if (source.session == &destination && source.path == path)
        return Review::tr("Both ends are the same subtree. Choose another connection or another path.");
    return {};
}

} // namespace

QString pastPathOn(const Session& connection, const std::string& path) {
    const std::string& chroot = connection.options().connect.chroot;
    if (chroot.empty()) return fromUtf8(path);
    return fromUtf8(zk::health::pathInChroot(zk::client::withoutTrailingSlash(path), chroot).value_or(""));
}

std::unique_ptr<Review> comparisonOf(const ComparisonSource& source, Session& destination,
                                     const std::string& path) {
    if (const QString problem = problemOfEnds(source, destination, path); !problem.isEmpty())
        return idleComparison(destination, problem);
    if (source.session == nullptr) return std::make_unique<FileComparison>(source, destination, path);
    return std::make_unique<SessionComparison>(source, destination, path);
}

std::unique_ptr<Review> idleComparison(Session& destination, const QString& status) {
    return std::make_unique<IdleComparison>(destination, status);
}

} // namespace viv
