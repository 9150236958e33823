#include "ui/znode/models/known_versions_model.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/value/models/compare_text.h"

#include <QGuiApplication>
#include <QPalette>

namespace viv {
namespace {

// A view requests many rows at once, so they share the time that one task may take on the GUI thread.
constexpr std::size_t kInlineSummaryCost = BackgroundTask::kInlineBytes / 16;

QString missingVersionsText(std::int32_t first, std::int32_t last) {
    if (first == last)
        return viv::KnownVersionsModel::tr("The console has no record of version %1.").arg(first);
    return viv::KnownVersionsModel::tr("The console has no record of versions %1 to %2.")
        .arg(first)
        .arg(last);
}

} // namespace

void KnownVersionsModel::setVersions(const std::string& path, const std::vector<KnownVersion>& versions,
                                     const ValueDecoder& decode) {
    beginResetModel();
    rows_.clear();
    for (std::size_t index = 0; index < versions.size(); ++index) {
        const std::int32_t number = versions[index].number;
        const bool hasOlder = index + 1 < versions.size();
        const bool continues = hasOlder && versions[index + 1].znode == versions[index].znode;
        const std::int32_t firstMissing = continues ? versions[index + 1].number + 1 : 0;
        rows_.push_back({versions[index]});
        if (firstMissing < number) rows_.push_back({{}, missingVersionsText(firstMissing, number - 1)});
        if (hasOlder && !continues)
            rows_.push_back(
                {{}, tr("The znode was deleted and created again. The versions below are older.")});
    }

    path_ = path;
    decode_ = decode;
    auto earlier = std::exchange(summaries_, {});
    for (int row = 0; row < countRows(); ++row)
        if (const std::optional<Transition> transition = transitionAt(row))
            summaries_.insert(earlier.extract(*transition));
    endResetModel();
}

void KnownVersionsModel::summarise(const Transition& transition) const {
    const auto describe = [path = path_, transition, decode = decode_] {
        const auto& [before, after] = transition;
        if (*before == *after) return tr("same value");
        return changeSummary({decode(*before, path), decode(*after, path)});
    };
    const bool isSmall = comparisonCostOf(*transition.first, *transition.second) <= kInlineSummaryCost;
    summaries_[transition] = isSmall ? describe() : QString();
    if (isSmall) return;

    auto* const self = const_cast<KnownVersionsModel*>(this); // Qt declares data() as const.
    BackgroundTask::run(self, describe, [self, transition](const QString& text) {
        if (!self->summaries_.contains(transition)) return;
        self->summaries_[transition] = text;
        Q_EMIT self->dataChanged(self->index(0, Change), self->index(self->countRows() - 1, Change));
    });
}

const KnownVersion* KnownVersionsModel::versionAt(int row) const {
    if (row < 0 || row >= countRows()) return nullptr;
    const std::optional<KnownVersion>& version = rows_[std::size_t(row)].version;
    return version ? &*version : nullptr;
}

std::optional<KnownVersionsModel::Transition> KnownVersionsModel::transitionAt(int row) const {
    const KnownVersion *after = versionAt(row), *before = versionAt(row + 1);
    if (after == nullptr || before == nullptr || !after->value || !before->value) return {};
    return Transition{before->value, after->value};
}

QString KnownVersionsModel::changeText(int row) const {
    if (!versionAt(row)->value) return tr("value unknown");
    if (versionAt(row)->number == 0) return tr("created");

    const std::optional<Transition> transition = transitionAt(row);
    if (!transition) return {};
    if (!summaries_.contains(*transition)) summarise(*transition);
    return summaries_.at(*transition);
}

QVariant KnownVersionsModel::data(const QModelIndex& cell, int role) const {
    if (!cell.isValid()) return {};
    const KnownVersion* const version = versionAt(cell.row());
    if (role == Qt::ForegroundRole && version == nullptr) return themeOf(QGuiApplication::palette()).quiet;
    if (role != Qt::DisplayRole) return {};
    if (version == nullptr)
        return cell.column() == Number ? rows_[std::size_t(cell.row())].missing : QString();

    switch (cell.column()) {
    case Number: return QString::number(version->number);
    case Time: return version->time ? momentText(*version->time) : QString();
    case Author: return version->isOwn ? tr("You") : QString();
    default: return changeText(cell.row());
    }
}

QStringList KnownVersionsModel::titles() const {
    return {tr("Version"), tr("Changed"), tr("By"), tr("Change")};
}

} // namespace viv
