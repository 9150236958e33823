#include "ui/changes/models/history_keys.h"

#include "ui/bridge/ssh_route.h"
#include "ui/bridge/text.h"
#include "ui/common/models/shared_file.h"
#include "undo/history.h"

#include <QCryptographicHash>
#include <QSettings>

#include <map>
#include <set>
#include <utility>

namespace viv {
namespace {

std::string earlierKeyOf(const zk::client::Options& options) {
    return zk::undo::historyKey(options.connect, options.tunnel ? options.tunnel->host : std::string());
}

// Returns the name of the setting that holds the route of an earlier history. The setting is empty if the
// history was shared. "v1" is the version of the format.
QString ownerSettingOf(const std::string& earlierKey) {
    const QByteArray hash =
        QCryptographicHash::hash(QByteArray::fromStdString(earlierKey), QCryptographicHash::Sha256);
    return QStringLiteral("historyRoutes/v1/") + QString::fromLatin1(hash.left(16).toHex());
}

QString copiedSettingOf(const zk::client::Options& options) {
    return ownerSettingOf(routeKeyOf(options)) + QStringLiteral("-copied");
}

} // namespace

std::string routeKeyOf(const zk::client::Options& options) {
    std::string key = zk::undo::historyKey(options.connect, {});
    if (!options.tunnel) return key;

    return key + sshRouteSuffix(options.tunnel->host, options.tunnel->user, options.tunnel->port);
}

HistoryKeys::HistoryKeys(QSettings& settings, std::function<bool(const std::string&)> hasHistory)
    : settings_(settings), hasHistory_(std::move(hasHistory)) {}

void HistoryKeys::assignEarlierHistories(const std::vector<zk::client::Options>& routes) {
    std::map<std::string, std::set<std::string>> candidates;
    for (const zk::client::Options& options : routes)
        if (options.tunnel) candidates[earlierKeyOf(options)].insert(routeKeyOf(options));

    for (const auto& [earlierKey, routeKeys] : candidates) {
        const QString setting = ownerSettingOf(earlierKey);
        if (settings_.contains(setting) || !hasHistory_(earlierKey)) continue;

        const bool hasOneOwner = routeKeys.size() == 1 && !hasHistory_(*routeKeys.begin());
        const QString owner = hasOneOwner ? fromUtf8(*routeKeys.begin()) : QString();
        changeShared(settings_, [&] {
            if (!settings_.contains(setting)) settings_.setValue(setting, owner);
        });
    }
}

std::string HistoryKeys::keyOf(const zk::client::Options& options) const {
    const std::string earlierKey = earlierKeyOf(options), routeKey = routeKeyOf(options);
    return routeOf(earlierKey) == routeKey ? earlierKey : routeKey;
}

std::string HistoryKeys::sharedKeyOf(const zk::client::Options& options) const {
    const std::string earlierKey = earlierKeyOf(options);
    const bool isShared = settings_.contains(ownerSettingOf(earlierKey)) && routeOf(earlierKey) == earlierKey;
    return isShared ? earlierKey : std::string();
}

void HistoryKeys::markSharedCopied(const zk::client::Options& options) {
    changeShared(settings_, [&] { settings_.setValue(copiedSettingOf(options), true); });
}

bool HistoryKeys::isSharedCopied(const zk::client::Options& options) const {
    return settings_.contains(copiedSettingOf(options));
}

std::string HistoryKeys::routeOf(const std::string& key) const {
    const QString owner = settings_.value(ownerSettingOf(key)).toString();
    return owner.isEmpty() ? key : owner.toStdString();
}

} // namespace viv
