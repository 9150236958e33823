#include "ui/znode/models/known_versions_model.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/value/models/compare_text.h"

#include <QGuiApplication>
#include <QPalette>

namespace viv {
namespace {

QString missingVersionsText(std::int32_t first, std::int32_t last) {
    if (first == last) return KnownVersionsModel::tr("The console has no record of version %1.").arg(first);
    return KnownVersionsModel::tr("The console has no record of versions %1 to %2.").arg(first).arg(last);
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
    endResetModel();

    auto earlier = std::exchange(summaries_, {});
    for (int row = 0; row < countRows(); ++row) {
        const std::optional<Transition> transition = transitionAt(row);
        if (!transition) continue;

        if (earlier.contains(*transition))
            summaries_.insert(earlier.extract(*transition));
        else
            summarise(path, *transition, decode);
    }
}

void KnownVersionsModel::summarise(const std::string& path, const Transition& transition,
                                   const ValueDecoder& decode) {
    const auto describe = [path, transition, decode] {
        const auto& [before, after] = transition;
        if (*before == *after) return tr("same value");
        return changeSummary({decode(*before, path), decode(*after, path)});
    };
    const auto show = [this, transition](const QString& text) {
        if (!summaries_.contains(transition)) return;
        summaries_[transition] = text;
        Q_EMIT dataChanged(index(0, Change), index(countRows() - 1, Change));
    };

    summaries_[transition].clear();
    BackgroundTask::run(decodingCostOf(transition.first->value_or("")) +
                            decodingCostOf(transition.second->value_or("")),
                        this, describe, show);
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
    const auto summary = transition ? summaries_.find(*transition) : summaries_.end();
    return summary != summaries_.end() ? summary->second : QString();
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
