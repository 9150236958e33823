#include "ui/changes/views/review_differences.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/replace_review.h"
#include "ui/changes/models/value_check.h"
#include "ui/changes/models/znode_edits.h"
#include "ui/changes/views/undo_confirmation.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/compare_text.h"
#include "ui/value/models/line_changes.h"
#include "ui/value/views/diff_dialog.h"

#include <algorithm>

namespace viv {
namespace {

struct ComparedValues {
    Differences differences;
    std::shared_ptr<const LineChanges> changes = {}; // It is null if the value can only be copied whole.
};

ComparedValues compareByLine(const PerSide<ValueDocument>& values) {
    if (std::optional<LineChanges> changes = LineChanges::between(values.left, values.right)) {
        Differences listed = differencesOf(*changes);
        const bool listsAll = listed.changeLines.size() == changes->changes().size();
        if (listsAll) return {std::move(listed), std::make_shared<const LineChanges>(std::move(*changes))};
    }

    return {differencesOf(textsForComparison(values))};
}

} // namespace

ReviewDifferences::ReviewDifferences(Review& review, const ReviewValues& values, QWidget* parent)
    : CodeEditor(tr("Changes, line by line"), parent), session_(review.session()), model_(review.model()),
      values_(values), replacement_(dynamic_cast<const ReplaceReview*>(&review)),
      restores_(review.request().kind == Review::Kind::Restore) {
    setReadOnly(true);
    connect(this, &CodeEditor::checkBoxClicked, this, &ReviewDifferences::toggleChange);
    connect(&model_, &ReviewModel::totalsChanged, this, &ReviewDifferences::showChosenChanges);
    connect(&model_, &ReviewModel::planReplaced, this, [this] { showRow({}); });
}

void ReviewDifferences::showRow(std::optional<std::size_t> index) {
    comparison_ = std::make_unique<QObject>();
    divisible_.reset();
    showDifferences(*this, {});
    if (!index || !session_) return;

    const auto compare = [this](TextChange change) {
        if (replacement_ != nullptr && replacement_->revealsSecrets())
            for (DisplayText* text : {&change.before, &change.after})
                text->masked = text->revealed;

        BackgroundTask::run(
            comparisonCostOf(change.before.revealed.size() + change.after.revealed.size()), comparison_.get(),
            [change] { return differencesOf(change); },
            [this](const Differences& found) { showDifferences(*this, found); });
    };

    const plan::Row& row = model_.plan().rows[*index];
    if (row.action == plan::Action::None) return;
    if (row.action == plan::Action::Create)
        return decodeChange(*session_, row.path, {}, row.value(), comparison_.get(), compare);
    if (row.setsAcl() && !row.seen.valueDiffers)
        return compare(
            {row.seen.acl != nullptr ? aclLines(*row.seen.acl) : std::string(), aclLines(*row.acl)});

    const zk::Result<Image>* now = values_.find(*index);
    if (now == nullptr || !*now) {
        const QString text =
            now == nullptr ? tr("Reading…") : failureSentence(OperationType::Read, row.path, now->error());
        return setText(text.toStdString());
    }

    const bool offersLines = model_.plan().isComparison || model_.plan().isUndo || restores_;
    if (offersLines && row.action == plan::Action::Change) return compareValues(*index, **now);
    decodeChange(*session_, row.path, (*now)->bytes,
                 row.action == plan::Action::Delete ? zk::Buffer() : row.value(), comparison_.get(), compare);
}

void ReviewDifferences::compareValues(std::size_t index, const Image& current) {
    const zk::Buffer& source = model_.plan().rows[index].wholeValue();
    BackgroundTask::run(
        comparisonCostOf(current.bytes, source), comparison_.get(),
        [current, source, decode = decoderFor(ZnodeEdits::of(*session_).choices())] {
            return compareByLine({decode(current.bytes, current.path), decode(source, current.path)});
        },
        [this, index, current](const ComparedValues& compared) {
            showDifferences(*this, compared.differences);
            if (compared.changes)
                divisible_ = Divisible{index, current, compared.changes, compared.differences.changeLines};
            showChosenChanges();
        });
}

std::vector<bool> ReviewDifferences::chosenChanges() const {
    const plan::Row& row = model_.plan().rows[divisible_.value().index];
    const std::size_t count = divisible_.value().lines.size();
    if (row.partial && row.partial->chosen.size() == count) return row.partial->chosen;
    return std::vector(count, row.selected && !row.partial);
}

void ReviewDifferences::showChosenChanges() {
    if (!divisible_) return;

    const std::vector<bool> chosen = chosenChanges();
    std::vector<CheckBox> boxes;
    for (const auto& [first, end] : divisible_->lines)
        boxes.push_back({first, end, chosen[boxes.size()]});
    setCheckBoxes(std::move(boxes));
}

ReviewDifferences::ChosenLines ReviewDifferences::countLines(const LineChanges& changes,
                                                             const std::vector<bool>& chosen) {
    const std::vector<bool> isMasked = changes.changesToMaskedText();
    ChosenLines lines{.mayBeMisplaced = changes.mayMisplaceLines(chosen)};
    for (std::size_t index = 0; index < chosen.size(); ++index) {
        if (!chosen[index]) continue;

        const Change& change = changes.changes()[index];
        const std::size_t before = change.aTo - change.aFrom, after = change.bTo - change.bFrom;
        lines.written += after;
        if (after == 0) lines.removed += before;
        if (isMasked[index]) ++lines.masked;
        if (std::max(before, after) > 1) lines.hasBlock = true;
    }
    return lines;
}

QString ReviewDifferences::chosenLinesWarning() const {
    ChosenLines total;
    for (const auto& [path, lines] : chosenLines_) {
        const plan::Row* const row = plan::findRow(model_.plan(), path);
        if (row == nullptr || !row->partial || !row->isApplied()) continue;

        total.written += lines.written;
        total.removed += lines.removed;
        total.masked += lines.masked;
        total.hasBlock = total.hasBlock || lines.hasBlock;
        total.mayBeMisplaced = total.mayBeMisplaced || lines.mayBeMisplaced;
    }

    QStringList sentences;
    if (total.masked > 0)
        sentences += tr("Masked text changes in %Ln selected lines.", nullptr, int(total.masked));
    if (total.hasBlock && total.written > 0)
        sentences += tr("The selected changes write %Ln lines.", nullptr, int(total.written));
    if (total.removed > 0)
        sentences += tr("The selected changes remove %Ln lines.", nullptr, int(total.removed));
    if (total.mayBeMisplaced)
        sentences += tr("The format is unknown, so check that the selected lines are in the right block.");
    return oneAfterTheOther(sentences);
}

// The value is built and checked at once, so that the plan never lags behind the check boxes.
void ReviewDifferences::toggleChange(std::size_t change) {
    if (!divisible_ || !session_ || !model_.isEditable()) return;

    std::vector<bool> chosen = chosenChanges();
    chosen[change].flip();
    if (std::ranges::count(chosen, true) == 0) return model_.select({divisible_->index}, false);

    const BytesOrWhy value = divisible_->changes->apply(chosen);
    if (!value) return;

    const Image& current = divisible_->current;
    chosenLines_[model_.plan().rows[divisible_->index].path] = countLines(*divisible_->changes, chosen);
    zk::Sentence problem = valueCheckFor(*session_)(current.path, &current.bytes, value.bytes);
    if (!problem) problem = divisible_->changes->problemOf(chosen);
    model_.selectPart(divisible_->index,
                      {value.bytes, revisionOf(current.stat), std::move(chosen), std::move(problem)});
}

} // namespace viv
