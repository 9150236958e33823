#include "ui/common/models/settings_migrations.h"

#include "ui/bridge/text.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/stored_connections.h"

#include <QCryptographicHash>

#include <algorithm>
#include <functional>

namespace viv {
namespace {

// Calls `visit` with the prefix of each element's keys, such as "views/1/".
void forEachElement(const QSettings& file, const QString& array,
                    const std::function<void(const QString& prefix)>& visit) {
    // The size may be wrong, but there cannot be more elements than keys.
    const qsizetype size =
        std::min<qsizetype>(file.value(array + QLatin1String("/size")).toInt(), file.allKeys().size());
    for (qsizetype number = 1; number <= size; ++number)
        visit(array + u'/' + QString::number(number) + u'/');
}

// The choice "live" was a number among the settings of the tree, and connections had their own schema.
void moveLiveChoice(QSettings& file) {
    const ChoiceRule& rule = Settings::ruleOf(Choice::Live);
    QVariantMap tree = file.value(QStringLiteral("tree")).toMap();
    if (const QVariant live = tree.take(QStringLiteral("live")); live.isValid()) {
        file.setValue(rule.key, rule.words.value(live.toInt(), rule.usual.toString()));
        file.setValue(QStringLiteral("tree"), tree);
    }
    file.remove(QStringLiteral("connectionsSchema"));
}

// Connections without IDs were shown in alphabetical order. Each gets its name as its ID, because the name
// identified it in the keychain, the bookmarks and the previous tabs.
void storeConnectionOrderAndIds(QSettings& file) {
    std::vector<Connection> connections = readConnections(file);
    const auto isId = [](const QString& key) {
        return key.startsWith(u"connections/") && key.endsWith(u"/id");
    };
    if (connections.empty() || std::ranges::any_of(file.allKeys(), isId)) return;

    std::ranges::stable_sort(connections, [](const Connection& first, const Connection& second) {
        const int groups = first.group.localeAwareCompare(second.group);
        return groups != 0 ? groups < 0 : first.name.localeAwareCompare(second.name) < 0;
    });
    writeConnections(file, connections);
}

// A previous tab referred to its connection by name.
void addIdsToPreviousTabs(QSettings& file) {
    const std::vector<Connection> connections = readConnections(file);
    forEachElement(file, QStringLiteral("previousTabs/v1"), [&](const QString& tab) {
        if (file.contains(tab + QLatin1String("id"))) return;

        for (const Connection& connection : connections)
            if (file.value(tab + QLatin1String("name")) == connection.id &&
                file.value(tab + QLatin1String("servers")) == connection.hosts)
                file.setValue(tab + QLatin1String("id"), connection.id);
    });
}

// Returns the setting that held the fingerprints of the hosts as they were typed. It included the whole SSH
// route, or before that only the SSH host.
QString version1FingerprintsSetting(const QSettings& file, const Connection& connection) {
    const auto settingFor = [&connection](const QString& tunnel) {
        const QByteArray text = (connection.hosts + u' ' + tunnel).toUtf8();
        const QByteArray hash = QCryptographicHash::hash(text, QCryptographicHash::Sha256);
        return QStringLiteral("fingerprints/v1/") + QString::fromLatin1(hash.left(8).toHex());
    };

    const Route route = connection.route();
    const QString setting = settingFor(fromUtf8(route.key().substr(route.hosts().size())));
    return file.contains(setting) || !connection.tunnel.on ? setting : settingFor(connection.tunnel.host);
}

void storeFingerprintsByRoute(QSettings& file) {
    const auto add = [&file](const QString& from, const QString& to) {
        QStringList fingerprints = file.value(to).toStringList() + file.value(from).toStringList();
        fingerprints.removeDuplicates();
        if (!fingerprints.isEmpty()) file.setValue(to, fingerprints);
    };

    for (const Connection& connection : readConnections(file)) {
        const QString earlier = version1FingerprintsSetting(file, connection);
        add(earlier, fingerprintsSettingOf(connection.route()));
        add(earlier + QLatin1String("-unconfirmed"), unconfirmedFingerprintsSettingOf(connection.route()));
    }
    file.remove(QStringLiteral("fingerprints/v1"));
}

// The list "views" omitted the layers without a codec, which "views2" would detect automatically. Its oldest
// entries have only a number for the compression.
void convertViewChoices(QSettings& file) {
    const QStringList compressions = QStringLiteral("none gzip zlib snappy snappy-stream").split(u' ');
    const QString& none = compressions.first();

    if (!file.contains(QStringLiteral("views2/size"))) {
        for (const QString& key : file.allKeys())
            if (key.startsWith(u"views/"))
                file.setValue(QStringLiteral("views2/") + key.section(u'/', 1), file.value(key));

        forEachElement(file, QStringLiteral("views2"), [&](const QString& view) {
            const QString compression =
                compressions.value(file.value(view + QLatin1String("packing")).toInt(), none);
            file.setValue(view + QLatin1String("compression"),
                          file.value(view + QLatin1String("compression"), compression));
            file.setValue(view + QLatin1String("framing"), file.value(view + QLatin1String("framing"), none));
            file.setValue(view + QLatin1String("format"), file.value(view + QLatin1String("format"), none));
            file.remove(view + QLatin1String("packing"));
        });
    }
    file.remove(QStringLiteral("views"));
}

// The former default order of the tree, by name, was stored even if the user had never selected it.
// "orderVersion" marked an order that the user did select.
void removeDefaultTreeOrder(QSettings& file) {
    QVariantMap tree = file.value(QStringLiteral("tree")).toMap();
    if (tree.isEmpty()) return;

    const bool wasSelected = tree.remove(QStringLiteral("orderVersion")) > 0;
    if (!wasSelected && tree.value(QStringLiteral("order")) == 0) tree.remove(QStringLiteral("order"));
    file.setValue(QStringLiteral("tree"), tree);
}

// The bookmarks of the default lab were stored under the translated title of its tab.
void renameLabBookmarks(QSettings& file) {
    QStringList titles{QStringLiteral("Local lab"), QStringLiteral("本地实验集群")};
    for (const Connection& connection : readConnections(file))
        titles.removeAll(connection.id);

    forEachElement(file, QStringLiteral("bookmarks"), [&](const QString& bookmark) {
        if (titles.contains(file.value(bookmark + QLatin1String("connection")).toString()))
            file.setValue(bookmark + QLatin1String("connection"), QStringLiteral("lab"));
    });
}

struct SettingsMigration {
    int schema; // The step is applied to files with an earlier schema than this.
    void (*apply)(QSettings&);
};

// Schemas 4 and 5 only added keys.
constexpr SettingsMigration kMigrations[] = {
    {3, moveLiveChoice},           {6, storeConnectionOrderAndIds}, {6, addIdsToPreviousTabs},
    {6, storeFingerprintsByRoute}, {6, convertViewChoices},         {6, removeDefaultTreeOrder},
    {6, renameLabBookmarks},
};

} // namespace

void migrateSettings(QSettings& file) {
    const int schema = file.value(QStringLiteral("schema")).toInt();
    if (schema >= Settings::kSchema) return;

    for (const SettingsMigration& migration : kMigrations)
        if (schema < migration.schema) migration.apply(file);
    file.setValue(QStringLiteral("schema"), Settings::kSchema);
}

} // namespace viv
