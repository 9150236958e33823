#include "ui/changes/models/download_review.h"

#include "subtrees/subtree_reading.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"

#include <QDir>

namespace viv {

DownloadReview::DownloadReview(Session& session, const std::string& root, const QString& folder,
                               bool valuesOnly)
    : Review(session, {.kind = Kind::Download,
                       .title = Review::tr("Download %1"),
                       .roots = {root},
                       .source = QDir::toNativeSeparators(folder),
                       .completionLabel = Review::tr("Finish")}),
      folder_(folder), omitsAcls_(valuesOnly) {}

QStringList DownloadReview::notes() const {
    QStringList lines;
    if (download_ && download_->unchanged > 0)
        lines += Review::tr("%Ln files are up to date.", nullptr, int(download_->unchanged));
    lines += Review::tr("A folder stores ACLs without their password digests. To back up protected znodes, "
                        "export them to a file.");
    return lines;
}

Review::ValueReader DownloadReview::valueReader() const {
    return [folder = folder_.toStdString(), root = request().roots.front()](const std::string& path) {
        return zk::formats::readFolderValue(folder, root, path);
    };
}

void DownloadReview::produce() {
    const auto finished = [this](SubtreeContents contents, const zk::Result<void>& result) {
        if (!result) return setStage(Stage::Ended, errorText(result));
        compareWithFolder(std::make_shared<zk::formats::Download>(zk::formats::Download{
            folder_.toStdString(), std::make_shared<const SubtreeContents>(std::move(contents))}));
    };
    readSubtreesOf(session(), request().roots, {.valuesOnly = omitsAcls_, .keepsHiddenAcls = true}, attempt(),
                   finished, [this](const QString& text) { setStage(Stage::Reading, text); });
}

void DownloadReview::compareWithFolder(const SharedDownload& download) {
    const auto compared = [this, download](zk::Result<plan::Plan> made) {
        if (!made) return setStage(Stage::Ended, fromCore(made.error().sentence()));
        download_ = download;
        showPlan(std::move(*made));
    };
    const auto loaded = [this, download, compared](const KnownFolders::Record& record) {
        BackgroundTask::run(
            attempt(),
            [download, record, isCancelled = stopped()] {
                return planDownload(*download, record, isCancelled);
            },
            compared);
    };

    setStage(Stage::Reading, Review::tr("Reading %1…").arg(request().source));
    KnownFolders::of(*session()).load(folder_, request().roots.front(), attempt(), loaded);
}

void DownloadReview::confirm() {
    beginApplying(Review::tr("Writing %1…").arg(request().source));
    BackgroundTask::run(
        attempt(),
        [download = download_, shown = model().sharedPlan(), isCancelled = stopped()] {
            return applyDownload(*download, *shown, isCancelled);
        },
        [this](const zk::Result<zk::formats::DownloadResult>& result) { finish(result); });
}

// The user must see how many files have been changed.
bool DownloadReview::stop() {
    if (stage() != Stage::Applying) return Review::stop();
    requestStop();
    return false;
}

void DownloadReview::finish(const zk::Result<zk::formats::DownloadResult>& result) {
    if (!result)
        return report(
            fromCore(zk::Core::tr("The export to %1 failed: %2", folder_.toStdString(), result.error())), {});

    KnownFolders::of(*session())
        .update(folder_, request().roots.front(),
                [source = download_->source, written = result->report](const KnownFolders::Record& before) {
                    return recordAfterDownload(before, *source, written);
                });

    resultText_ = Review::tr("Changed %Ln files in %1.", nullptr, int(result->applied)).arg(request().source);
    if (result->problems.empty()) return Q_EMIT succeeded();

    std::vector<Annotation> problems;
    for (const Omission& problem : result->problems)
        problems.push_back({problem.path, Review::tr("Skipped"), problem.reason});
    const QString skipped = Review::tr("%Ln znodes were skipped.", nullptr, int(problems.size()));
    report(oneAfterTheOther({resultText_, skipped}), std::move(problems));
}

} // namespace viv
