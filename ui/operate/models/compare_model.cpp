#include "ui/operate/models/compare_model.h"

#include "tree/path.h"
#include "ui/bridge/text.h"

#include <algorithm>
#include <numeric>

namespace viv {
namespace {

bool passesDifferenceFilter(const Difference& difference, DifferenceModel::Filter filter) {
    using Kind = Difference::Kind;
    using Filter = DifferenceModel::Filter;
    const Kind kind = difference.kind;
    switch (filter) {
    case Filter::All: return true;
    case Filter::OnlyLeft: return kind == Kind::OnlyLeft;
    case Filter::OnlyRight: return kind == Kind::OnlyRight;
    case Filter::Value: return kind == Kind::Value || kind == Kind::ValueAndAcl;
    case Filter::Acl: return kind == Kind::Acl || kind == Kind::ValueAndAcl;
    case Filter::Unreadable: return !difference.problem.empty();
    }
    return false;
}

QString differenceKindText(Difference::Kind kind) {
    switch (kind) {
    case Difference::Kind::OnlyLeft: return DifferenceModel::tr("Only on the left");
    case Difference::Kind::OnlyRight: return DifferenceModel::tr("Only on the right");
    case Difference::Kind::Value: return DifferenceModel::tr("Value");
    case Difference::Kind::Acl: return DifferenceModel::tr("ACL");
    case Difference::Kind::ValueAndAcl: return DifferenceModel::tr("Value and ACL");
    case Difference::Kind::Unreadable: return DifferenceModel::tr("Unreadable");
    }
    return {};
}

QString differencePathText(const Difference& difference) {
    return difference.path.empty() ? DifferenceModel::tr("(root)") : fromUtf8(difference.path);
}

} // namespace

void DifferenceModel::setDifferences(std::vector<Difference> differences,
                                     const std::vector<Difference>& checked) {
    beginResetModel();
    differences_ = std::move(differences);
    checked_.assign(differences_.size(), false);
    auto former = checked.begin();
    for (std::size_t at = 0; at < differences_.size(); ++at) {
        const Difference& each = differences_[at];
        while (former != checked.end() && zk::tree::inTreeOrder(former->path, each.path))
            ++former;
        checked_[at] = former != checked.end() && former->path == each.path && former->kind == each.kind;
    }
    applyFilter();
}

int DifferenceModel::rowNear(const std::string& path) const {
    const auto row = std::partition_point(rows_.begin(), rows_.end(), [&](std::size_t at) {
        return zk::tree::inTreeOrder(differences_[at].path, path);
    });
    return std::min(int(row - rows_.begin()), rowCount() - 1);
}

void DifferenceModel::setFilter(Filter filter, const QString& text) {
    beginResetModel();
    filter_ = filter;
    text_ = text;
    applyFilter();
}

// Ends the reset of the model that the caller has begun.
void DifferenceModel::applyFilter() {
    rows_.clear();
    for (std::size_t at = 0; at < differences_.size(); ++at)
        if (passesDifferenceFilter(differences_[at], filter_) &&
            (text_.isEmpty() || fromUtf8(differences_[at].path).contains(text_, Qt::CaseInsensitive)))
            rows_.push_back(at);
    endResetModel();
    countSelected();
}

int DifferenceModel::count(Filter filter) const {
    return int(std::ranges::count_if(
        differences_, [filter](const Difference& each) { return passesDifferenceFilter(each, filter); }));
}

void DifferenceModel::checkAll(bool checked) {
    if (!rows_.empty()) setChecked(0, rows_.size(), checked);
}

void DifferenceModel::setChecked(std::size_t firstRow, std::size_t endRow, bool checked) {
    for (std::size_t row = firstRow; row < endRow; ++row)
        checked_[rows_[row]] = checked && at(int(row)).kind != Difference::Kind::Unreadable;
    Q_EMIT dataChanged(index(int(firstRow), CheckColumn), index(int(endRow) - 1, CheckColumn),
                       {Qt::CheckStateRole});
    countSelected();
}

void DifferenceModel::countSelected() {
    selected_.fill(0);
    for (const std::size_t each : rows_)
        if (checked_[each]) ++selected_[std::size_t(differences_[each].kind)];
    Q_EMIT selectionChanged();
}

std::vector<bool> DifferenceModel::selection() const {
    std::vector<bool> selection(differences_.size(), false);
    for (const std::size_t each : rows_)
        selection[each] = checked_[each];
    return selection;
}

int DifferenceModel::selected() const {
    return std::accumulate(selected_.begin(), selected_.end(), 0);
}

std::vector<Difference> DifferenceModel::checked() const {
    std::vector<Difference> all;
    for (std::size_t each = 0; each < differences_.size(); ++each)
        if (checked_[each]) all.push_back(differences_[each]);
    return all;
}

QVariant DifferenceModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Difference& difference = at(index.row());
    switch (index.column()) {
    case CheckColumn:
        if (role == Qt::AccessibleTextRole) return differencePathText(difference);
        if (role != Qt::CheckStateRole || difference.kind == Difference::Kind::Unreadable) return {};
        return int(checked_[rows_[std::size_t(index.row())]] ? Qt::Checked : Qt::Unchecked);
    case PathColumn: return role == Qt::DisplayRole ? differencePathText(difference) : QVariant();
    default:
        if (role == Qt::ToolTipRole && difference.problem) return fromCore(difference.problem);
        return role == Qt::DisplayRole ? differenceKindText(difference.kind) : QVariant();
    }
}

QVariant DifferenceModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (section == CheckColumn) return role == Qt::AccessibleTextRole ? tr("Selected") : QVariant();
    if (role != Qt::DisplayRole) return {};
    return section == PathColumn ? tr("Path") : tr("Difference");
}

Qt::ItemFlags DifferenceModel::flags(const QModelIndex& index) const {
    const bool checkable = index.isValid() && index.column() == CheckColumn &&
                           at(index.row()).kind != Difference::Kind::Unreadable;
    return QAbstractTableModel::flags(index).setFlag(Qt::ItemIsUserCheckable, checkable);
}

bool DifferenceModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (role != Qt::CheckStateRole || !flags(index).testFlag(Qt::ItemIsUserCheckable)) return false;
    const Difference& difference = at(index.row());
    int end = index.row() + 1;
    if (difference.kind == Difference::Kind::OnlyLeft || difference.kind == Difference::Kind::OnlyRight) {
        const std::string prefix = difference.path + '/';
        while (end < rowCount() && at(end).path.starts_with(prefix))
            ++end;
    }
    setChecked(std::size_t(index.row()), std::size_t(end), value.toInt() == Qt::Checked);
    return true;
}

} // namespace viv
