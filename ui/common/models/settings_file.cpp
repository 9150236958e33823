#include "ui/common/models/settings_file.h"

#include "base/characters.h"
#include "base/parse.h"
#include "base/text_file.h"
#include "client/target.h"
#include "ui/bridge/text.h"
#include "ui/common/models/connection.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/shortcut_text.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>
#include <QSaveFile>
#include <QStringConverter>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace viv {
namespace settings_file {
namespace {

// A line with a key and a value. The value keeps its escape sequences, which QSettings decodes.
struct Entry {
    QStringList key; // The section and the parts of the key, as in {"connections", "1", "hosts"}.
    QString value;
};

// Returns a name in lower case and without separators, so that read_only matches readOnly.
QString simplified(const QString& name) {
    return name.toLower().remove(u'_').remove(u'-').remove(u'.').remove(u' ');
}

// Returns true for a Windows path, or a value with an unknown escape sequence. QSettings has not written it.
bool hasLiteralBackslashes(QString value) {
    static const QRegularExpression kDrive(QStringLiteral(R"(^"?[A-Za-z]:\\[^\\"])"));
    static const QRegularExpression kEscape(QStringLiteral(R"(\\[abfnrtvx0-7"\\])"));
    return value.contains(kDrive) || value.remove(kEscape).contains(u'\\');
}

// Returns the items of a value without their quotation marks, or nothing if one is not closed.
std::optional<QStringList> itemsOf(QString value, bool splitsAtCommas) {
    if (hasLiteralBackslashes(value)) value.replace(u'\\', QStringLiteral("\\\\"));

    QStringList items;
    QString item, spaces;
    bool isQuoted = false;
    for (qsizetype at = 0; at < value.size(); ++at) {
        const QChar character = value[at];
        if (character == u'"' && (isQuoted || item.isEmpty())) {
            isQuoted = !isQuoted;
        } else if (!isQuoted && (character == u' ' || character == u'\t')) {
            if (!item.isEmpty()) spaces += character;
        } else if (!isQuoted && character == u';' && (item.isEmpty() || !spaces.isEmpty())) {
            break; // The rest is a comment.
        } else if (!isQuoted && character == u',' && splitsAtCommas) {
            items += std::exchange(item, {});
            spaces.clear();
        } else {
            item += std::exchange(spaces, {});
            if (character == u'"' || character == u'\\') item += u'\\';
            item += character == u'\\' ? value[++at] : character;
        }
    }

    if (isQuoted) return {};
    return items << item;
}

// Returns the value as one item, in which commas are ordinary characters.
QString textOf(const Entry& entry) {
    return itemsOf(entry.value, entry.value.startsWith(u'"')).value_or(QStringList()).join(u',');
}

// Adds quotation marks in the same cases as QSettings.
QString quoted(const QString& item) {
    static const QRegularExpression kSpecial(QStringLiteral("[;,=]|^ | $"));
    return item.contains(kSpecial) ? u'"' + item + u'"' : item;
}

QString convertedList(const Entry& entry) {
    QStringList items = itemsOf(entry.value, true).value_or(QStringList());
    std::ranges::transform(items, items.begin(), quoted);
    return items.join(QStringLiteral(", "));
}

zk::Error invalidValue(const Entry& entry, const QStringList& words) {
    const std::string key = entry.key.last().toStdString(), text = textOf(entry).left(80).toStdString();
    if (const auto character = zk::lookAlike(text)) return {zk::Errc::Malformed, *character};
    if (words.isEmpty())
        return {zk::Errc::Malformed, zk::Core::tr("%1 is \"%2\", but must be a whole number", key, text)};
    return {zk::Errc::Malformed, zk::Core::tr("%1 is \"%2\", but must be one of: %3", key, text,
                                              words.join(QStringLiteral(", ")).toStdString())};
}

// Returns the value as QSettings writes one of the same type as `example`. If there are `words`, it must be
// one of them.
zk::Result<QString> convertedValue(const Entry& entry, const QVariant& example,
                                   const QStringList& words = {}) {
    static const QStringList kTrue = QStringLiteral("true yes on 1").split(u' ');
    static const QStringList kFalse = QStringLiteral("false no off 0").split(u' ');
    const QString word = textOf(entry).section(u'#', 0, 0).trimmed().toLower();

    switch (example.typeId()) {
    case QMetaType::QStringList: return convertedList(entry);
    case QMetaType::Bool:
        if (kTrue.contains(word)) return kTrue.first();
        if (kFalse.contains(word)) return kFalse.first();
        return invalidValue(entry, {kTrue.first(), kFalse.first()});
    case QMetaType::Int: {
        bool isNumber = false;
        if (const int number = word.toInt(&isNumber); isNumber) return QString::number(number);
        return invalidValue(entry, {});
    }
    default:
        if (words.isEmpty()) return quoted(textOf(entry));
        for (const QString& each : words)
            if (simplified(each) == simplified(word)) return each;
        return invalidValue(entry, words);
    }
}

zk::Sentence unknownKey(const Entry& entry) {
    return zk::Core::tr("unknown key \"%1\"", entry.key.last().left(80).toStdString());
}

bool hasByteOrderMark(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) && QStringConverter::encodingForData(file.read(4)).has_value();
}

class Converter {
  public:
    explicit Converter(std::string path) : path_(std::move(path)) {}

    SettingsFile convert(std::string_view text) {
        for (line_ = 1; !text.empty(); ++line_)
            readLine(zk::trimmed(zk::takeUntil(text, '\n')));
        for (auto& [number, connection] : connections_)
            checkHosts(connection);

        QString section = QStringLiteral("General"), converted = QStringLiteral("[General]\n");
        for (Entry entry : entries_) {
            if (entry.key.first() == u"connections" && connections_[entry.key[1].toInt()].isInvalid) continue;

            const QString next = entry.key.size() > 1 ? entry.key.takeFirst() : QStringLiteral("General");
            if (std::exchange(section, next) != next) converted += QStringLiteral("\n[%1]\n").arg(section);
            converted += entry.key.join(u'\\') + u'=' + entry.value + u'\n';
        }
        file_.text = converted.toUtf8();
        return file_;
    }

  private:
    struct SavedConnection {
        int line = 0; // The line of its hosts, or else its first line.
        QString hosts;
        QMap<QString, QString> values; // The converted value of each key.
        bool isInvalid = false;
    };

    void report(const zk::Sentence& what) {
        if (!file_.problem) file_.problem = zk::Core::tr("%1, line %2: %3.", path_, line_, what);
    }
    void reject(SavedConnection& connection, const zk::Sentence& what) {
        report(what);
        connection.isInvalid = true;
    }
    void warn(const zk::Sentence& what) {
        if (!file_.warning) file_.warning = zk::Core::tr("%1, line %2: %3.", path_, line_, what);
    }
    void add(const Entry& entry, const QStringList& key, const QString& value) {
        if (key != entry.key || value != entry.value) file_.isConverted = true;
        entries_.push_back({key, value});
    }

    static QStringList partsOf(const QString& key) {
        return key.trimmed().replace(u'\\', u'/').split(u'/', Qt::SkipEmptyParts);
    }

    void readLine(std::string_view line) {
        if (!zk::isUtf8(line)) report(zk::Core::tr("the text is not valid UTF-8; save the file as UTF-8"));
        if (line.starts_with('#')) file_.isConverted = true; // QSettings knows only comments with ";".
        if (line.empty() || line.starts_with(';') || line.starts_with('#')) return;
        if (line.starts_with('[')) return readSection(fromUtf8(line));

        // The key is also needed for an invalid line, because it may belong to a connection.
        static const QRegularExpression kKeyEnd(QStringLiteral(R"([=";\[\]]|$)"));
        const QString text = fromUtf8(line), key = text.left(text.indexOf(kKeyEnd));
        const Entry entry{section_ + partsOf(key),
                          fromUtf8(zk::trimmed(text.mid(key.size() + 1).toStdString()))};

        zk::Sentence error;
        if (const auto character = zk::lookAlike(key.toStdString()))
            error = *character;
        else if (partsOf(key).isEmpty() || !text.startsWith(key + u'='))
            error = zk::Core::tr("expected key=value");
        else if (!itemsOf(entry.value, true))
            error = zk::Core::tr("a quotation mark is not closed");

        // QSettings finds a key only if the first part of its name is a section.
        if (section_.isEmpty() && entry.key.size() > 1) file_.isConverted = true;

        bool isNumbered = false;
        const int number = entry.key.value(1).toInt(&isNumbered);
        if (isNumbered && entry.key.size() >= 3 && simplified(entry.key.first()) == u"connections")
            return error ? reject(connections_[number], error) : readConnectionEntry(number, entry);
        return error ? report(error) : readOtherEntry(entry);
    }

    void readSection(const QString& line) {
        static const QRegularExpression kSection(
            QStringLiteral(R"(^\[([^\]";]*[^\]";\s])\s*\]\s*([;#].*)?$)"));
        const QRegularExpressionMatch match = kSection.match(line);
        if (!match.hasMatch())
            return report(zk::Core::tr("expected a section name in brackets, such as [connections]"));

        const QString name = match.captured(1).trimmed();
        section_ = name.compare(u"general", Qt::CaseInsensitive) == 0 ? QStringList() : partsOf(name);
        if (line != u'[' + name + u']' || section_.size() > 1) file_.isConverted = true;
    }

    void readConnectionEntry(int number, const Entry& entry) {
        QString name = simplified(entry.key.last());
        if (name == u"user") name = QStringLiteral("users");

        SavedConnection& connection = connections_[number];
        if (connection.line == 0 || name == u"hosts") connection.line = line_;
        if (name == u"hosts") connection.hosts = textOf(entry);

        const auto field = std::ranges::find_if(fields_, [&name](const ConnectionField& each) {
            return name.compare(QLatin1String(each.key), Qt::CaseInsensitive) == 0;
        });
        if (field == fields_.end() || entry.key.size() > 3) return reject(connection, unknownKey(entry));

        const QString key = QLatin1String(field->key);
        const auto value = convertedValue(entry, field->value(), field->words);
        if (!value) return reject(connection, value.error().sentence());
        if (connection.values.value(key, *value) != *value)
            return reject(connection, zk::Core::tr("%1 is set twice for one connection", key.toStdString()));

        connection.values[key] = *value;
        add(entry, {QStringLiteral("connections"), QString::number(number), key}, *value);
    }

    void checkHosts(SavedConnection& connection) {
        line_ = connection.line;
        if (connection.hosts.isEmpty())
            reject(connection, zk::Core::tr("this connection has no \"hosts\" key"));
        else if (const auto parsed = zk::client::parseServers(connection.hosts.toStdString()); !parsed)
            reject(connection, parsed.error().sentence());
    }

    void readOtherEntry(const Entry& entry) {
        static const QStringList kConnectionWords =
            QStringLiteral("hosts host readonly tls ssl tunnel sasl").split(u' ');
        const QString section = entry.key.size() > 1 ? simplified(entry.key.first()) : QString();
        const QString name = simplified(entry.key.last());

        if (section == u"shortcuts" && entry.key.size() == 2 && entry.key.last().contains(u'.'))
            return readShortcut(entry);
        if (section == u"connections" && name == u"size") return;

        // Below a version, as in "v1", a key may be the ID of a connection that is named "tls".
        const bool looksLikeConnectionKey = kConnectionWords.contains(name) && entry.key.value(1) != u"v1";
        if (section == u"connections" || looksLikeConnectionKey)
            return report(zk::Core::tr("connection keys must be in the [connections] section and "
                                       "start with the connection's number, as in %1",
                                       std::string_view("1\\hosts")));

        if (section.isEmpty() && name == u"schema") return readSchema(entry);
        if (section.isEmpty() || section == u"choices")
            for (const ChoiceRule& rule : Settings::rules())
                if (simplified(rule.key.section(u'/', -1)) == name) return readChoice(rule, entry);

        if (section == u"choices" || section == u"shortcuts") warn(unknownKey(entry));
        add(entry, entry.key, convertedList(entry));
    }

    void readShortcut(const Entry& entry) {
        const QString text = textOf(entry);
        if (!parseShortcuts(QString(text).replace(QStringLiteral("\\\\"), QStringLiteral("\\"))))
            warn(zk::Core::tr("\"%1\" is not a valid shortcut; use a function key such as F7, or "
                              "a key with Ctrl or Alt, such as Ctrl+Alt+Y",
                              text.left(80).toStdString()));
        add(entry, {QStringLiteral("shortcuts"), entry.key.last()}, quoted(text));
    }

    void readSchema(const Entry& entry) {
        const auto schema = convertedValue(entry, Settings::kSchema);
        if (!schema) return report(schema.error().sentence());

        add(entry, {QStringLiteral("schema")}, *schema);
        if (schema->toInt() > Settings::kSchema)
            file_.problem = zk::Core::tr(
                "%1 was written by a newer version of Vivarium (schema %2; this version supports %3).", path_,
                schema->toInt(), Settings::kSchema);
    }

    void readChoice(const ChoiceRule& rule, const Entry& entry) {
        const auto value = convertedValue(entry, rule.usual, rule.words);
        if (!value) warn(value.error().sentence());
        add(entry, partsOf(rule.key), value ? *value : quoted(textOf(entry)));
    }

    const std::string path_;
    Connection example_;
    const std::vector<ConnectionField> fields_ = fieldsOf(example_);

    int line_ = 0; // The line that messages refer to.
    QStringList section_;
    std::vector<Entry> entries_; // They are already converted.
    std::map<int, SavedConnection> connections_;
    SettingsFile file_;
};

} // namespace
} // namespace settings_file

SettingsFile readSettingsFile(const QString& path) {
    SettingsFile file;
    if (!QFile::exists(path)) return file;

    const std::string name = QDir::toNativeSeparators(path).toStdString();
    const auto text = zk::readTextFile(name, kSettingsFileLimit);
    if (!text) {
        file.problem = text.error().sentence();
        return file;
    }

    file = settings_file::Converter(name).convert(*text);
    if (settings_file::hasByteOrderMark(path)) file.isConverted = true;
    return file;
}

bool writeSettingsFile(const QString& path, const QByteArray& text) {
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly)) return false;

    if (settings_file::hasByteOrderMark(path)) {
        QString backup = path + QStringLiteral(".bak");
        for (int number = 2; QFile::exists(backup); ++number)
            backup = path + QStringLiteral(".bak%1").arg(number);
        if (!QFile::copy(path, backup)) return false;
    }
    return file.write(text) == text.size() && file.commit();
}

} // namespace viv
