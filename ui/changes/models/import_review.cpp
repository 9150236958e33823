#include "ui/changes/models/import_review.h"

#include "base/error_message.h"
#include "formats/folder_acls.h"
#include "formats/import_destination.h"
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/known_folders.h"

#include <QCryptographicHash>
#include <QDir>

namespace viv {

// Returns a hash of the file's bytes. It is empty for a folder, a pipe, or a file that cannot be imported.
static QByteArray exportFileDigest(const QString& name) {
    QFile file(name);
    QCryptographicHash hash(QCryptographicHash::Blake2b_256);
    const bool isRead = QFileInfo(name).isFile() &&
                        std::cmp_less_equal(file.size(), zk::formats::kSubtreeFileLimit) &&
                        file.open(QIODevice::ReadOnly) && hash.addData(&file);
    return isRead ? hash.result() : QByteArray();
}

ImportReview::ImportReview(Session& session, const QString& file, std::string parent)
    : SourceReview(session, writingRequest(Kind::Import, {"…"}, QDir::toNativeSeparators(file))), file_(file),
      parent_(std::move(parent)), destination_(KnownFolders::of(session).znodeOf(file, parent_)) {}

std::vector<Review::Field> ImportReview::fields() {
    const auto setDestination = [this](const QString& path) {
        destination_ = path.toStdString();
        startAfterTyping();
    };
    return {{"place", Review::tr("Destination &path"), fromUtf8(destination_.value_or("")), setDestination}};
}

QStringList ImportReview::notes() const {
    QStringList lines{warning_};
    if (isFolder_) lines += fromCore(zk::formats::missingDigestsAdvice(plan()));
    if (isUnknownFolder_ && plan().summary.changes > 0)
        lines += Review::tr("The console has no record of this folder at this path, so it cannot tell "
                            "whether a value on the server is newer than its file.");
    return lines;
}

// The digest is computed first, so that it also reveals a change during parsing.
void ImportReview::readSource(const OnSubtreesRead& done) {
    using Opened = std::pair<QByteArray, zk::formats::SubtreeFile>;
    const auto open = [name = file_, isCancelled = stopped()] {
        return Opened{exportFileDigest(name), zk::formats::openFileOrFolder(name.toStdString(), isCancelled)};
    };
    BackgroundTask::run(attempt(), open, [this, done](Opened opened) {
        zk::formats::SubtreeFile& file = opened.second;
        if (!file.problem) digest_ = opened.first;
        warning_ = fromCore(zk::formats::joinWarnings(file.warning, file.importWarning));
        done(std::move(file.branch), zk::toResult(file.problem));
    });
}

void ImportReview::setPlacement(std::string place, std::string destination) {
    place_ = std::move(place);
    destination_ = std::move(destination);
}

void ImportReview::planFor(SubtreeContents contents, const QString& status) {
    const std::string place = place_.value_or(commonParent(contents.roots));
    if (!destination_ && !parent_.empty()) destination_ = zk::tree::join(parent_, zk::tree::nameOf(place));
    if (!destination_) {
        const auto stored = zk::formats::defaultDestination(contents, session()->options().connect.chroot);
        if (!stored) return setStage(Stage::Idle, fromCore(stored.error().sentence()));
        destination_ = *stored;
    }
    if (const zk::Sentence fault = zk::tree::pathFault(*destination_))
        return setStage(Stage::Idle, fromCore(fault));

    editRequest().roots = movedFrom(place, contents.roots, destination_.value());
    isFolder_ = contents.isFolder;
    if (isFolder_) return planUpload(std::move(contents), status);
    SourceReview::planFor(std::move(contents), status);
}

void ImportReview::planUpload(SubtreeContents contents, const QString& status) {
    KnownFolders* const folders = &KnownFolders::of(*session());
    editRequest().title = Review::tr("Upload to %1");
    folders->recordUploads(editRequest(), file_, zk::formats::recordAfterUpload);

    const auto held = std::make_shared<SubtreeContents>(std::move(contents));
    folders->load(
        file_, request().roots.front(), attempt(), [this, held, status](KnownFolders::Record record) {
            isUnknownFolder_ = record.empty();
            editRequest().adjust = [agreed = std::make_shared<const KnownFolders::Record>(std::move(record))](
                                       plan::Plan& made) { zk::formats::markServerChanges(made, *agreed); };
            SourceReview::planFor(std::move(*held), status);
        });
}

// Parsing an unchanged file again would hold its values in memory twice.
void ImportReview::confirm() {
    if (digest_.isEmpty()) return SourceReview::confirm();

    setStage(Stage::Checking, Review::tr("Checking the source for changes…"));
    BackgroundTask::run(attempt(), std::bind_front(exportFileDigest, file_), [this](const QByteArray& now) {
        if (now == digest_) return runPlan();
        SourceReview::confirm();
    });
}

} // namespace viv
