#include "ui/connections/models/connection_file.h"

#include "base/address.h"
#include "base/characters.h"
#include "base/text_file.h"
#include "config/properties.h"
#include "ui/bridge/text.h"
#include "ui/connections/models/secrets.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <limits>
#include <optional>
#include <type_traits>
#include <variant>

namespace viv {
namespace {

struct ConnectionFileText {
    Q_DECLARE_TR_FUNCTIONS(ConnectionFileText)
};

using FileEntry = ConnectionFile::Entry;

constexpr QLatin1String kConnectionFileFormat("vivarium-connections");
constexpr int kConnectionFileVersion = 1;
constexpr qsizetype kMaxFileEntries = 1000, kMaxLabelLength = 200, kMaxFieldLength = 4096,
                    kMaxDigestUsers = 16;
constexpr int kMaxPortNumber = 65535, kMaxTimeoutSeconds = 3600;

zk::Error connectionFileError(const QString& message) {
    return {make_error_code(zk::Errc::Malformed), zk::Sentence::data(message.toStdString())};
}

// Reads the members of a JSON object. An absent or null member leaves its variable unchanged. The first
// invalid member sets `problem`.
class JsonFieldReader {
  public:
    JsonFieldReader(QJsonObject object, QString& problem) : unread_(std::move(object)), problem_(problem) {}

    void field(const char* key, QString& value) {
        const QJsonValue found = take(key, QJsonValue::String);
        if (found.toString().size() > kMaxFieldLength) return reject(key);
        value = found.toString(value);
    }

    void field(const char* key, bool& value) { value = take(key, QJsonValue::Bool).toBool(value); }

    void field(const char* key, QStringList& values) {
        for (const auto& each : take(key, QJsonValue::Array).toArray()) {
            if (!each.isString()) return reject(key);
            values += each.toString();
        }
    }

    // The number may be in quotes.
    void number(const char* key, int& value, int least, int most) {
        const QJsonValue found = unread_.take(QLatin1String(key));
        if (found.isUndefined() || found.isNull()) return;

        bool isNumber = false;
        const int read = found.toVariant().toString().toInt(&isNumber);
        if (!isNumber || read < least || read > most) return reject(key);
        value = read;
    }

    void path(const char* key, QString& value) {
        field(key, value);
        if (value.startsWith(u"~/")) value.replace(0, 1, QDir::homePath());
    }

    void read(const ConnectionField& target) {
        const char* const key = target.json.key;
        const auto readMember = [&]<class T>(T* member) {
            if constexpr (std::is_enum_v<T>) {
                QString word = target.value().toString();
                field(key, word);
                if (!target.words.contains(word.toLower())) return reject(key);
                target.setValue(word.toLower());
            } else if constexpr (std::is_same_v<T, int>) {
                number(key, *member, target.least, target.most);
            } else if constexpr (std::is_same_v<T, QString>) {
                target.isPath ? path(key, *member) : field(key, *member);
            } else {
                field(key, *member);
            }
        };
        std::visit(readMember, target.member);
    }

    // Returns a reader for a nested object, which is empty if the member is absent.
    JsonFieldReader object(const char* key) { return {take(key, QJsonValue::Object).toObject(), problem_}; }

    // A misspelled key must not silently remove a safeguard.
    void rejectUnknownKeys() {
        if (unread_.isEmpty() || !problem_.isEmpty()) return;
        problem_ =
            ConnectionFileText::tr("Unknown key “%1”.").arg(unread_.begin().key().left(kMaxLabelLength));
    }

  private:
    QJsonValue take(const char* key, QJsonValue::Type type) {
        QJsonValue value = unread_.take(QLatin1String(key));
        if (value.type() == type) return value;

        if (!value.isUndefined() && !value.isNull()) reject(key);
        return {};
    }

    // The message omits the value, which may be a password.
    void reject(const char* key) {
        if (problem_.isEmpty())
            problem_ = ConnectionFileText::tr("The value of “%1” is invalid.").arg(QLatin1String(key));
    }

    QJsonObject unread_;
    QString& problem_;
};

// Returns the fields of one object of an exported connection, such as "tls". The name of the connection's own
// object is empty.
std::vector<ConnectionField> exportedFieldsOf(Connection& connection, std::string_view object) {
    std::vector<ConnectionField> fields = fieldsOf(connection);
    std::erase_if(fields, [object](const auto& field) {
        return field.json.key == nullptr || field.json.object != object;
    });
    return fields;
}

// Omits empty values.
QJsonObject exportedObject(Connection connection, const char* name) {
    const QString home = QDir::homePath() + u'/';

    QJsonObject object;
    for (const ConnectionField& field : exportedFieldsOf(connection, name)) {
        QJsonValue value = QJsonValue::fromVariant(field.value());
        if (const QString path = QDir::fromNativeSeparators(value.toString());
            field.isPath && path.startsWith(home))
            value = QString(QStringLiteral("~/") + path.mid(home.size()));

        // With Qt 6.8, every string, number and Boolean compares equal to an empty QJsonArray.
        const bool isEmpty = value.isArray() ? value.toArray().isEmpty() : value == QString() || value == 0;
        if (!isEmpty) object[QLatin1String(field.json.key)] = value;
    }
    return object;
}

// The objects "tls", "ssh" and "sasl" are present if their feature is turned on.
QJsonObject exportedConnection(const Connection& connection) {
    QJsonObject object = exportedObject(connection, "");
    const auto add = [&](const char* name) {
        object[QLatin1String(name)] = exportedObject(connection, name);
    };

    if (connection.tls.on) add("tls");
    if (connection.tunnel.on) add("ssh");
    if (connection.sasl.method != Connection::Sasl::Method::None) add("sasl");
    return object;
}

FileEntry vivariumEntry(const QJsonObject& object) {
    FileEntry entry;
    Connection& connection = entry.connection;
    connection.tls.on = object[u"tls"].isObject();
    connection.tunnel.on = object[u"ssh"].isObject();
    if (object[u"sasl"].isObject()) connection.sasl.method = Connection::Sasl::Method::Password;

    const auto read = [&connection](JsonFieldReader reader, const char* name) {
        for (const ConnectionField& field : exportedFieldsOf(connection, name))
            reader.read(field);
        reader.rejectUnknownKeys();
    };

    JsonFieldReader reader(object, entry.problem);
    for (const char* name : {"tls", "ssh", "sasl"})
        read(reader.object(name), name);
    read(reader, "");
    return entry;
}

void addImportWarning(FileEntry& entry, const QString& warning) {
    if (!entry.warning.contains(warning)) entry.warning = oneAfterTheOther({entry.warning, warning});
}

// Adds an identity. `credentials` has the form "USER:PASSWORD", and the password may contain colons.
void addImportedIdentity(FileEntry& entry, const QString& scheme, const QString& credentials) {
    const qsizetype colon = credentials.indexOf(u':');
    if (scheme.trimmed().toLower() != u"digest" || colon < 1) {
        addImportWarning(entry,
                         ConnectionFileText::tr("An identity that is not digest:USER:PASSWORD is ignored."));
        return;
    }

    const QString user = credentials.left(colon);
    if (!entry.connection.users.contains(user)) entry.connection.users += user;
    if (colon + 1 < credentials.size()) entry.digestPasswords[user] = credentials.mid(colon + 1);
}

int timeoutSecondsOf(int milliseconds) {
    return std::min((milliseconds - 1) / 1000 + 1, kMaxTimeoutSeconds);
}

// PrettyZoo appends the port to the text of the host, so it applies only to the last server of a list. Old
// versions have no port, and store "host:port" as the host.
void setPrettyZooHosts(FileEntry& entry, const QString& hosts, int port) {
    entry.connection.hosts = hosts;
    if (port == 0 || hosts.isEmpty()) return;

    const QString others = hosts.left(hosts.lastIndexOf(u',') + 1), last = hosts.mid(others.size()).trimmed();
    const std::string name(zk::withoutBrackets(last.toStdString()));
    const bool hasPort = last.contains(u':') && !zk::parseIpAddress(name);
    if (!hasPort && !hosts.contains(u'/'))
        entry.connection.hosts = others + fromUtf8(zk::hostAndPort(name, std::uint16_t(port)));
    else if (!last.endsWith(QStringLiteral(":%1").arg(port)))
        addImportWarning(entry, ConnectionFileText::tr(
                                    "Port %1 is ignored, because the hosts end with a port or a chroot.")
                                    .arg(port));
}

// With a tunnel, the entry's own host and port are only the tunnel's local end.
void readPrettyZooTunnel(JsonFieldReader fields, FileEntry& entry) {
    Connection::Tunnel& tunnel = entry.connection.tunnel;
    fields.field("sshHost", tunnel.host);
    fields.number("sshPort", tunnel.port, 0, kMaxPortNumber);
    fields.field("sshUsername", tunnel.user);
    fields.path("sshKeyFilePath", tunnel.keyFile);
    fields.field("password", entry.sshPassword);

    QString host;
    int port = 0;
    fields.field("remoteHost", host);
    fields.number("remotePort", port, 0, kMaxPortNumber);
    setPrettyZooHosts(entry, host, port);
}

FileEntry prettyZooEntry(const QJsonObject& object) {
    FileEntry entry;
    Connection& connection = entry.connection;
    JsonFieldReader fields(object, entry.problem);
    fields.field("alias", connection.name);

    QString host, url;
    int port = 0;
    fields.field("host", host);
    fields.field("url", url);
    fields.number("port", port, 0, kMaxPortNumber);

    fields.field("sshTunnelEnabled", connection.tunnel.on);
    if (connection.tunnel.on)
        readPrettyZooTunnel(fields.object("sshTunnelConfig"), entry);
    else if (host.isEmpty())
        connection.hosts = url;
    else
        setPrettyZooHosts(entry, host, port);

    QStringList identities;
    fields.field("aclList", identities);
    for (const QString& identity : std::as_const(identities))
        if (!identity.trimmed().isEmpty())
            addImportedIdentity(entry, identity.section(u':', 0, 0), identity.section(u':', 1));

    // The object was renamed between versions.
    int timeoutMs = 0;
    for (const char* key : {"connectionAdvanceConfig", "connectionConfig"})
        fields.object(key).number("sessionTimeout", timeoutMs, 0, std::numeric_limits<int>::max());
    if (timeoutMs > 0) connection.timeoutSeconds = timeoutSecondsOf(timeoutMs);
    return entry;
}

zk::Error unknownConnectionFormat(const QString& name) {
    return connectionFileError(
        ConnectionFileText::tr("%1 is not a file of connections from Vivarium, PrettyZoo or ZooInspector.")
            .arg(name));
}

zk::Error tooManyConnections(const QString& name) {
    return connectionFileError(
        ConnectionFileText::tr("%1 has more than %2 connections. Split it into several files.")
            .arg(name, countText(kMaxFileEntries)));
}

zk::Result<ConnectionFile> parseJsonConnections(std::string_view text, const QString& name) {
    const QByteArray bytes(text.data(), qsizetype(text.size()));
    QJsonParseError error{};
    const QJsonObject root = QJsonDocument::fromJson(bytes, &error).object();
    if (error.error != QJsonParseError::NoError)
        return connectionFileError(ConnectionFileText::tr("%1 is not valid JSON. Correct line %2.")
                                       .arg(name, QString::number(bytes.left(error.offset).count('\n') + 1)));

    const bool isOwn = root.value(u"format") == kConnectionFileFormat;
    if (isOwn && root.value(u"version").toVariant().toString().toInt() != kConnectionFileVersion)
        return connectionFileError(
            ConnectionFileText::tr("%1 does not have version %2 of the file format. Import it with the "
                                   "version of Vivarium that exported it.")
                .arg(name, QString::number(kConnectionFileVersion)));

    const QJsonValue list = root.value(isOwn ? u"connections" : u"servers");
    if (!list.isArray()) return unknownConnectionFormat(name);
    if (list.toArray().size() > kMaxFileEntries) return tooManyConnections(name);

    ConnectionFile file{isOwn ? QStringLiteral("Vivarium") : QStringLiteral("PrettyZoo"), {}};
    for (const auto& each : list.toArray())
        file.entries.push_back(isOwn ? vivariumEntry(each.toObject()) : prettyZooEntry(each.toObject()));
    return file;
}

// The values of a Java properties file. The keys are in lower case.
using ImportedProperties = QMap<QString, QString>;

std::optional<ImportedProperties> parseImportedProperties(std::string_view text) {
    const auto properties = zk::config::readProperties(text, {});
    if (!properties) return std::nullopt;

    ImportedProperties values;
    for (const zk::config::Property& property : *properties)
        values[fromUtf8(zk::lowered(property.key))] = fromUtf8(property.value);
    return values;
}

// The keys under which a program stores its TLS settings. The stores' passwords are entered when connecting.
struct ImportedTlsKeys {
    QLatin1String secure, trustStore, keyStore;
};
constexpr ImportedTlsKeys kZooInspectorTlsKeys{
    QLatin1String("clientsecure"), QLatin1String("truststorelocation"), QLatin1String("keystorelocation")};
constexpr ImportedTlsKeys kJavaClientTlsKeys{QLatin1String("zookeeper.client.secure"),
                                             QLatin1String("zookeeper.ssl.truststore.location"),
                                             QLatin1String("zookeeper.ssl.keystore.location")};

Connection::Tls importedTls(const ImportedProperties& values, const ImportedTlsKeys& keys) {
    Connection::Tls tls;
    tls.on = values.value(keys.secure).trimmed().toLower() == u"true";
    if (!tls.on) return tls;

    tls.trust = values.value(keys.trustStore).trimmed();
    tls.certificate = values.value(keys.keyStore).trimmed();
    return tls;
}

// ZooInspector has many forks, which may enable TLS with other keys.
void warnAboutUnknownTlsKeys(const ImportedProperties& values, FileEntry& entry) {
    static const QRegularExpression kTlsWord(QStringLiteral("ssl|tls|secure"));
    const auto isUnknown = [](const QString& key) {
        return key != kZooInspectorTlsKeys.secure && key.contains(kTlsWord);
    };
    const auto key = std::find_if(values.keyBegin(), values.keyEnd(), isUnknown);
    if (key == values.keyEnd()) return;

    addImportWarning(entry, ConnectionFileText::tr(
                                "The setting “%1” is ignored. Check the TLS settings before you connect.")
                                .arg(key->left(kMaxLabelLength)));
}

zk::Result<ConnectionFile> parseZooInspector(std::string_view text, const QString& name) {
    const ImportedProperties values = parseImportedProperties(text).value_or(ImportedProperties());
    const auto value = [&values](const char* key) { return values.value(QLatin1String(key)); };
    if (!values.contains(QStringLiteral("hosts"))) return unknownConnectionFormat(name);

    FileEntry shared;
    if (const int timeoutMs = value("timeout").toInt(); timeoutMs > 0)
        shared.connection.timeoutSeconds = timeoutSecondsOf(timeoutMs);
    else if (!value("timeout").isEmpty())
        shared.warning = ConnectionFileText::tr("The invalid timeout is ignored.");
    if (!value("authdata").isEmpty()) addImportedIdentity(shared, value("authscheme"), value("authdata"));
    shared.connection.tls = importedTls(values, kZooInspectorTlsKeys);
    warnAboutUnknownTlsKeys(values, shared);

    // Spaces separate connect strings, unless they are next to the comma between two servers.
    QString hosts = value("hosts").simplified();
    hosts.replace(QStringLiteral(", "), QStringLiteral(","))
        .replace(QStringLiteral(" ,"), QStringLiteral(","));
    if (hosts.count(u' ') >= kMaxFileEntries) return tooManyConnections(name);

    ConnectionFile file{QStringLiteral("ZooInspector"), {}};
    for (const QString& each : hosts.split(u' ', Qt::SkipEmptyParts))
        file.entries.emplace_back(shared).connection.hosts = each;
    return file;
}

// Returns true if ssh cannot take the host or user for an option, and if a ProxyCommand in the user's
// configuration can safely pass it to a shell. A user name may have the form DOMAIN\user.
bool isSafeForSsh(const QString& word) {
    static const QRegularExpression kSafe(
        QRegularExpression::anchoredPattern(QStringLiteral(R"((?!-)(?!.*@-)([\w.:@%+=,/#\[\]-]|\\(?=\w))*)")),
        QRegularExpression::UseUnicodePropertiesOption);
    return word.size() <= kMaxLabelLength && kSafe.match(word).hasMatch();
}

QString importProblemOf(const Connection& connection) {
    if (connection.hosts.isEmpty()) return ConnectionFileText::tr("The entry has no hosts.");
    if (connection.hosts.size() > kMaxFieldLength || connection.hosts.startsWith(u'-'))
        return ConnectionFileText::tr("The hosts are invalid.");
    if (connection.tunnel.on && (connection.tunnel.host.isEmpty() || !isSafeForSsh(connection.tunnel.host)))
        return ConnectionFileText::tr("The SSH host is missing or is not a valid host name.");
    if (!isSafeForSsh(connection.tunnel.user))
        return ConnectionFileText::tr("The SSH user is not a valid user name.");
    if (connection.users.size() > kMaxDigestUsers)
        return ConnectionFileText::tr("The entry has more than %1 digest users.").arg(kMaxDigestUsers);

    const auto options = optionsOf(connection);
    return options ? QString() : fromCore(options.error().sentence());
}

// Returns one short line without control characters, which could make a name look like another.
QString importedLabel(QString text) {
    // Emoji and some scripts need the two zero-width joiners.
    static const QRegularExpression kInvisible(QStringLiteral(R"((?![\s\x{200C}\x{200D}])[\p{Cc}\p{Cf}])"));
    text.remove(kInvisible);
    return text.simplified().left(kMaxLabelLength);
}

// Applies the rules that all formats share.
void finishFileEntry(FileEntry& entry) {
    Connection& connection = entry.connection;
    for (QString* text : {&connection.hosts, &connection.tunnel.host, &connection.tunnel.user})
        *text = text->trimmed();
    connection.group = importedLabel(connection.group);
    connection.name = importedLabel(connection.name);
    if (connection.name.isEmpty() && connection.tunnel.on)
        connection.name =
            importedLabel(ConnectionFileText::tr("%1 via %2").arg(connection.hosts, connection.tunnel.host));
    if (connection.name.isEmpty()) connection.name = importedLabel(connection.hosts);

    if (entry.problem.isEmpty()) entry.problem = importProblemOf(connection);
    if (connection.tls.on && !connection.tls.verifyHost)
        addImportWarning(entry, ConnectionFileText::tr("TLS does not verify the host name."));
}

// PrettyZoo applies the Java client properties in this file to all of its connections.
void applyPrettyZooProperties(ConnectionFile& file, const QString& path) {
    if (!QFileInfo::exists(path)) return;

    const auto text = zk::readTextFile(path.toStdString(), zk::kSmallFileLimit);
    const auto values = text ? parseImportedProperties(*text) : std::nullopt;
    for (FileEntry& entry : file.entries) {
        if (values)
            entry.connection.tls = importedTls(*values, kJavaClientTlsKeys);
        else
            addImportWarning(
                entry, ConnectionFileText::tr("Cannot read %1. Check the TLS settings before you connect.")
                           .arg(QDir::toNativeSeparators(path)));
    }
}

zk::Result<ConnectionFile> readAndParseConnections(const QString& path) {
    const auto text = zk::readTextFile(path.toStdString(), zk::kSmallFileLimit);
    if (!text) return text.error();

    const QString name = QDir::toNativeSeparators(path);
    const bool mayBeJson = text->find('{') != std::string::npos;
    if (!mayBeJson || zk::isUtf8(*text)) return parseConnectionFile(*text, name);

    return connectionFileError(
        ConnectionFileText::tr("%1 is not valid UTF-8. Save the file as UTF-8.").arg(name));
}

} // namespace

zk::Result<ConnectionFile> parseConnectionFile(std::string_view text, const QString& name) {
    // JSON that follows a comment is still recognised, so that the error names that line.
    const auto contains = [text](std::string_view part) { return text.find(part) != std::string_view::npos; };
    const bool isJson = text.starts_with('{') || contains("\"servers\"") || contains("\"connections\"");
    auto file = isJson ? parseJsonConnections(text, name) : parseZooInspector(text, name);
    if (!file) return file;
    if (file->entries.empty())
        return connectionFileError(ConnectionFileText::tr("%1 contains no connections.").arg(name));

    for (FileEntry& entry : file->entries)
        finishFileEntry(entry);
    return file;
}

zk::Result<ConnectionFile> readConnectionFile(const QString& path) {
    auto file = readAndParseConnections(path);
    if (file && file->program == u"PrettyZoo")
        applyPrettyZooProperties(*file,
                                 QFileInfo(path).dir().filePath(QStringLiteral("zookeeper.properties")));
    return file;
}

FileEntry withSshUser(FileEntry entry, const QString& user) {
    Connection::Tunnel& tunnel = entry.connection.tunnel;
    if (!tunnel.on || user.isEmpty() || user == tunnel.user) return entry;

    tunnel.host = tunnel.host.section(u'@', -1);
    tunnel.user = user;
    tunnel.keyFile.clear();
    entry.sshPassword.clear();
    if (entry.problem.isEmpty()) entry.problem = importProblemOf(entry.connection);
    return entry;
}

QByteArray exportedConnections(const std::vector<Connection>& connections) {
    QJsonArray list;
    for (const Connection& connection : connections)
        list += exportedConnection(connection);

    return QJsonDocument(QJsonObject{{QStringLiteral("format"), kConnectionFileFormat},
                                     {QStringLiteral("version"), kConnectionFileVersion},
                                     {QStringLiteral("connections"), list}})
        .toJson();
}

QStringList usualConnectionFiles() {
    const QDir home = QDir::home();
    const QString current = home.filePath(QStringLiteral(".prettyZoo/prettyZoo.cfg"));
    const QString beforeVersion15 = home.filePath(QStringLiteral(".prettyZoo/server-input.history"));
    return {QFileInfo::exists(current) ? current : beforeVersion15,
            home.filePath(QStringLiteral(".zooinspector/defaultConnectionSettings.cfg"))};
}

} // namespace viv
