#include "ui/value/models/acl_model.h"

#include "acts/image.h"
#include "formats/digest_id.h"
#include "tree/acl.h"
#include "ui/bridge/login_name.h"
#include "ui/bridge/text.h"
#include "ui/common/models/check_text.h"
#include "values/acl_validity.h"

#include <QStringList>

#include <algorithm>

namespace viv {
namespace {

struct Permission {
    std::int32_t bit;
    char letter;
    const char* word;
};
// In the order in which ZooKeeper's shell prints them.
constexpr Permission kPermissions[] = {
    {zk::jute::kPermCreate, 'c', QT_TRANSLATE_NOOP("viv::AclModel", "create")},
    {zk::jute::kPermDelete, 'd', QT_TRANSLATE_NOOP("viv::AclModel", "delete")},
    {zk::jute::kPermRead, 'r', QT_TRANSLATE_NOOP("viv::AclModel", "read")},
    {zk::jute::kPermWrite, 'w', QT_TRANSLATE_NOOP("viv::AclModel", "write")},
    {zk::jute::kPermAdmin, 'a', QT_TRANSLATE_NOOP("viv::AclModel", "admin")}};

} // namespace

void AclModel::setAcl(std::vector<zk::jute::Acl> acl) {
    if (acl == acl_) return; // A reset would close the editor of a cell.
    beginResetModel();
    acl_ = std::move(acl);
    endResetModel();
}

void AclModel::add(const zk::jute::Acl& entry) {
    const int row = int(acl_.size());
    beginInsertRows({}, row, row);
    acl_.push_back(entry);
    endInsertRows();
}

void AclModel::remove(int row) {
    if (row < 0 || row >= int(acl_.size())) return;
    beginRemoveRows({}, row, row);
    acl_.erase(acl_.begin() + row);
    endRemoveRows();
}

QString permissionLetters(std::int32_t permissions) {
    QString letters;
    for (const Permission& permission : kPermissions)
        if (permissions & permission.bit) letters += QLatin1Char(permission.letter);
    return letters;
}

static std::string entryText(const zk::jute::Acl& entry) {
    return entry.id.scheme + ":" + entry.id.id + " " + permissionLetters(entry.perms).toStdString();
}

QString aclText(const std::vector<zk::jute::Acl>& acl) {
    QStringList entries;
    for (const zk::jute::Acl& entry : acl)
        entries += fromUtf8(entryText(entry));
    return entries.join(QStringLiteral(", "));
}

std::string aclLines(const std::vector<zk::jute::Acl>& acl) {
    std::string lines;
    for (const zk::jute::Acl& entry : acl)
        lines += entryText(entry) + "\n";
    return lines;
}

std::vector<zk::jute::Acl> aclOfLines(const std::string& lines) {
    std::vector<zk::jute::Acl> acl;
    for (std::size_t start = 0, end = 0; start < lines.size(); start = end + 1) {
        end = std::min(lines.find('\n', start), lines.size());
        const std::string line = lines.substr(start, end - start);
        const std::size_t colon = line.find(':'), blank = line.rfind(' ');
        if (colon == std::string::npos || blank == std::string::npos || blank < colon) continue;
        zk::jute::Acl entry{0, {line.substr(0, colon), line.substr(colon + 1, blank - colon - 1)}};
        for (const Permission& permission : kPermissions)
            if (line.find(permission.letter, blank) != std::string::npos) entry.perms |= permission.bit;
        acl.push_back(std::move(entry));
    }
    return acl;
}

QString permissionWords(std::int32_t permissions) {
    QStringList words;
    for (const Permission& permission : kPermissions)
        if (permissions & permission.bit) words += AclModel::tr(permission.word);
    return words.isEmpty() ? AclModel::tr("none") : words.join(QStringLiteral(", "));
}

// Returns ownIdentities() without the earlier passwords of each user.
static std::vector<OwnIdentity> latestIdentities(const std::vector<zk::jute::Id>& identities) {
    std::vector<OwnIdentity> latest;
    for (const OwnIdentity& own : ownIdentities(identities)) {
        const auto isSameUser = [&own](const OwnIdentity& other) {
            return other.id.scheme == own.id.scheme &&
                   zk::tree::userName(other.id) == zk::tree::userName(own.id);
        };
        if (std::ranges::none_of(latest, isSameUser)) latest.push_back(own);
    }
    return latest;
}

QString authEntryFault(const std::vector<zk::jute::Acl>& acl, const std::vector<zk::jute::Id>& identities) {
    if (!zk::values::admitsEarlierPassword(acl, identities)) return {};
    return AclModel::tr("The auth scheme would grant access to every password that was entered in this tab, "
                        "including earlier ones. Choose a preset again, or name the user in a digest entry.");
}

std::vector<AclPreset> aclPresets(const std::vector<zk::jute::Id>& identities) {
    using namespace zk::jute;
    QStringList labels;
    std::vector<Acl> listed;
    for (const OwnIdentity& each : latestIdentities(identities)) {
        labels += each.label;
        listed.push_back({kPermAll, each.id});
    }
    const QString who =
        labels.isEmpty() ? AclModel::tr("this connection's identities") : labels.join(QStringLiteral(", "));

    // "auth" is preferred if it means the same, because only the server knows its digest algorithm.
    std::vector<Acl> own{{kPermAll, {"auth", ""}}};
    if (!authEntryFault(own, identities).isEmpty()) own = listed;
    std::vector<Acl> readable = own;
    readable.insert(readable.begin(), {kPermRead, {"world", "anyone"}});

    return {{AclModel::tr("Full access for everyone"), openAcl()},
            {AclModel::tr("Read-only for everyone"), {{kPermRead, {"world", "anyone"}}}},
            {AclModel::tr("Full access for %1 only").arg(who), own},
            {AclModel::tr("Full access for %1, read-only for others").arg(who), readable}};
}

std::vector<AclScheme> aclSchemes() {
    return {{QStringLiteral("world"), AclModel::tr("Every client"), QStringLiteral("anyone")},
            {QStringLiteral("auth"), AclModel::tr("All identities of the connection that sets the ACL"),
             AclModel::tr("no id is needed")},
            {QStringLiteral("digest"), AclModel::tr("A user with a password, sent with addauth"),
             AclModel::tr("user:hash")},
            {QStringLiteral("sasl"), AclModel::tr("A user who logs in with SASL, by password or Kerberos"),
             AclModel::tr("user name or Kerberos principal")},
            {QStringLiteral("ip"), AclModel::tr("Clients at an address or in a network"),
             QStringLiteral("10.0.0.0/8")},
            {QStringLiteral("x509"), AclModel::tr("The subject of a client's TLS certificate"),
             AclModel::tr("CN=name,O=organisation")}};
}

std::vector<zk::jute::Acl> withHashedPasswords(std::vector<zk::jute::Acl> acl) {
    for (zk::jute::Acl& entry : acl)
        if (zk::formats::hasPlainPassword(entry.id)) entry.id.id = zk::tree::digestId(entry.id.id);
    return acl;
}

QString aclFault(const zk::jute::Acl& entry) {
    const std::string& id = entry.id.id;
    if (entry.id.scheme.empty())
        return AclModel::tr("Enter a scheme: world, auth, digest, sasl, ip or x509.");
    if (entry.id.scheme == "sasl" &&
        (id.empty() || zk::tree::fixAcl({entry}, {}, zk::tree::Schemes().with(zk::tree::Scheme::Sasl)).err !=
                           zk::jute::ErrorCode::Ok))
        return AclModel::tr(
            "For the sasl scheme, the id must be a user name, or a Kerberos principal such as "
            "“hbase/host@EXAMPLE.COM”.");
    if (entry.id.scheme == "world" && id != "anyone")
        return AclModel::tr("For the world scheme, the id must be “anyone”.");
    if (entry.id.scheme == "auth" && !id.empty())
        return AclModel::tr("For the auth scheme, leave the id empty. The server ignores it, and inserts the "
                            "identities of this connection.");
    if (zk::formats::hasPlainPassword(entry.id))
        return AclModel::tr("The id of user “%1” appears to contain a password instead of its hash. Storing "
                            "it would expose the password and grant no access. Click “Hash password”.")
            .arg(fromUtf8(id.substr(0, id.find(':'))));
    const auto colons = std::count(id.begin(), id.end(), ':');
    if (entry.id.scheme == "digest" && (colons != 1 || id.front() == ':' || id.back() == ':'))
        return AclModel::tr("For the digest scheme, the id must have the form “user:hash”. Click “Generate "
                            "digest” to create it from a user name and password.");
    if (entry.id.scheme == "ip" &&
        (id.empty() || id.find_first_not_of("0123456789abcdefABCDEF.:/") != std::string::npos))
        return AclModel::tr(
            "For the ip scheme, the id must be an address or a network, such as “10.0.0.0/8”.");
    return {};
}

QString aclFault(const std::vector<zk::jute::Acl>& acl, const std::vector<zk::jute::Acl>& stored) {
    if (acl.empty()) return AclModel::tr("An ACL needs at least one entry.");
    for (const zk::jute::Acl& entry : acl) {
        if (zk::acts::isHiddenDigest(entry))
            return AclModel::tr("The server has hidden the password hash in “%1”, so writing this entry "
                                "would lock that user out. Discard your changes, and authenticate as a user "
                                "with the admin permission.")
                .arg(fromUtf8(entry.id.id));
        if (std::ranges::find(stored, entry.id, &zk::jute::Acl::id) != stored.end()) continue;
        if (QString fault = aclFault(entry); !fault.isEmpty()) return fault;
    }
    return {};
}

std::vector<zk::jute::Id> identitiesOf(const std::vector<zk::jute::ClientInfo>& told,
                                       const zk::client::Options& options) {
    std::vector<zk::jute::Id> all;
    for (const zk::client::Identity& given : options.identities)
        if (given.scheme == "digest") all.push_back({"digest", zk::tree::digestId(given.auth)});
    for (const zk::jute::ClientInfo& info : told)
        if (info.authScheme != "digest") all.push_back({info.authScheme, info.user});

    // Servers before 3.7 do not report a connection's identities.
    if (const QString name = saslNameOf(options); told.empty() && !name.isEmpty())
        all.push_back({"sasl", name.toStdString()});
    return all;
}

std::int32_t permissionsOf(const std::vector<zk::jute::Acl>& acl,
                           const std::vector<zk::jute::Id>& identities) {
    std::vector<zk::jute::Id> known = identities;
    // "user:x" is what a hash looks like to who may not see it.
    for (const zk::jute::Id& identity : identities)
        if (identity.scheme == "digest")
            known.push_back({"digest", identity.id.substr(0, identity.id.find(':')) + ":x"});
    std::int32_t may = 0;
    for (const Permission& permission : kPermissions)
        if (zk::tree::permits(acl, permission.bit, known)) may |= permission.bit;
    return may;
}

std::vector<OwnIdentity> ownIdentities(const std::vector<zk::jute::Id>& identities) {
    std::vector<OwnIdentity> own;
    QStringList users;
    for (auto id = identities.rbegin(); id != identities.rend(); ++id) {
        const bool namesUser = id->scheme == "sasl" || id->scheme == "digest" || id->scheme == "x509";
        if (!namesUser || std::ranges::count(own, *id, &OwnIdentity::id) > 0) continue;
        users += fromUtf8(id->scheme + ":" + zk::tree::userName(*id));
        own.push_back({*id, users.back()});
    }

    for (qsizetype at = 0; at < users.size(); ++at) {
        const QString& user = users.at(at);
        const qsizetype passwords = users.count(user), number = users.mid(at).count(user);
        if (passwords == 1) continue;
        own[std::size_t(at)].label =
            number == passwords ? AclModel::tr("%1 (password entered last)").arg(user)
                                : AclModel::tr("%1 (earlier password %2)").arg(user, QString::number(number));
    }
    return own;
}

QVariant AclModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const zk::jute::Acl& entry = acl_[std::size_t(index.row())];
    if (index.column() < Create) {
        if (role != Qt::DisplayRole && role != Qt::EditRole && role != Qt::ToolTipRole) return {};
        return fromUtf8(index.column() == Scheme ? entry.id.scheme : entry.id.id);
    }
    const Permission& permission = kPermissions[index.column() - Create];
    const bool granted = (entry.perms & permission.bit) != 0;
    if (role == Qt::CheckStateRole) return int(granted ? Qt::Checked : Qt::Unchecked);
    if (role == Qt::AccessibleTextRole) return checkCellText(index);
    if (role == Qt::DisplayRole && granted) return tr(permission.word);
    return {};
}

Qt::ItemFlags AclModel::flags(const QModelIndex& index) const {
    const Qt::ItemFlags usual = QAbstractTableModel::flags(index);
    if (!editable_ || !index.isValid()) return usual;
    return usual | (index.column() < Create ? Qt::ItemIsEditable : Qt::ItemIsUserCheckable);
}

bool AclModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (!index.isValid() || role != (index.column() < Create ? Qt::EditRole : Qt::CheckStateRole))
        return false;
    zk::jute::Acl& entry = acl_[std::size_t(index.row())];
    if (index.column() < Create) {
        std::string& text = index.column() == Scheme ? entry.id.scheme : entry.id.id;
        // Opening a cell must not change an id that has surrounding spaces or is not valid UTF-8.
        if (value.toString() != fromUtf8(text)) text = value.toString().trimmed().toStdString();
    } else {
        const std::int32_t bit = kPermissions[index.column() - Create].bit;
        entry.perms = value.toInt() == Qt::Checked ? entry.perms | bit : entry.perms & ~bit;
    }
    Q_EMIT dataChanged(index, index);
    return true;
}

QVariant AclModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole || section >= ColumnCount) return {};
    if (section < Create) return section == Scheme ? tr("Scheme") : tr("Id");
    const QString word = tr(kPermissions[section - Create].word);
    return QString(word.left(1).toUpper() + word.mid(1));
}

} // namespace viv
