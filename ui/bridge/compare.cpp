#include "ui/bridge/compare.h"

#include "acts/compare_apply.h"
#include "formats/subtree_file.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "undo/history.h"

#include <QFileInfo>

namespace viv {
namespace {

constexpr int kCompareProgressMs = 100;

bool reachSameTree(const Session& left, const Session& right) {
    const auto keyOf = [](const zk::client::Options& options) {
        return zk::undo::historyKey(options.connect, options.tunnel ? options.tunnel->host : std::string());
    };
    return keyOf(left.options()) == keyOf(right.options());
}

} // namespace

ComparisonJob::ComparisonJob(Request request, QObject* parent)
    : QObject(parent), request_(std::move(request)) {
    progressTimer_.setSingleShot(true);
    progressTimer_.setInterval(kCompareProgressMs);
    connect(&progressTimer_, &QTimer::timeout, this, &ComparisonJob::progressed);

    for (const WhichSide side : kBothSides) {
        if (session(side) == nullptr) continue;
        connect(session(side), &QObject::destroyed, this, [this, name = session(side)->name()] {
            fail(
                tr("The connection “%1” was closed. Choose another connection and compare again.").arg(name));
        });
        connect(session(side), &Session::renewed, this, [this] {
            if (running_) fail(tr("The session expired during the comparison. Compare again."));
        });
    }

    QTimer::singleShot(0, this, request_.file.isEmpty() ? &ComparisonJob::start : &ComparisonJob::openFile);
}

QString ComparisonJob::describe(WhichSide side, const std::string& relative) const {
    const QString path = fromUtf8(scope_.pathOn(side, relative));
    if (session(side) != nullptr) return session(side)->describe(path);
    return tr("%1: %2").arg(QFileInfo(request_.file).fileName(), path);
}

void ComparisonJob::openFile() {
    BackgroundTask::run(
        this, [name = request_.file.toStdString()] { return zk::formats::openSubtreeFile(name); },
        [this](zk::formats::SubtreeFile file) {
            if (file.problem) return fail(fromCore(file.problem));
            file_ = std::make_shared<const SubtreeContents>(std::move(file.branch));
            start();
        });
}

void ComparisonJob::start() {
    if (!running_) return;
    PerSide<std::string>& roots = scope_.roots = request_.paths;
    if (roots.right.empty() && file_ && (roots.left.empty() || !fileContains(*file_, roots.left)))
        roots.right = commonParent(file_->roots);
    if (roots.left.empty()) roots.left = roots.right.empty() ? "/" : roots.right;
    if (roots.right.empty()) roots.right = roots.left;
    scope_.sameTree = !file_ && reachSameTree(*session(WhichSide::Left), *session(WhichSide::Right));
    if (session(WhichSide::Left) == session(WhichSide::Right) && roots.left == roots.right)
        return fail(tr("Both sides are the same subtree. Choose another connection or another path."));

    scope_.files.right = file_;
    PerSide<SideReader> readers;
    for (const WhichSide side : kBothSides) {
        if (session(side) != nullptr) scope_.chroots[side] = session(side)->options().connect.chroot;

        // The server that responds may lag behind the leader.
        if (session(side) != nullptr)
            session(side)->use(
                [root = roots[side]](zk::client::Client& client) { client.sync(root, [](const auto&) {}); });
        readers[side] = [this, side](ZnodeQueries queries, Session::Done<ZnodeReplies> done) {
            query(side, std::move(queries), std::move(done));
        };
    }
    // The comparison advances only in the callbacks of query(), so it cannot use `this` after its end.
    CompareOptions options{[this] { return !running_; },
                           [this](const CompareResult& counts) {
                               counts_ = counts;
                               if (!progressTimer_.isActive()) progressTimer_.start();
                           }};
    compareSubtrees(scope_, std::move(readers), std::move(options),
                    [this](zk::Result<CompareResult> result) { finish(std::move(result)); });
}

void ComparisonJob::query(WhichSide side, ZnodeQueries queries, Session::Done<ZnodeReplies> done) {
    const auto batch = std::make_shared<ZnodeQueries>(std::move(queries));
    if (session(side) != nullptr)
        session(side)->use([batch, answered = guarded(this, std::move(done))](zk::client::Client& client) {
            queryServer(client, std::move(*batch), answered);
        });
    else if (side == WhichSide::Right && file_)
        BackgroundTask::run(
            this, [file = file_, batch] { return queryFile(*file, *batch); }, std::move(done));
}

ComparisonJob::Reader ComparisonJob::readerOf(WhichSide side, std::vector<std::string> paths) const {
    const auto shared = std::make_shared<const std::vector<std::string>>(std::move(paths));
    const std::string& root = scope_.roots[side];

    if (side == WhichSide::Right && file_)
        return [file = file_, root, shared](QObject* receiver, const OnSubtreesRead& done) {
            BackgroundTask::run(
                receiver, [file, root, shared] { return pickFromFile(*file, root, *shared); },
                [done](auto picked) { done(std::move(picked), {}); });
        };

    return [source = request_.sessions[side], root, shared](QObject* receiver, const OnSubtreesRead& done) {
        readSubtreesOf(source, *shared, {.recursive = false}, receiver,
                       [root, done](SubtreeContents read, const zk::Result<void>& result) {
                           read.roots = {root};
                           done(std::move(read), result);
                       });
    };
}

void ComparisonJob::finish(zk::Result<CompareResult> result) {
    if (!running_) return;
    if (!result) {
        const QString cause = fromCore(result.error().sentence());
        if (zk::client::is(result.error(), zk::jute::ErrorCode::NoNode)) return fail(cause);
        return fail(tr("The comparison did not finish. Check both connections and compare again. Cause: %1")
                        .arg(cause));
    }
    running_ = false;
    progressTimer_.stop();
    std::vector<Difference> differences = std::exchange(result->differences, {});
    counts_ = *result;
    Q_EMIT finished(differences);
}

void ComparisonJob::fail(const QString& problem) {
    running_ = false;
    progressTimer_.stop();
    if (!std::exchange(failed_, true)) Q_EMIT failed(problem);
}

} // namespace viv
