#include "ui/changes/models/replace_review.h"

#include "shell/replacement.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/value_display.h"

namespace viv {

ReplaceReview::ReplaceReview(Session& session, const std::vector<std::string>& roots)
    : Review(session, writingRequest(Kind::Replace, withoutDescendants(roots))) {}

void ReplaceReview::start() {
    values_.reset();
    Review::start();
}

bool ReplaceReview::canRetry() const {
    return Review::canRetry() || (stage() == Stage::Ready && model().totals().withheld > 0);
}

std::vector<Review::Field> ReplaceReview::fields() {
    const auto field = [this](const char* name, const QString& label, std::string& text) {
        return Field{name, label, fromUtf8(text), [this, &text](const QString& typed) {
                         text = typed.toStdString();
                         replaced_.clear();
                         startAfterTyping();
                     }};
    };
    return {field("oldText", Review::tr("&Find"), replacement_.oldText),
            field("newText", Review::tr("Replace &with"), replacement_.newText)};
}

std::vector<Review::Option> ReplaceReview::options() {
    std::vector<Option> all = Review::options();
    const auto add = [&](const char* name, const QString& label, bool& flag) {
        const auto set = [this, &flag](bool on) {
            flag = on;
            Review::start();
        };
        all.push_back({name, label, true, flag, set, true});
    };
    add("ignoreCase", Review::tr("&Ignore case"), replacement_.ignoresCase);
    add("regex", Review::tr("Regular e&xpression"), replacement_.isRegex);
    return all;
}

QStringList ReplaceReview::notes() const {
    QStringList lines;
    if (canRetry()) lines += Review::tr("To replace the text in the current values, click Retry.");
    if (zk::summary::firstMaskedLine(replacement_.newText))
        lines += fromCore(zk::Core::tr("Warning: The data contains the mask *** in place of a secret."));
    return lines;
}

void ReplaceReview::produce() {
    if (replacement_.oldText.empty())
        return setStage(Stage::Idle, Review::tr("Enter the text to find in the values."));
    if (const auto replacer = makeReplacer(replacement_); !replacer)
        return setStage(Stage::Idle, fromCore(replacer.error().sentence()));
    if (values_) return planReplacement();

    const auto finished = [this](SubtreeContents contents, const zk::Result<void>& result) {
        if (!result) return setStage(Stage::Ended, errorText(result));
        values_ = std::make_shared<const SubtreeContents>(std::move(contents));
        planReplacement();
    };
    readSubtreesOf(session(), request().roots, {.valuesOnly = true}, attempt(), finished,
                   [this](const QString& text) { setStage(Stage::Reading, text); });
}

void ReplaceReview::planReplacement() {
    const auto replace = [values = values_, wanted = replacement_, done = replaced_, isCancelled = stopped(),
                          codecs = decoderFor(ZnodeEdits::of(*session()).choices())] {
        SubtreeContents source = *values;
        std::erase_if(source.znodes, [&](const Image& znode) { return done.contains(znode.path); });
        return requestToReplace(
            std::move(source), wanted,
            [&](const auto& path, const auto& bytes) { return shellText(codecs(bytes, path)); },
            [&](const auto& path, const auto& bytes, const auto& text) {
                return shellBytes(codecs(bytes, path), text);
            },
            isCancelled);
    };

    BackgroundTask::run(attempt(), replace, [this](zk::Result<plan::WriteRequest> write) {
        if (!write) return setStage(Stage::Idle, fromCore(write.error().sentence()));
        planWith(producerOf(std::move(*write)));
    });
}

void ReplaceReview::conclude(const RunResult& result) {
    values_.reset();
    for (std::size_t index = 0; index < result.outcomes.size(); ++index)
        if (const plan::Outcome outcome = result.outcomes[index];
            outcome == plan::Outcome::Applied || outcome == plan::Outcome::Unknown)
            replaced_.insert(result.plan->rows[index].path);
    Review::conclude(result);
}

} // namespace viv
