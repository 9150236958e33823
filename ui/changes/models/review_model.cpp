#include "ui/changes/models/review_model.h"

#include "acts/names.h"
#include "plan/messages.h"
#include "tree/acl.h"
#include "tree/path.h"
#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/check_text.h"
#include "ui/common/models/name_display.h"
#include "ui/common/models/theme.h"

#include <QDeadlineTimer>
#include <QGuiApplication>
#include <QPalette>

namespace viv {
namespace {

ReviewModel::Category reviewCategoryOf(const plan::Row& row) {
    switch (row.action) {
    case plan::Action::Change: return ReviewModel::Changed;
    case plan::Action::Create: return ReviewModel::New;
    case plan::Action::Delete: return ReviewModel::Deleted;
    default: return ReviewModel::Skipped;
    }
}

bool deletesLiveEphemeral(const plan::Row& row) {
    return row.action == plan::Action::Delete && row.seen.owner == plan::SeenState::Owner::OtherSession;
}

bool hasReviewWarning(const plan::Plan& whole, const plan::Row& row) {
    if (row.action == plan::Action::None) return row.isBlocked();
    return row.needsConsent() || row.widening != plan::Widening::None || row.risk != plan::Risk::None ||
           row.hasInvalidValue || deletesLiveEphemeral(row) ||
           (row.selected && row.hasAclConflict && whole.needsAclChoice());
}

QString reviewWarningText(const plan::Plan& whole, const plan::Row& row) {
    if (!hasReviewWarning(whole, row)) return {};

    QStringList sentences;
    for (const zk::Sentence& reason : warningsOf(row))
        sentences += ReviewModel::tr("Warning: %1.").arg(fromCore(reason));
    if (row.hasInvalidValue) sentences += fromCore(whole.valueProblemOf(row));
    if (deletesLiveEphemeral(row))
        sentences +=
            ReviewModel::tr("This ephemeral znode belongs to another session, and cannot be restored.");
    if (row.risk == plan::Risk::Unknown)
        sentences += ReviewModel::tr("This may fail: %1.").arg(fromCore(expectedError(row.risk).sentence()));
    if (row.isExpectedToFail())
        sentences +=
            ReviewModel::tr("Expected to fail: %1.").arg(fromCore(expectedError(row.risk).sentence()));
    if (row.hasAclConflict && whole.needsAclChoice())
        sentences += ReviewModel::tr("The source and the destination are protected by different ACLs.");
    return oneAfterTheOther(sentences);
}

// Without the connection's identities, only the permissions of everyone are known.
bool keepsPermission(const plan::Plan& whole, const plan::Row& row, std::int32_t permission) {
    if (!whole.access.identities.empty()) return whole.access.mayHave(row.acl, permission);
    return row.acl != nullptr && zk::tree::permits(*row.acl, permission, {});
}

bool isIrreversible(const plan::Plan& whole, const plan::Row& row) {
    if (row.action == plan::Action::Create) return !keepsPermission(whole, row, zk::jute::kPermRead);
    if (row.action == plan::Action::Change)
        return row.setsAcl() && !keepsPermission(whole, row, zk::jute::kPermAdmin);
    if (row.seen.owner == plan::SeenState::Owner::OtherSession) return true;

    // In other plans, the executor refuses a deletion whose ACL it cannot keep.
    const bool mayLoseAcl = whole.isUndo || !whole.transaction.empty();
    return mayLoseAcl && (row.seen.acl == nullptr || zk::acts::hidesDigests(*row.seen.acl));
}

Qt::CheckState reviewCheckStateOf(const plan::Row& row) {
    if (row.partial && std::ranges::count(row.partial->chosen, false) > 0) return Qt::PartiallyChecked;
    return row.selected ? Qt::Checked : Qt::Unchecked;
}

QVariant reviewColourOf(const plan::Row& row, int column) {
    const Theme& theme = themeOf(QGuiApplication::palette());
    if (!row.isApplied()) return theme.quiet;
    if (column != ReviewModel::ActionColumn) return {};
    if (row.action == plan::Action::Delete) return theme.crashed;
    return row.action == plan::Action::Create ? theme.leading : theme.accent;
}

} // namespace

QString actionText(plan::Action action) {
    switch (action) {
    case plan::Action::Create: return ReviewModel::tr("Create");
    case plan::Action::Change: return ReviewModel::tr("Change");
    case plan::Action::Delete: return ReviewModel::tr("Delete");
    default: return ReviewModel::tr("Skip");
    }
}

ReviewModel::ReviewModel(QObject* parent) : TableModel(ColumnCount, parent) {
    nextSlice_.setSingleShot(true);
    connect(&nextSlice_, &QTimer::timeout, this, &ReviewModel::filterSlice);
}

ReviewModel::~ReviewModel() {
    BackgroundTask::release(std::move(plan_));
}

void ReviewModel::setPlan(plan::Plan shown, std::string base, std::set<std::size_t> dropped) {
    const QString skipped = actionText(plan::Action::None);
    std::vector<Annotation> annotations;
    annotations.reserve(shown.omissions.size());
    for (const zk::subtrees::Omission& omission : shown.omissions)
        annotations.push_back({omission.path, skipped, omission.reason});

    base_ = std::move(base);
    editable_ = true;
    replace(std::move(shown), std::move(annotations));
    dropped_ = std::move(dropped);
}

void ReviewModel::setAnnotations(std::vector<Annotation> annotations) {
    base_.clear();
    editable_ = false;
    replace({}, std::move(annotations));
}

void ReviewModel::replace(plan::Plan shown, std::vector<Annotation> annotations) {
    beginResetModel();
    plan_ = std::make_shared<plan::Plan>(std::move(shown));
    annotations_ = std::move(annotations);
    shown_.clear();
    dropped_.clear();
    previews_.clear();
    hasSelectedParts_ = false;
    Q_EMIT planReplaced();
    endResetModel();

    startFiltering();
}

std::optional<std::size_t> ReviewModel::planIndex(int row) const {
    if (row < 0 || row >= countRows() || shown_[std::size_t(row)] >= plan_->rows.size()) return {};
    return shown_[std::size_t(row)];
}

const std::string& ReviewModel::pathOf(std::size_t entry) const {
    return entry < plan_->rows.size() ? plan_->rows[entry].path
                                      : annotations_[entry - plan_->rows.size()].path;
}

QString ReviewModel::nameOf(const std::string& path) const {
    const bool isBelow = base_.size() > 1 && path != base_ && zk::tree::isAtOrBelow(path, base_);
    return displayedName(std::string_view(path).substr(isBelow ? base_.size() + 1 : 0));
}

void ReviewModel::setFilter(Category category, const QString& text) {
    category_ = category;
    text_ = text;
    startFiltering();
}

void ReviewModel::startFiltering() {
    nextSlice_.stop();
    matches_.clear();
    nextEntry_ = 0;
    filterSlice();
    if (isFiltering()) count();
}

void ReviewModel::filterSlice() {
    constexpr int kSliceMs = 10;
    constexpr std::size_t kEntriesPerCheck = 1024;
    const auto contains = [this](std::string_view path) {
        return fromUtf8(path).contains(text_, Qt::CaseInsensitive);
    };
    const auto isInCategory = [this](std::size_t entry) {
        if (entry >= plan_->rows.size()) return category_ == All || category_ == Skipped;
        const plan::Row& row = plan_->rows[entry];
        if (category_ == Warnings) return hasReviewWarning(*plan_, row);
        if (category_ == OtherAcl) return row.keepsOtherAcl;
        return row.isListed() && !plan_->repeatsOmission(row) &&
               (category_ == All || category_ == reviewCategoryOf(row));
    };

    const QDeadlineTimer deadline(kSliceMs);
    while (nextEntry_ < plan_->rows.size() + annotations_.size()) {
        if (isInCategory(nextEntry_) &&
            (text_.isEmpty() || zk::acts::matchesName(pathOf(nextEntry_), contains)))
            matches_.push_back(std::uint32_t(nextEntry_));
        if (++nextEntry_ % kEntriesPerCheck == 0 && deadline.hasExpired()) return nextSlice_.start();
    }

    // Extra and skipped znodes can be numerous, and must not bury the rows that will be written.
    const auto hasAction = [this](std::size_t entry) {
        return entry < plan_->rows.size() && plan_->rows[entry].action != plan::Action::None;
    };
    const auto skipped = std::stable_partition(matches_.begin(), matches_.end(), hasAction);
    std::stable_partition(matches_.begin(), skipped, [this](std::size_t entry) {
        return plan_->rows[entry].goal != plan::Goal::DeleteExtra;
    });

    if (matches_ != shown_) {
        beginResetModel();
        shown_.swap(matches_);
        endResetModel();
    }
    count();
}

void ReviewModel::count() {
    const std::vector<plan::Row>& rows = plan_->rows;
    totals_ = {};
    totals_.listed[All] = totals_.listed[Skipped] = annotations_.size();
    for (std::size_t at = 0; at < rows.size(); ++at) {
        const plan::Row& row = rows[at];
        totals_.listed[OtherAcl] += row.keepsOtherAcl;
        if (!row.isListed() || plan_->repeatsOmission(row)) continue;

        const bool warns = hasReviewWarning(*plan_, row);
        ++totals_.listed[All];
        ++totals_.listed[reviewCategoryOf(row)];
        totals_.listed[Warnings] += warns;
        totals_.selectable += row.action != plan::Action::None;

        // A comparison starts without a selection, so a change explains only the rows that it has deselected.
        const bool isUnrelatedChange =
            plan_->isComparison && row.caution == plan::Caution::Changed && !dropped_.contains(at);
        const bool isWithheld = warns && !row.selected && !row.isBlocked() && !isUnrelatedChange;
        if (isWithheld && totals_.withheld++ == 0) totals_.firstWithheld = at;
        if (!row.isApplied()) continue;

        const bool hasValue = row.goal == plan::Goal::Write && row.value();
        totals_.bytes += hasValue ? std::ssize(row.value().value()) : row.seen.bytes;
        totals_.selectedExtras += row.goal == plan::Goal::DeleteExtra;
        totals_.irreversible += isIrreversible(*plan_, row);
    }

    for (const std::size_t entry : shown_) {
        if (entry >= rows.size()) break;
        totals_.shownSelectable += rows[entry].action != plan::Action::None;
        totals_.shownSelected += rows[entry].isApplied();
        totals_.shownPartial += reviewCheckStateOf(rows[entry]) == Qt::PartiallyChecked;
    }

    announceVisibleRows();
    Q_EMIT totalsChanged();

    // This follows the signal, because its receiver may reject a selection.
    const auto isSettled = [this](std::size_t at) {
        return plan_->rows[at].selected || plan_->rows[at].action == plan::Action::None;
    };
    if (std::erase_if(dropped_, isSettled) > 0) Q_EMIT totalsChanged();
}

void ReviewModel::announceVisibleRows() {
    const int last = std::min(visible_.second, countRows() - 1);
    if (visible_.first <= last) Q_EMIT dataChanged(index(visible_.first, 0), index(last, ColumnCount - 1));
}

void ReviewModel::select(const std::vector<std::size_t>& indices, bool selected) {
    if (!editable_) return;
    plan::select(*plan_, indices, selected);
    count();
}

void ReviewModel::selectShown(bool selected) {
    std::vector<std::size_t> ordinary, extras;
    for (const std::size_t entry : shown_) {
        if (entry >= plan_->rows.size()) break;
        const plan::Row& row = plan_->rows[entry];
        if (selected && row.action == plan::Action::None) continue;
        (selected && row.goal == plan::Goal::DeleteExtra ? extras : ordinary).push_back(entry);
    }

    if (!selected && editable_)
        for (const std::size_t entry : ordinary)
            dropped_.erase(entry);
    select(ordinary.empty() ? extras : ordinary, selected);
}

void ReviewModel::selectIf(const std::function<bool(const plan::Row&)>& matches, bool selected) {
    if (!editable_) return;
    plan::selectIf(*plan_, matches, selected);
    count();
}

void ReviewModel::selectPart(std::size_t index, plan::PartialValue part) {
    if (!editable_) return;
    hasSelectedParts_ = true;
    plan::selectPart(*plan_, index, std::move(part));
    count();
}

void ReviewModel::setChoices(const plan::Choices& choices) {
    if (!editable_) return;

    std::vector<std::size_t> restored;
    if (choices.evenIfChanged && !plan_->choices.evenIfChanged)
        restored.assign(dropped_.begin(), dropped_.end());

    // A deletion would also select the descendants that the user has deselected since, so select() is not
    // used.
    for (const std::size_t at : restored)
        plan_->rows[at].selected = true;
    plan_->choices = choices;
    plan::evaluate(*plan_);
    startFiltering();
}

void ReviewModel::updateStates(const std::map<std::size_t, const zk::acts::Image*>& states) {
    if (!editable_ || states.empty()) return;

    std::vector<bool> wasApplied;
    wasApplied.reserve(plan_->rows.size());
    for (const plan::Row& row : plan_->rows)
        wasApplied.push_back(row.isApplied());
    if (!plan::updateSeenStates(*plan_, states)) return;

    for (std::size_t at = 0; at < wasApplied.size(); ++at)
        if (wasApplied[at] && !plan_->rows[at].selected) dropped_.insert(at);
    count();
}

void ReviewModel::setPreviews(std::map<std::size_t, QString> previews) {
    previews_ = std::move(previews);
    announceVisibleRows();
}

QVariant ReviewModel::data(const QModelIndex& cell, int role) const {
    if (!cell.isValid()) return {};
    const std::size_t entry = shown_[std::size_t(cell.row())];

    if (cell.column() == PathColumn) {
        const std::string& path = pathOf(entry);
        if (role == Qt::DisplayRole) return nameOf(path);
        if (role == kCopyRole) return fromUtf8(path);
        if (role == kZnodeNameRole) return displayedName(std::string_view(path).substr(path.rfind('/') + 1));
    }

    // A sentence is readable without its end, but "old → new" is not.
    if (role == kElideRole && cell.column() == ValueColumn)
        return int(cell.data().toString().contains(u" → ") ? Qt::ElideMiddle : Qt::ElideRight);
    if (role == Qt::AccessibleTextRole) return checkCellText(cell);
    if (entry < plan_->rows.size()) return rowData(entry, cell.column(), role);

    const Annotation& annotation = annotations_[entry - plan_->rows.size()];
    if (role == Qt::DisplayRole && cell.column() == ActionColumn) return annotation.status;
    if (role == Qt::DisplayRole && cell.column() == ValueColumn) return fromCore(annotation.reason);
    return {};
}

QVariant ReviewModel::rowData(std::size_t entry, int column, int role) const {
    const plan::Row& row = plan_->rows[entry];
    if (role == Qt::ForegroundRole) return reviewColourOf(row, column);
    if (role == Qt::CheckStateRole && column == CheckColumn && row.action != plan::Action::None)
        return int(reviewCheckStateOf(row));
    if (column == WarningColumn && (role == Qt::DisplayRole || role == Qt::ToolTipRole))
        return reviewWarningText(*plan_, row);
    if (role == kCopyRole && column == ValueColumn && row.action != plan::Action::None) return false;
    if (role != Qt::DisplayRole) return {};

    if (column == ActionColumn) return actionText(row.action);
    if (column != ValueColumn) return {};
    if (row.skip != plan::Skip::None) return fromCore(describe(row.skip));
    if (row.keepsOtherAcl) return tr("only the ACL differs");
    if (row.action == plan::Action::None) return tr("it is already up to date");
    if (row.partial)
        return tr("%1 of %Ln changes", nullptr, int(row.partial->chosen.size()))
            .arg(countText(std::size_t(std::ranges::count(row.partial->chosen, true))));

    const auto preview = previews_.find(entry);
    return preview == previews_.end() ? QString() : preview->second;
}

bool ReviewModel::setData(const QModelIndex& cell, const QVariant& value, int role) {
    if (role != Qt::CheckStateRole || !editable_ || !data(cell, role).isValid()) return false;

    // A click on a partly selected row must not extend the selection to lines that the user has left out.
    const bool selected = value.toInt() == Qt::Checked && data(cell, role).toInt() != Qt::PartiallyChecked;
    std::vector<std::size_t> indices{shown_[std::size_t(cell.row())]};
    const plan::Row& row = plan_->rows[indices.front()];

    // A comparison starts without a selection, so a new subtree would otherwise need a click for each znode.
    if (selected && plan_->isComparison && row.action == plan::Action::Create)
        for (const std::size_t entry : shown_)
            if (entry < plan_->rows.size() && zk::tree::isAtOrBelow(plan_->rows[entry].path, row.path))
                indices.push_back(entry);
    select(indices, selected);
    return true;
}

QStringList ReviewModel::titles() const {
    if (plan_->rows.empty()) return {{}, tr("Znode"), tr("Status"), tr("Details"), {}};
    return {{}, tr("Znode"), tr("Action"), tr("Value"), {}};
}

} // namespace viv
