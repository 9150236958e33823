#include "ui/bridge/subtree_reader.h"

#include "ui/bridge/text.h"

#include <QLocale>

namespace viv {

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
    return oneAfterTheOther(sentences);
}

SubtreeReader::SubtreeReader(Session& session, std::vector<std::string> roots, QObject* parent,
                             bool valuesOnly)
    : QObject(parent), walk_(new Subtree(session, std::move(roots), this, kMaxZnodes)) {
    read_->valuesOnly = valuesOnly;
    connect(walk_, &Subtree::progressed, this, &SubtreeReader::pollProgress);
}

QString SubtreeReader::progressText() const {
    const QString root = fromUtf8(walk_->roots().front());
    if (walk_->stage() == Subtree::Stage::Counting)
        return tr("Listing %1: %Ln znodes so far.", nullptr, int(walk_->report().inspected)).arg(root);
    return tr("Reading %1: %2 of %Ln znodes.", nullptr, int(walk_->found()))
        .arg(root, countText(walk_->done()));
}

void SubtreeReader::pollProgress() {
    switch (walk_->stage()) {
    case Subtree::Stage::Counted:
        if (walk_->survey().bytes <= kMaxBytes) return walk_->perform(reading(read_));
        return end(tr("The values total more than %1. Choose a smaller subtree.")
                       .arg(QLocale().formattedDataSize(kMaxBytes, 0, QLocale::DataSizeTraditionalFormat)));
    case Subtree::Stage::Finished: return end({});
    case Subtree::Stage::Cancelled: return end(tr("The operation was stopped. Nothing was changed."));
    case Subtree::Stage::Failed: return end(walk_->problem());
    case Subtree::Stage::TooMany:
        return end(tr("There are more than %1 znodes. Choose a smaller subtree.").arg(countText(kMaxZnodes)));
    default: Q_EMIT progressed();
    }
}

void SubtreeReader::end(const QString& problem) {
    if (std::exchange(ended_, true)) return;
    if (problem.isEmpty()) branch_ = subtreeContentsOf(walk_->roots(), std::move(*read_), walk_->report());
    QString why = problem;
    if (why.isEmpty() && branch_.znodes.empty())
        why = branch_.unread.empty()
                  ? tr("There is nothing to copy, because ephemeral znodes cannot be copied.")
                  : failureSentence(branch_.unread.front());
    Q_EMIT finished(branch_, why);
}

} // namespace viv
