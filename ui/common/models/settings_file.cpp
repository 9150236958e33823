#include "ui/common/models/settings_file.h"

#include "base/characters.h"
#include "base/text_file.h"
#include "client/client.h"
#include "client/target.h"
#include "ui/common/models/ini_format.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/shortcut_text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <map>
#include <optional>

namespace viv {

namespace settings_file {
namespace {

enum class KeyType { Text, List, Number, Flag, Kind, SaslMethod };

struct ConnectionKey {
    const char* name;
    KeyType type;
    const char* safest = nullptr; // Replaces a value that is not understood.
};
constexpr ConnectionKey kConnectionKeys[] = {
    {"id", KeyType::Text},
    {"name", KeyType::Text},
    {"group", KeyType::Text},
    {"notes", KeyType::Text},
    {"hosts", KeyType::Text},
    {"users", KeyType::List},
    {"user", KeyType::Text}, // Schema 1 had this instead of "users".
    {"kind", KeyType::Kind, "production"},
    {"colour", KeyType::Number},
    {"timeout", KeyType::Number},
    {"readOnly", KeyType::Flag, "true"},
    {"keepSecrets", KeyType::Flag, "false"},
    {"keepHistory", KeyType::Flag, "false"},
    {"tls", KeyType::Flag, "true"},
    {"tlsTrust", KeyType::Text},
    {"tlsCertificate", KeyType::Text},
    {"tlsKey", KeyType::Text},
    {"tlsVerifyHost", KeyType::Flag, "true"},
    {"tunnel", KeyType::Flag, "true"},
    {"tunnelHost", KeyType::Text},
    {"tunnelUser", KeyType::Text},
    {"tunnelKey", KeyType::Text},
    {"tunnelPort", KeyType::Number},
    {"sasl", KeyType::SaslMethod, "password"},
    {"saslUser", KeyType::Text},
    {"saslPrincipal", KeyType::Text},
    {"saslKeytab", KeyType::Text},
    {"saslTicketCache", KeyType::Text},
    {"saslService", KeyType::Text},
    {"saslServerRealm", KeyType::Text},
    {"saslCanonicalizeHost", KeyType::Flag, "false"},
};

// Returns a name in lower case and without separators, so that read_only matches readOnly.
QString simplified(const QString& name) {
    return name.toLower().remove(u'_').remove(u'-').remove(u'.').remove(u' ');
}

bool isOneOf(const QString& text, std::initializer_list<const char*> words) {
    return std::ranges::any_of(words, [&](const char* word) { return text == QLatin1String(word); });
}

bool mentions(const QString& text, std::initializer_list<const char*> words) {
    return std::ranges::any_of(words, [&](const char* word) { return text.contains(QLatin1String(word)); });
}

// Returns a value that is a single word or number, in lower case and without a comment.
QString wordOf(const IniEntry& entry) {
    return entry.text.section(u'#', 0, 0).trimmed().toLower();
}

// Returns the value as the program would write it, or nothing if it is not valid for the type.
std::optional<QVariant> valueAs(KeyType type, const IniEntry& entry) {
    const QString word = wordOf(entry);
    bool number = false;
    switch (type) {
    case KeyType::Text: return QVariant(entry.text);
    case KeyType::List: return entry.value;
    case KeyType::Number:
        if (const int value = word.toInt(&number); number) return QVariant(value);
        break;
    case KeyType::Flag:
        if (isOneOf(word, {"true", "yes", "on", "1"})) return QVariant(true);
        if (isOneOf(word, {"false", "no", "off", "0"})) return QVariant(false);
        break;
    case KeyType::SaslMethod:
        if (isOneOf(word, {"none", "password", "kerberos"})) return QVariant(word);
        break;
    case KeyType::Kind:
        if (isOneOf(word, {"development", "test", "production"})) return QVariant(word);
    }
    return std::nullopt;
}

std::optional<QVariant> valueAs(const ChoiceRule& rule, const IniEntry& entry) {
    for (const QString& word : rule.words)
        if (simplified(word) == simplified(wordOf(entry))) return QVariant(word);
    if (!rule.words.isEmpty()) return std::nullopt;

    switch (rule.usual.typeId()) {
    case QMetaType::Bool: return valueAs(KeyType::Flag, entry);
    case QMetaType::Int: return valueAs(KeyType::Number, entry);
    default: return valueAs(KeyType::Text, entry);
    }
}

zk::Sentence invalidValue(const IniEntry& entry, KeyType type, const QStringList& words = {}) {
    const std::string text = entry.text.left(80).toStdString();
    if (const auto character = zk::lookAlike(text)) return *character;

    const std::string key = entry.key.section(u'/', -1).toStdString();
    if (type == KeyType::Number) return zk::Core::tr("%1 is \"%2\", but must be a whole number", key, text);

    std::string valid;
    switch (type) {
    case KeyType::Flag: valid = "true, false"; break;
    case KeyType::SaslMethod: valid = "none, password, kerberos"; break;
    case KeyType::Kind: valid = "development, test, production"; break;
    default: valid = words.join(QStringLiteral(", ")).toStdString();
    }
    return zk::Core::tr("%1 is \"%2\", but must be one of: %3", key, text, valid);
}

zk::Sentence unknownKey(const IniEntry& entry) {
    return zk::Core::tr("unknown key \"%1\"", entry.key.section(u'/', -1).left(80).toStdString());
}

class Reader {
  public:
    explicit Reader(const QString& path) : path_(QDir::toNativeSeparators(path).toStdString()) {}

    SettingsFile read() {
        const auto text = zk::readTextFile(path_, kSettingsFileLimit);
        if (text) readText(*text);
        if (!text) file_.problem = text.error().sentence();
        if (file_.problem) file_.values[kSettingsProblemKey] = true;
        if (!text || incomplete_) file_.values[kConnectionsIncompleteKey] = true;
        return std::move(file_);
    }

  private:
    struct Saved {
        int line = 0;
        QVariantMap values;
        QStringList forced;       // Flags that are turned on because an entry is not understood.
        bool mayWantSasl = false; // An unknown key appears to configure SASL.
    };

    void readText(std::string_view text) {
        const IniFile parsed = parseIni(text);
        checkEncoding(text);
        if (parsed.error) reportIncomplete(parsed.errorLine, parsed.error);

        for (const IniEntry& entry : parsed.entries)
            readEntry(entry);
        for (auto& [number, saved] : connections_)
            checkHosts(saved);

        int count = 0; // Replaces the file's "connections/size", which users easily forget to update.
        for (auto& [number, saved] : connections_)
            store(++count, saved);
        if (count > 0) file_.values[QStringLiteral("connections/size")] = count;

        if (const int schema = file_.values.value(QStringLiteral("schema")).toInt();
            schema > Settings::kSchema)
            file_.problem = zk::Core::tr(
                "%1 was written by a newer version of Vivarium (schema %2; this version supports %3).", path_,
                schema, Settings::kSchema);
    }

    zk::Sentence located(int line, const zk::Sentence& what) const {
        return zk::Core::tr("%1, line %2: %3.", path_, line, what);
    }
    void report(int line, const zk::Sentence& what) {
        if (!file_.problem) file_.problem = located(line, what);
    }
    void reportIncomplete(int line, const zk::Sentence& what) {
        report(line, what);
        incomplete_ = true;
    }
    void warn(int line, const zk::Sentence& what) {
        if (!file_.warning) file_.warning = located(line, what);
    }

    void checkEncoding(std::string_view text) {
        for (int line = 1; !text.empty() && !file_.problem; ++line) {
            const std::size_t end = std::min(text.find('\n'), text.size() - 1);
            if (!zk::isUtf8(text.substr(0, end + 1)))
                report(line, zk::Core::tr("the text is not valid UTF-8; save the file as UTF-8"));
            text.remove_prefix(end + 1);
        }
    }

    void readEntry(const IniEntry& entry) {
        const QStringList parts = entry.key.split(u'/');
        const QString section = parts.size() > 1 ? simplified(parts.first()) : QString();
        const QString name = simplified(parts.last());
        bool numbered = false;
        const int number = parts.size() == 3 ? parts[1].toInt(&numbered) : 0;

        if (section == u"shortcuts" && parts.size() == 2 && parts.last().contains(u'.'))
            return readShortcut(parts.last(), entry);

        if (section == u"connections" && numbered) return readConnectionEntry(connections_[number], entry);
        if (section == u"connections" && name == u"size") return;
        if (section == u"connections" ||
            isOneOf(name, {"hosts", "host", "readonly", "tls", "ssl", "tunnel", "sasl"}))
            return reportIncomplete(entry.line,
                                    zk::Core::tr("connection keys must be in the [connections] section and "
                                                 "start with the connection's number, as in %1",
                                                 std::string_view("1\\hosts")));

        if (section.isEmpty() && name == u"schema") return readSchema(entry);
        if (section.isEmpty() || section == u"choices")
            for (const ChoiceRule& rule : Settings::rules())
                if (simplified(rule.key.section(u'/', -1)) == name) return readChoice(rule, entry);

        if (section == u"choices" || section == u"shortcuts") warn(entry.line, unknownKey(entry));
        file_.values[entry.key] = entry.value;
    }

    void readShortcut(const QString& command, const IniEntry& entry) {
        if (!parseShortcuts(entry.text))
            warn(entry.line, zk::Core::tr("\"%1\" is not a valid shortcut; use a function key such as F7, or "
                                          "a key with Ctrl or Alt, such as Ctrl+Alt+Y",
                                          entry.text.left(80).toStdString()));
        file_.values[QStringLiteral("shortcuts/") + command] = entry.text;
    }

    void readSchema(const IniEntry& entry) {
        const auto schema = valueAs(KeyType::Number, entry);
        if (!schema) return reportIncomplete(entry.line, invalidValue(entry, KeyType::Number));
        file_.values[QStringLiteral("schema")] = *schema;
        if (schema->toInt() > Settings::kSchema) incomplete_ = true;
    }

    void readChoice(const ChoiceRule& rule, const IniEntry& entry) {
        const auto value = valueAs(rule, entry);
        KeyType type = KeyType::Text;
        if (rule.usual.typeId() == QMetaType::Bool)
            type = KeyType::Flag;
        else if (rule.words.isEmpty())
            type = KeyType::Number;

        if (!value) warn(entry.line, invalidValue(entry, type, rule.words));
        if (value || type != KeyType::Flag) file_.values[rule.key] = value.value_or(QVariant(entry.text));
    }

    void readConnectionEntry(Saved& saved, const IniEntry& entry) {
        const QString name = simplified(entry.key.section(u'/', -1));
        const auto* const key = std::ranges::find_if(kConnectionKeys, [&name](const ConnectionKey& each) {
            return name.compare(QLatin1String(each.name), Qt::CaseInsensitive) == 0;
        });
        if (saved.line == 0 || name == u"hosts") saved.line = entry.line;

        if (key == std::end(kConnectionKeys)) {
            report(entry.line, unknownKey(entry));
            saved.forced += QStringLiteral("readOnly");
            if (!valueAs(KeyType::Flag, entry).value_or(QVariant(true)).toBool()) return;

            if (mentions(name, {"tls", "ssl", "secur", "encrypt", "cert", "trust"}))
                saved.forced += QStringLiteral("tls");
            if (mentions(name, {"tunel", "tunnel", "ssh", "jump", "bastion"}))
                saved.forced += QStringLiteral("tunnel");
            if (mentions(name, {"sasl", "jaas", "kerb", "krb", "gssapi", "keytab", "principal"}))
                saved.mayWantSasl = true;
            return;
        }

        const QString known = QLatin1String(key->name);
        const auto value = valueAs(key->type, entry);
        if (value && saved.values.value(known, *value) == *value) {
            saved.values[known] = *value;
            return;
        }

        if (value)
            reportIncomplete(entry.line,
                             zk::Core::tr("%1 is set twice for one connection", known.toStdString()));
        else
            report(entry.line, invalidValue(entry, key->type));
        saved.forced += QStringLiteral("readOnly");
        if (key->safest != nullptr) saved.values[known] = QString::fromLatin1(key->safest);
    }

    void checkHosts(const Saved& saved) {
        const QString hosts = saved.values.value(QStringLiteral("hosts")).toString();
        if (hosts.isEmpty())
            return reportIncomplete(saved.line, zk::Core::tr("this connection has no \"hosts\" key"));
        if (hosts.contains(QChar::ReplacementCharacter)) incomplete_ = true;
        if (const auto parsed = zk::client::parseServers(hosts.toStdString()); !parsed)
            reportIncomplete(saved.line, parsed.error().sentence());
    }

    void store(int number, Saved& saved) {
        QVariantMap& values = saved.values;
        const auto has = [&values](const char* key) {
            return !values.value(QLatin1String(key)).toString().isEmpty();
        };

        if (!has("name")) values[QStringLiteral("name")] = values.value(QStringLiteral("hosts"));
        if (!has("tls") && (has("tlsTrust") || has("tlsCertificate") || has("tlsKey")))
            saved.forced += QStringLiteral("tls");
        if (!has("tunnel") && has("tunnelHost")) saved.forced += QStringLiteral("tunnel");

        const QString method = values.value(QStringLiteral("sasl")).toString();
        const bool hasKerberosKeys = has("saslPrincipal") || has("saslKeytab") || has("saslTicketCache") ||
                                     has("saslService") || has("saslServerRealm");
        const bool lacksMethod = method.isEmpty() && (hasKerberosKeys || has("saslUser"));
        const bool mayBeMisspelled = saved.mayWantSasl && (method.isEmpty() || method == u"none");
        // A password login without a user name opens the Connect dialog, instead of connecting without SASL.
        if (lacksMethod || mayBeMisspelled)
            values[QStringLiteral("sasl")] =
                hasKerberosKeys ? QStringLiteral("kerberos") : QStringLiteral("password");

        if (has("user") && !values.contains(QStringLiteral("users")))
            values[QStringLiteral("users")] = QStringList(values.value(QStringLiteral("user")).toString());

        if (incomplete_) saved.forced += QStringLiteral("readOnly");
        for (const QString& flag : saved.forced)
            values[flag] = true;
        for (auto at = values.cbegin(); at != values.cend(); ++at)
            file_.values[QStringLiteral("connections/%1/").arg(number) + at.key()] = at.value();
    }

    const std::string path_;
    SettingsFile file_;
    std::map<int, Saved> connections_;
    bool incomplete_ = false;
};

// Copies a file that is UTF-16 or UTF-32 or has a byte-order mark. Returns false if that fails.
bool backUpIfConverted(const QString& path) {
    QFile file(path);
    const QByteArray start = file.open(QIODevice::ReadOnly) ? file.read(4) : QByteArray();
    file.close();
    if (!start.contains('\0') && !start.startsWith("\xFF\xFE") && !start.startsWith("\xFE\xFF") &&
        !start.startsWith("\xEF\xBB\xBF"))
        return true;
    QString backup = path + QStringLiteral(".bak");
    for (int number = 2; QFileInfo::exists(backup); ++number)
        backup = path + QStringLiteral(".bak%1").arg(number);
    return QFile::copy(path, backup);
}

// QSettings passes a QFile to the first of these functions, and a QSaveFile to the second.
bool readForQt(QIODevice& device, QSettings::SettingsMap& values) {
    values = readSettingsFile(static_cast<QFileDevice&>(device).fileName()).values;
    return true;
}

bool writeForQt(QIODevice& device, const QSettings::SettingsMap& values) {
    if (values.contains(kSettingsProblemKey)) return false;
    const QByteArray text = formatIni(values);
    return std::uint64_t(text.size()) <= kSettingsFileLimit &&
           backUpIfConverted(static_cast<QFileDevice&>(device).fileName()) &&
           device.write(text) == text.size();
}

} // namespace
} // namespace settings_file

SettingsFile readSettingsFile(const QString& path) {
    return QFileInfo::exists(path) ? settings_file::Reader(path).read() : SettingsFile();
}

QSettings::Format settingsFormat() {
    static const QSettings::Format kFormat =
        QSettings::registerFormat(QStringLiteral("ini"), settings_file::readForQt, settings_file::writeForQt);
    return kFormat;
}

} // namespace viv
