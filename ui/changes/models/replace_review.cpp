#include "ui/changes/models/replace_review.h"

#include "lines/line_diff.h"
#include "queries/search_scope.h"
#include "summary/secret_ranges.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/subtree_reader.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/review_requests.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/value/models/value_display.h"
#include "values/replacement.h"

#include <algorithm>

namespace viv {

static PathSet possiblyReplacedIn(const std::vector<RunResult>& runs) {
    PathSet paths;
    for (const RunResult& run : runs)
        for (std::size_t index = 0; index < run.outcomes.size(); ++index)
            if (run.outcomes[index] == plan::Outcome::Applied ||
                run.outcomes[index] == plan::Outcome::Unknown)
                paths.insert(run.plan->rows[index].path);
    return paths;
}

static bool changesSecret(const std::string& path, std::string_view before, std::string_view after) {
    const DisplayText from{std::string(before)}, to{std::string(after)};
    return zk::summary::isWholeValueSecret(path, before) || zk::summary::isWholeValueSecret(path, after) ||
           maskedPartsOf(from.revealed, from.masked) != maskedPartsOf(to.revealed, to.masked);
}

// Returns both texts for the undo history, with their secrets masked.
static std::string replacementText(const std::string& from, const std::string& to) {
    constexpr qsizetype kMaxLength = 40;
    const auto shortened = [](const std::string& text) {
        const QString masked = fromUtf8(zk::summary::withoutSecrets(text));
        return masked.size() > kMaxLength ? masked.left(kMaxLength) + u'…' : masked;
    };
    return QStringLiteral("“%1” → “%2”").arg(shortened(from), shortened(to)).toStdString();
}

ReplaceReview::ReplaceReview(Session& session, const std::vector<std::string>& roots)
    : Review(session, writingRequest(Kind::Replace, withoutDescendants(roots))) {}

void ReplaceReview::start() {
    values_.reset();
    Review::start();
}

bool ReplaceReview::canRetry() const {
    const auto isOutdated = [](const plan::Row& row) {
        return row.caution == plan::Caution::Changed && !row.selected;
    };
    return Review::canRetry() || (stage() == Stage::Ready && std::ranges::any_of(plan().rows, isOutdated));
}

std::vector<Review::Field> ReplaceReview::fields() {
    const auto field = [this](const char* name, const QString& label, std::string& text) {
        return Field{name, label, fromUtf8(text), [this, &text](const QString& typed) {
                         text = typed.toStdString();
                         earlierRuns_.clear();
                         startAfterTyping();
                     }};
    };
    return {field("oldText", Review::tr("&Find"), pattern_.text),
            field("newText", Review::tr("Replace &with"), newText_)};
}

std::vector<Review::Option> ReplaceReview::options() {
    std::vector<Option> all = Review::options();
    const auto add = [&](const char* name, const QString& label, bool& flag, bool flagIfChecked) {
        const auto set = [this, &flag, flagIfChecked](bool isChecked) {
            flag = isChecked == flagIfChecked;
            Review::start();
        };
        all.push_back({name, label, true, flag == flagIfChecked, set, true});
    };

    // These are the options of the editor's FindBar.
    add("matchCase", Review::tr("Match cas&e"), pattern_.ignoresCase, false);
    add("wholeWord", Review::tr("Whole wor&d"), pattern_.matchesWholeWord, true);
    add("regex", Review::tr("Rege&x"), pattern_.isRegex, true);

    add("revealSecrets", Review::tr("Reveal and replace &secrets"), revealsSecrets_, true);
    all.back().isOffered = revealsSecrets_ || verdict_.hasOmission(zk::values::kSecretsOmission);
    return all;
}

QStringList ReplaceReview::notes() const {
    QStringList lines;
    if (warning().isEmpty()) lines += fromCore(verdict_.summary());
    if (verdict_.hasOmission(zk::values::kSecretsOmission))
        lines += Review::tr("To replace text in secrets too, select “Reveal and replace secrets”.");
    if (canRetry()) lines += Review::tr("To replace the text in the current values, click Retry.");
    return lines;
}

QString ReplaceReview::warning() const {
    using zk::queries::SearchScope;
    const bool isIncomplete =
        verdict_.hasOmission(SearchScope::kProtected) || verdict_.hasOmission(SearchScope::kUnreadable);
    return isIncomplete ? fromCore(verdict_.summary()) : QString();
}

void ReplaceReview::produce() {
    if (pattern_.text.empty())
        return setStage(Stage::Idle, Review::tr("Enter the text to find in the values."));

    const auto compiled = zk::matching::Replacer::compile(pattern_, newText_);
    if (!compiled) return setStage(Stage::Idle, fromCore(compiled.error().sentence()));
    if (values_) return planReplacement(*compiled);

    const auto finished = [this, replacer = *compiled](SubtreeContents contents,
                                                       const zk::Result<void>& result) {
        if (!result) return setStage(Stage::Ended, errorText(result));
        values_ = std::make_shared<const SubtreeContents>(std::move(contents));
        planReplacement(replacer);
    };
    readSubtreesOf(session(), request().roots, {.valuesOnly = true}, attempt(), finished,
                   [this](const QString& text) { setStage(Stage::Reading, text); });
}

void ReplaceReview::planReplacement(const zk::matching::Replacer& replacer) {
    const ValueDecoder codecs = decoderFor(ZnodeEdits::of(*session()).choices());
    const auto encode = [codecs](const std::string& path, const std::string& bytes, const std::string& text) {
        return shellBytes(codecs(bytes, path), text);
    };
    zk::values::ReplaceOptions options{contentDecoder(codecs), encode,
                                       zk::values::displayedLayoutsFor(pattern_), stopped()};
    if (revealsSecrets_) options.secrets = zk::values::Secrets::Replace;

    // The history must not display the texts if they are parts of a secret.
    const auto isSecret = std::make_shared<bool>(false);
    options.changed = [isSecret](const std::string& path, std::string_view before, std::string_view after) {
        *isSecret = *isSecret || changesSecret(path, before, after);
    };

    const auto replace = [values = values_, runs = earlierRuns_, replacer, options] {
        const PathSet done = possiblyReplacedIn(runs);
        SubtreeContents source = *values;
        std::erase_if(source.znodes, [&](const Image& znode) { return done.contains(znode.path); });
        return replaceInSubtrees(std::move(source), replacer, options);
    };
    const auto finished = [this, isSecret](zk::Result<zk::values::SubtreeReplacement> result) {
        if (!result) return setStage(Stage::Idle, fromCore(result.error().sentence()));
        verdict_ = std::move(result->verdict);
        if (verdict_.hasOmission(zk::values::kSecretsOmission)) *isSecret = true;

        const zk::undo::Origin origin{zk::undo::Origin::Kind::Replace,
                                      *isSecret ? std::string() : replacementText(pattern_.text, newText_)};
        editRequest().operation = Operation{origin, request().roots};
        planWith(producerOf(std::move(result->request)));
    };
    BackgroundTask::run(attempt(), replace, finished);
}

void ReplaceReview::conclude(const RunResult& result) {
    BackgroundTask::release(std::move(values_));
    earlierRuns_.push_back({.plan = result.plan, .outcomes = result.outcomes});
    Review::conclude(result);
}

} // namespace viv
