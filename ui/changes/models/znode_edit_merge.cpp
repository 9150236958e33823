// The part of ZnodeEdit that merges an edit with another client's change, and retries the save.
#include "ui/changes/models/znode_edit.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/value/models/value_merge.h"

namespace viv {
namespace {

struct MergedValue {
    ZnodeEdit::Document document; // Null after a conflict or an error.
    QString error;                // Why the text could not be encoded.
    std::optional<Fault> fault;   // A syntax error that the server's version does not have.
};

MergedValue mergedValueOf(const std::optional<std::string>& text, const ValueDocument& theirs) {
    if (!text) return {};
    const BytesOrWhy bytes = theirs.ofText(*text);
    if (!bytes) return {nullptr, bytes.why, {}};
    const auto document = std::make_shared<const ValueDocument>(bytes.bytes, theirs.reading());
    const Syntax syntax = theirs.reading().syntax;
    return {document, {}, faultOf(theirs.text(), syntax) ? std::nullopt : faultOf(document->text(), syntax)};
}

} // namespace

void ZnodeEdit::takeMerged(const zk::client::Data& theirs, std::string text) {
    applyMerge(theirs, [text = std::move(text)] { return std::optional(text); });
}

void ZnodeEdit::mergeAndSave(const zk::client::Data& theirs, std::string text) {
    mergesLeft_ = kMergeAttempts;
    takeMerged(theirs, std::move(text));
}

void ZnodeEdit::stopMerging() {
    if (std::exchange(mergesLeft_, 0) > 0) Q_EMIT changed();
}

void ZnodeEdit::abandonMerge() {
    mergesLeft_ = 0;
    Q_EMIT changed();
    Q_EMIT overtaken();
}

void ZnodeEdit::mergeAgain(const Conflict& conflict) {
    // A znode that was deleted and created again is not a later version of this one.
    if (!conflict.isText || conflict.theirs.stat.czxid != base_.stat.czxid) return abandonMerge();
    applyMerge(conflict.theirs, [conflict] {
        const ValueMerge merge(conflict.baseText, conflict.mineText, conflict.theirText);
        return merge.conflicts() == 0 ? std::optional(merge.text()) : std::nullopt;
    });
}

void ZnodeEdit::applyMerge(const zk::client::Data& theirs,
                           std::function<std::optional<std::string>()> merge) {
    underWay_ = true;
    BackgroundTask::run(
        size() + (theirs.bytes ? theirs.bytes->size() : 0), this,
        [merge = std::move(merge), bytes = theirs.bytes, reading = reading()] {
            return mergedValueOf(merge(), ValueDocument(bytes, reading));
        },
        [this, theirs, edits = count_.edits, mine = ++decoding_](const MergedValue& merged) {
            if (mine != decoding_) return stopMerging();
            underWay_ = false;
            if (edits != count_.edits) return Q_EMIT changed();
            if (!merged.error.isEmpty())
                Q_EMIT refused(tr("%1 was not saved. %2").arg(fromUtf8(path_), merged.error));
            if (!merged.document) return abandonMerge();
            rebase(theirs);
            setDocument(merged.document);
            if (!isMerging()) return;
            if (modified() && !merged.fault)
                return write(
                    std::make_shared<const Prepared>(Prepared{document_->raw(), document_, nullptr, count_}));
            stopMerging();
            // If there is no syntax error, the merged value equals `theirs` and nothing needs to be written.
            // Reload, because `theirs` may be out of date.
            merged.fault ? Q_EMIT faulty(*merged.fault) : reload();
        });
    if (underWay_) Q_EMIT changed();
}

} // namespace viv
