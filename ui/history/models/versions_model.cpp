#include "ui/history/models/versions_model.h"

#include "ui/bridge/text.h"
#include "ui/common/models/theme.h"
#include "ui/history/models/history_moments.h"
#include "ui/value/models/acl_model.h"
#include "ui/value/models/compare_text.h"

#include <QGuiApplication>

#include <algorithm>

namespace viv {
namespace {

using VersionChange = zk::inspect::Version::Change;

QString versionValueSummary(const ValueDocument& document) {
    if (!document.raw()) return VersionsModel::tr("null");
    return document.words() + QStringLiteral(" \u00b7 ") + sizeText(qint64(document.raw()->size()));
}

VersionTexts versionAclTexts(const std::optional<zk::inspect::Version>& previous,
                             const zk::inspect::Version& version) {
    const std::string after = version.acl ? aclLines(*version.acl) : std::string();
    if (!previous || !previous->acl) return {VersionsModel::tr("The previous ACL is unknown."), {}, after};
    const std::string before = aclLines(*previous->acl);
    if (before == after) return {VersionsModel::tr("The ACL was set to the same entries."), {}, after};
    return {VersionsModel::tr("Changes to the ACL"), before, after};
}

VersionTexts versionValueTexts(const std::optional<zk::inspect::Version>& previous,
                               const zk::inspect::Version& version, const std::string& path,
                               const ValueDecoder& decode) {
    const bool deleted = isDeletion(version), created = version.change == VersionChange::Created;
    const auto old = previous && !created && !isDeletion(*previous) ? previous->value : nullptr;
    const auto shown = deleted ? old : version.value;
    if (!shown) return {VersionsModel::tr("The value is unknown."), {}, {}};

    const ValueDocument document = decode(*shown, path);
    const QString summary = versionValueSummary(document);
    if (old && *old != *shown) {
        auto texts = textsForComparison({decode(*old, path), document});
        return {summary, std::move(texts.before), std::move(texts.after), std::move(texts.storageChanges)};
    }

    const DisplayText text = textsForComparison({document, document}).before;
    if (deleted) return {VersionsModel::tr("Last value: %1").arg(summary), text, {}};
    if (created) return {summary, std::string(), text};
    if (version.change == VersionChange::Snapshot) return {summary, {}, text};
    return {old ? VersionsModel::tr("The value did not change.")
                : VersionsModel::tr("The previous value is unknown."),
            {},
            text};
}

} // namespace

bool isDeletion(const zk::inspect::Version& version) {
    return version.change == VersionChange::Deleted || version.change == VersionChange::Expired;
}

VersionTexts versionTextsOf(const std::optional<zk::inspect::Version>& previous,
                            const zk::inspect::Version& version, const std::string& path,
                            const ValueDecoder& decode) {
    return version.change == VersionChange::AclSet ? versionAclTexts(previous, version)
                                                   : versionValueTexts(previous, version, path, decode);
}

zk::Result<zk::Zxid> momentOfVersion(const zk::inspect::DataDirectory& directory, const std::string& path,
                                     const zk::inspect::Version& version,
                                     const zk::inspect::OnProgress& progress) {
    const auto& snapshots = directory.files().snapshots;
    if (version.change == VersionChange::Snapshot && !snapshots.empty())
        return std::max(version.zxid, snapshots.front().zxid); // No earlier tree can be rebuilt.
    if (!isDeletion(version)) return version.zxid;
    const auto found = zk::inspect::deletionBefore(directory, path, version.zxid, progress);
    if (!found) return found.error();
    const std::optional<zk::inspect::Deletion>& deletion = *found;
    return deletion ? deletion->lastIntact : zxidBefore(directory, version.zxid);
}

void VersionsModel::setVersions(std::shared_ptr<const zk::inspect::DataDirectory> directory,
                                zk::inspect::Versions versions) {
    beginResetModel();
    directory_ = std::move(directory);
    versions_ = std::move(versions);
    endResetModel();
}

const zk::inspect::Version* VersionsModel::versionAt(int row) const {
    return row >= 0 && row < rowCount() ? &versions_.list[std::size_t(rowCount() - 1 - row)] : nullptr;
}

int VersionsModel::rowAt(zk::Zxid zxid) const {
    const auto later = std::ranges::count_if(
        versions_.list, [zxid](const zk::inspect::Version& version) { return version.zxid > zxid; });
    return std::min(int(later), rowCount() - 1);
}

QString VersionsModel::changeText(const zk::inspect::Version& version) {
    switch (version.change) {
    case VersionChange::Snapshot: return tr("in snapshot, version %1").arg(version.version);
    case VersionChange::Created: return version.ephemeral ? tr("created, ephemeral") : tr("created");
    case VersionChange::ValueSet: return tr("set, version %1").arg(version.version);
    case VersionChange::AclSet: return tr("ACL set");
    case VersionChange::Deleted: return tr("deleted");
    case VersionChange::Expired: return version.ephemeral ? tr("session ended") : tr("expired");
    }
    return {};
}

QVariant VersionsModel::data(const QModelIndex& index, int role) const {
    const zk::inspect::Version* const version = versionAt(index.row());
    if (version == nullptr) return {};
    const bool hasTime = version->time.ms != 0;

    if (role == Qt::ForegroundRole) {
        const QPalette palette = QGuiApplication::palette();
        const Theme& theme = themeOf(palette);
        if (index.column() != What) return theme.quiet;
        if (isDeletion(*version)) return theme.crashed;
        return version->afterGap ? theme.looking : theme.text;
    }

    if (role == Qt::ToolTipRole && index.column() == Time && hasTime)
        return fullTimeText(version->time, true);

    if (role != Qt::DisplayRole) return {};
    switch (index.column()) {
    case Time: return hasTime ? shortTimeText(*directory_, version->time) : QString();
    case What:
        return version->afterGap ? tr("%1, after a gap").arg(changeText(*version)) : changeText(*version);
    case Author: return version->session == 0 ? QString() : fromUtf8(zk::hex(version->session));
    default: return zxidText(version->zxid);
    }
}

QStringList VersionsModel::titles() const {
    return {tr("Time"), tr("Change"), tr("Session"), QStringLiteral("zxid")};
}

} // namespace viv
