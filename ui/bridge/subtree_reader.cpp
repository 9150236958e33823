#include "ui/bridge/subtree_reader.h"

#include "ui/bridge/error_text.h"
#include "ui/bridge/progress.h"
#include "ui/bridge/text.h"

#include <atomic>

namespace viv {

namespace {

// Receives the results of one reading. Destroying it cancels the reading.
struct SubtreeReader : QObject {
    using QObject::QObject;
    ~SubtreeReader() override { *hasEnded = true; }

    const std::shared_ptr<std::atomic<bool>> hasEnded = std::make_shared<std::atomic<bool>>(false);

    Q_DECLARE_TR_FUNCTIONS(SubtreeReader)
};

QString emptySourceText(const SubtreeContents& contents) {
    if (!contents.unread.empty()) return readingFailureText(contents.unread.front());
    return contents.ephemerals > 0
               ? SubtreeReader::tr("There is nothing to copy, because ephemeral znodes cannot be copied.")
               : SubtreeReader::tr("The znodes no longer exist, or are reserved for ZooKeeper.");
}

} // namespace

QString skippedZnodesText(const SubtreeContents& branch) {
    QStringList sentences;
    if (branch.ephemerals > 0)
        sentences +=
            SubtreeReader::tr("%Ln ephemeral znodes are skipped, because they belong to their sessions.",
                              nullptr, int(branch.ephemerals));
    if (branch.leftOut > 0)
        sentences += SubtreeReader::tr("%Ln znodes are skipped, because they could not be read. %1", nullptr,
                                       int(branch.leftOut))
                         .arg(branch.unread.empty() ? QString() : failureSentence(branch.unread.front()));
    sentences += fromCore(omittedQuotasWarning(branch));
    return oneAfterTheOther(sentences);
}

QString readingFailureText(const Failure& failure) {
    if (zk::client::is(failure.error, zk::jute::ErrorCode::NoNode))
        return SubtreeReader::tr("%1 does not exist.").arg(fromUtf8(failure.path));
    return isTooLarge(failure.error) ? fromCore(failure.error.sentence()) : failureSentence(failure);
}

void readSubtreesOf(Session* session, const std::vector<std::string>& roots, SubtreeReading options,
                    QObject* receiver, const OnSubtreesRead& done,
                    const std::function<void(const QString& text)>& progressed) {
    auto* reader = new SubtreeReader(receiver);
    const auto end = [reader, done](SubtreeContents contents, const zk::Result<void>& result) {
        if (reader->hasEnded->exchange(true)) return;
        reader->deleteLater();
        done(std::move(contents), result);
    };

    const auto closed = guarded(
        reader, [end] { end({}, translatedError(SubtreeReader::tr("The connection has been closed."))); });
    if (session == nullptr) return closed();
    QObject::connect(session, &QObject::destroyed, reader, [closed] { closed(); });
    QObject::connect(session, &Session::renewed, reader, [end] {
        end({}, translatedError(
                    SubtreeReader::tr("The session expired while the znodes were being read. Try again.")));
    });

    using Counts = std::pair<std::size_t, std::size_t>;
    const auto counts = std::make_shared<Counts>(); // It belongs to the session's thread.
    options.stopped = [flag = reader->hasEnded] { return flag->load(); };
    options.progressed = [counts](std::size_t listed, std::size_t read) { *counts = {listed, read}; };
    const auto finished = guarded(reader, [end](OrFailure<SubtreeContents> contents) {
        if (!contents) return end({}, translatedError(readingFailureText(contents.error())));
        if (contents->znodes.empty()) return end(*contents, translatedError(emptySourceText(*contents)));
        end(std::move(*contents), {});
    });
    session->use([paths = roots, options, finished](zk::client::Client& client) {
        readSubtrees(client, paths, options, finished);
    });

    const auto show = [reader, progressed, root = fromUtf8(roots.front())](const Counts& now) {
        if (*reader->hasEnded) return false;
        progressed(
            now.second == 0
                ? SubtreeReader::tr("Listing %1: %Ln znodes so far.", nullptr, int(now.first)).arg(root)
                : SubtreeReader::tr("Reading %1: %2 of %Ln znodes.", nullptr, int(now.first))
                      .arg(root, countText(now.second)));
        return true;
    };
    if (progressed) follow(*session, reader, [counts] { return *counts; }, show);
}

} // namespace viv
