#include "ui/connections/models/connection_list.h"

#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/common/models/commands.h"
#include "ui/common/models/shared_file.h"
#include "ui/connections/models/connection_text.h"

#include <QDateTime>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <tuple>
#include <utility>

namespace viv {

// "v1" is the version of the format.
static constexpr QLatin1String kFoldedGroupsKey("connectionList/v1/folded"),
    kLastUsePrefix("connectionList/v1/used/");
// The key of a group's heading is this prefix and its name, so a group may be called "Labs".
static constexpr QLatin1String kGroupHeadingPrefix("group:");

static QStringList searchedTextsOf(const Connection& connection) {
    return {connection.group + u'/' + connection.name, connection.hosts,
            connection.tunnel.on ? connection.tunnel.host : QString()};
}

ConnectionList::ConnectionList(Connections& saved, QSettings& settings, QObject* parent)
    : QAbstractListModel(parent), saved_(saved), settings_(settings) {
    connect(&saved, &Connections::changed, this, &ConnectionList::refresh);
    refresh();
}

void ConnectionList::recordUse(QSettings& settings, const QString& id) {
    setShared(settings, kLastUsePrefix + id, QDateTime::currentMSecsSinceEpoch());
}

int ConnectionList::rowOf(Row::Kind kind, const QString& key) const {
    const auto found =
        std::ranges::find_if(rows_, [&](const Row& row) { return row.kind == kind && row.key == key; });
    return found == rows_.end() ? -1 : int(found - rows_.begin());
}

int ConnectionList::bestMatch() const {
    const auto scoreOfWords = [words = filter_.split(u' ', Qt::SkipEmptyParts)](const QString& text) {
        int score = 0;
        for (const QString& word : words)
            score += fit(word, text).value_or(0);
        return score;
    };

    // A match at the start of a word counts most. Next, saved connections and matches in a name are
    // preferred.
    const auto rankOf = [&](int row) {
        const Connection* const saved = connectionAt(row);
        const QString name = saved != nullptr ? qualifiedName(*saved) : at(row).name;
        const QString all = saved != nullptr ? searchedTextsOf(*saved).join(u' ') : name;
        return std::tuple(at(row).kind != Row::Kind::Hosts, scoreOfWords(all), saved != nullptr,
                          scoreOfWords(name), fit(filter_, name));
    };

    int best = -1;
    for (int row = 0; row < rowCount(); ++row)
        if (at(row).kind != Row::Kind::Heading && (best < 0 || rankOf(row) > rankOf(best))) best = row;
    return best;
}

const Connection* ConnectionList::connectionAt(int row) const {
    const bool isSaved = row >= 0 && row < rowCount() && at(row).kind == Row::Kind::Saved;
    return isSaved ? saved_.find(at(row).key) : nullptr;
}

QStringList ConnectionList::idsAt(int row) const {
    if (const Connection* connection = connectionAt(row)) return {connection->id};

    QStringList ids;
    if (const auto place = placeAt(row, false))
        for (int each = 0; each < saved_.rowCount(); ++each)
            if (saved_.at(each).group == place->group) ids += saved_.at(each).id;
    return ids;
}

void ConnectionList::setFilter(const QString& text) {
    filter_ = text.simplified();
    refresh();
}

void ConnectionList::setLabs(std::vector<Row> labs) {
    if (labs == labs_) return;
    labs_ = std::move(labs);
    refresh();
}

void ConnectionList::setRecent(const QStringList& connectStrings) {
    recent_ = connectStrings;
    refresh();
}

void ConnectionList::setOpen(const QMap<QString, Row::Activity>& open) {
    if (std::exchange(open_, open) != open) refresh();
}

void ConnectionList::setFolded(int row, bool isFolded) {
    if (!filter_.isEmpty() || at(row).kind != Row::Kind::Heading || at(row).isFolded == isFolded) return;

    QStringList folded = settings_.value(kFoldedGroupsKey).toStringList();
    folded.removeAll(at(row).key);
    if (isFolded) folded += at(row).key;
    setShared(settings_, kFoldedGroupsKey, folded);
    refresh();
}

void ConnectionList::refresh() {
    folded_ = filter_.isEmpty() ? settings_.value(kFoldedGroupsKey).toStringList() : QStringList();
    std::vector<Row> rows;
    appendSaved(rows);
    appendOthers(rows);
    if (rows == rows_) return;

    // A reset would interrupt the user, so it is avoided if only the contents of rows have changed.
    const auto identity = [](const Row& row) { return std::pair(row.kind, row.key); };
    if (std::ranges::equal(rows, rows_, {}, identity, identity)) {
        rows_ = std::move(rows);
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
        return;
    }

    beginResetModel();
    rows_ = std::move(rows);
    endResetModel();
}

ConnectionList::Row ConnectionList::savedRow(const Connection& connection) const {
    QStringList lines{qualifiedName(connection), connection.hosts, accessSummary(connection),
                      connection.isProtected() ? kindWord(connection.kind) : QString(), connection.notes};
    lines.removeAll(QString());

    return {.kind = Row::Kind::Saved,
            .key = connection.id,
            .name = connection.name,
            .address = addressSummary(connection),
            .detail = accessSummary(connection),
            .toolTip = lines.join(u'\n'),
            .usedMs = settings_.value(kLastUsePrefix + connection.id).toLongLong(),
            .activity = open_.value(connection.id, Row::Activity::None)};
}

bool ConnectionList::matches(const QStringList& texts) const {
    const QString all = texts.join(u' ');
    return std::ranges::all_of(filter_.split(u' ', Qt::SkipEmptyParts), [&all](const QString& word) {
        return all.contains(word, Qt::CaseInsensitive);
    });
}

void ConnectionList::appendSaved(std::vector<Row>& rows) const {
    QMap<QString, std::vector<Row>> byGroup;
    for (int row = 0; row < saved_.rowCount(); ++row) {
        const Connection& each = saved_.at(row);
        if (matches(searchedTextsOf(each))) byGroup[each.group].push_back(savedRow(each));
    }

    rows = byGroup.value(QString());
    for (const QString& group : saved_.groups())
        appendSection(rows, kGroupHeadingPrefix + group, group, byGroup.value(group));
}

void ConnectionList::appendOthers(std::vector<Row>& rows) const {
    std::vector<Row> labs, recent;
    std::ranges::copy_if(labs_, std::back_inserter(labs),
                         [this](const Row& lab) { return matches({lab.name}); });
    appendSection(rows, QStringLiteral("labs"), tr("Labs"), labs);

    QStringList savedHosts;
    for (int row = 0; row < saved_.rowCount(); ++row)
        savedHosts += saved_.at(row).hosts;
    for (const QString& hosts : recent_)
        if (!savedHosts.contains(hosts) && hosts != filter_ && matches({hosts}))
            recent.push_back({.kind = Row::Kind::Recent, .key = hosts, .name = hosts, .toolTip = hosts});
    appendSection(rows, QStringLiteral("recent"), tr("Recent hosts"), recent);

    // An address can be part of a saved one, as 10.0.0.1:2181 is of 110.0.0.1:2181.
    const bool isNewAddress = filter_.contains(u':') && !savedHosts.contains(filter_);
    const bool offersHosts = !filter_.isEmpty() && (rows.empty() || isNewAddress);
    if (offersHosts && zk::client::parseServers(filter_.toStdString()))
        rows.push_back({.kind = Row::Kind::Hosts, .key = filter_, .name = tr("Connect to %1").arg(filter_)});
}

void ConnectionList::appendSection(std::vector<Row>& rows, const QString& key, const QString& title,
                                   const std::vector<Row>& entries) const {
    if (entries.empty()) return;

    const bool isFolded = folded_.contains(key);
    rows.push_back({.kind = Row::Kind::Heading,
                    .key = key,
                    .name = title,
                    .count = int(entries.size()),
                    .isFolded = isFolded});
    if (!isFolded) rows.insert(rows.end(), entries.begin(), entries.end());
}

std::optional<ConnectionList::Place> ConnectionList::placeAt(int row, bool isAfter) const {
    if (row < 0 || row >= rowCount()) return {};
    if (at(row).kind == Row::Kind::Heading && at(row).key.startsWith(kGroupHeadingPrefix))
        return Place{at(row).name, {}};

    const Connection* const connection = connectionAt(row);
    if (connection == nullptr) return {};

    // The next group starts with a heading, so a connection in the next row belongs to the same group.
    const Connection* const next = isAfter ? connectionAt(row + 1) : connection;
    return Place{connection->group, next != nullptr ? next->id : QString()};
}

int ConnectionList::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(rows_.size());
}

QVariant ConnectionList::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};

    const Row& row = at(index.row());
    if (role == Qt::DisplayRole) return row.name;
    if (role == Qt::ToolTipRole) return row.toolTip;
    if (role != Qt::AccessibleTextRole) return {};

    QStringList parts{row.name};
    if (row.kind == Row::Kind::Heading)
        parts << tr("%Ln entries", nullptr, row.count) << (row.isFolded ? tr("collapsed") : tr("expanded"));
    if (const Connection* connection = connectionAt(index.row())) {
        parts << kindWord(connection->kind) << (connection->readOnly ? tr("read-only") : tr("writable"));
        if (row.activity != Row::Activity::None) parts += tr("open in a tab");
    }
    parts << row.address << row.detail;
    parts.removeAll(QString());
    return listed(parts);
}

QString lastUseText(qint64 usedMs) {
    using namespace std::chrono;
    if (usedMs <= 0) return {};

    const milliseconds age(QDateTime::currentMSecsSinceEpoch() - usedMs);
    if (age < minutes(1)) return ConnectionList::tr("just now");
    if (age < hours(1)) return ConnectionList::tr("%Ln minutes ago", nullptr, int(age / minutes(1)));
    if (age < days(1)) return ConnectionList::tr("%Ln hours ago", nullptr, int(age / hours(1)));
    if (age < days(60)) return ConnectionList::tr("%Ln days ago", nullptr, int(age / days(1)));
    return QDateTime::fromMSecsSinceEpoch(usedMs).date().toString(Qt::ISODate);
}

} // namespace viv
