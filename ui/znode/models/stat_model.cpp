#include "ui/znode/models/stat_model.h"

#include "ui/bridge/text.h"

#include <QDateTime>
#include <QLocale>

namespace viv {

using zk::jute::Stat;

void StatModel::setStat(const Stat& stat, qint64 nowMs) {
    const auto zxid = [](zk::Zxid id) {
        return tr("epoch %1, counter %2").arg(id.epoch()).arg(id.counter());
    };
    const auto time = [nowMs](qint64 ms) {
        if (ms == 0) return tr("not set (built-in znode)");
        return tr("%1, %2").arg(
            QDateTime::fromMSecsSinceEpoch(ms).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz")),
            ageText(nowMs - ms));
    };
    const auto hex = [](std::int64_t value) { return fromUtf8(zk::hex(value)); };
    QString owner = tr("none (persistent znode)");
    if (isContainer(stat))
        owner = tr("none (container znode)");
    else if (isTtl(stat))
        owner = tr("none (TTL znode)");
    else if (isEphemeral(stat))
        owner = tr("session %1").arg(hex(stat.ephemeralOwner));
    const auto count = [](qint64 number) { return QLocale().toString(number); };

    std::vector<Row> rows{
        {QStringLiteral("czxid"), zxid(stat.czxid), hex(stat.czxid.value),
         tr("the transaction that created the znode")},
        {QStringLiteral("mzxid"), zxid(stat.mzxid), hex(stat.mzxid.value),
         tr("the last transaction that changed the value")},
        {QStringLiteral("pzxid"), zxid(stat.pzxid), hex(stat.pzxid.value),
         tr("the last transaction that added or deleted a child")},
        {QStringLiteral("ctime"), time(stat.ctime), QString::number(stat.ctime),
         tr("when the znode was created")},
        {QStringLiteral("mtime"), time(stat.mtime), QString::number(stat.mtime),
         tr("when the value last changed")},
        {QStringLiteral("version"),
         tr("value changes: %1").arg(count(stat.version)),
         QString::number(stat.version),
         {}},
        {QStringLiteral("cversion"),
         tr("child list changes: %1").arg(count(stat.cversion)),
         QString::number(stat.cversion),
         {}},
        {QStringLiteral("aversion"),
         tr("ACL changes: %1").arg(count(stat.aversion)),
         QString::number(stat.aversion),
         {}},
        {QStringLiteral("ephemeralOwner"), owner, hex(stat.ephemeralOwner),
         tr("the session that owns the znode, if it is ephemeral")},
        {QStringLiteral("dataLength"), sizeText(stat.dataLength), QString::number(stat.dataLength),
         tr("the size of the value in bytes")},
        {QStringLiteral("numChildren"), count(stat.numChildren), QString::number(stat.numChildren), {}},
    };
    if (rows_.empty()) {
        beginInsertRows({}, 0, int(rows.size()) - 1);
        rows_ = std::move(rows);
        endInsertRows();
        return;
    }
    rows_ = std::move(rows);
    Q_EMIT dataChanged(index(0, Field), index(int(rows_.size()) - 1, Raw));
}

QVariant StatModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Row& row = rows_[std::size_t(index.row())];
    if (role == Qt::ToolTipRole && !row.meaning.isEmpty()) return row.meaning;
    if (role != Qt::DisplayRole) return {};
    return index.column() == Field ? row.field : index.column() == Readable ? row.readable : row.raw;
}

QStringList StatModel::titles() const {
    return {tr("Field"), tr("Formatted"), tr("Raw")};
}

} // namespace viv
