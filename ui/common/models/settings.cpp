#include "ui/common/models/settings.h"

#include "ui/bridge/text.h"
#include "ui/common/models/desktop.h"
#include "ui/common/models/settings_file.h"
#include "ui/common/models/shared_file.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <utility>

namespace viv {

namespace {

const QString kVersion = QStringLiteral("schema");

// --- from one schema to the next ---

// A connection had one user, and has a list of them.
void toSeveralIdentities(QSettings& file) {
    const int count = file.beginReadArray(QStringLiteral("connections"));
    for (int each = 0; each < count; ++each) {
        file.setArrayIndex(each);
        const QString only = file.value(QStringLiteral("user")).toString();
        if (!only.isEmpty() && !file.contains(QStringLiteral("users")))
            file.setValue(QStringLiteral("users"), QStringList(only));
        file.remove(QStringLiteral("user"));
    }
    file.endArray();
}

// The connections had a schema of their own, and what can be chosen stood here and there.
void toOneSchema(QSettings& file) {
    const auto move = [&file](const QVariant& value, Choice to) {
        if (value.isValid()) file.setValue(Settings::ruleOf(to).key, value);
    };
    move(file.value(QStringLiteral("theme")), Choice::Theme);
    QVariantMap tree = file.value(QStringLiteral("tree")).toMap();
    const auto& words = Settings::ruleOf(Choice::Live).words;
    if (const QVariant live = tree.take(QStringLiteral("live")); live.isValid()) {
        move(words.value(live.toInt(), words[1]), Choice::Live);
        file.setValue(QStringLiteral("tree"), tree);
    }
    file.remove(QStringLiteral("theme"));
    file.remove(QStringLiteral("connectionsSchema"));
}

// Schema 4 only adds keys, so there is nothing to convert.
void toSaslLogins(QSettings&) {}

// Schema 5 adds the ID of a connection. Connections derives a missing ID when it reads the list.
void toConnectionIds(QSettings&) {}

constexpr int kSettledAfterMs = 50;

// Names of servers and users stand in it: nobody else on the machine reads them.
void makePrivate(const QString& path) {
    const QString folder = QFileInfo(path).absolutePath();
    if (!QFileInfo::exists(folder) && QDir().mkpath(folder))
        QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    QFile file(path);
    if (!file.exists() && !file.open(QIODevice::WriteOnly | QIODevice::NewOnly)) return;
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

constexpr std::array<void (*)(QSettings&), Settings::kSchema - 1> kSteps = {toSeveralIdentities, toOneSchema,
                                                                            toSaslLogins, toConnectionIds};

int schemaOf(const QSettings& file) {
    return std::max(1, file.value(kVersion, file.value(QStringLiteral("connectionsSchema"), 1)).toInt());
}

} // namespace

// Keys and words as the file has them: never translated.
std::span<const ChoiceRule> Settings::rules() {
    static const auto key = [](const char* name) { return QStringLiteral("choices/") + QLatin1String(name); };
    static const auto words = [](std::initializer_list<const char*> all) {
        QStringList made;
        for (const char* each : all)
            made += QString::fromLatin1(each);
        return made;
    };
    static const std::array<ChoiceRule, 12> kRules = {{
        {Choice::Language, key("language"), QStringLiteral("system"), words({"system", "en", "zh_CN"})},
        {Choice::Theme, key("theme"), desktopIsDark() ? QStringLiteral("dark") : QStringLiteral("light"),
         words({"light", "dark", "contrast"})},
        {Choice::Motion, key("motion"), true},
        {Choice::ValueLetters, key("valueLetters"), 0, {}, 0, 48},
        {Choice::Live, key("live"), QStringLiteral("sight"), words({"nothing", "sight", "pinned"})},
        {Choice::LargeBranch, key("largeBranch"), kDefaultLargeChildCount, {}, 1000, 100'000'000},
        {Choice::LargeValue, key("largeValue"), 256, {}, 16, 65536},
        {Choice::Review, key("review"), false},
        {Choice::TypedName, key("typedName"), QStringLiteral("production"), words({"production", "always"})},
        {Choice::SessionTimeout, key("sessionTimeout"), 30, {}, 1, 3600},
        {Choice::LabsFolder, key("labsFolder"), QString()},
        {Choice::Zoom, key("zoom"), 100, {}, 80, 200},
    }};
    return kRules;
}

const ChoiceRule& Settings::ruleOf(Choice choice) {
    return rules()[std::size_t(choice)];
}

Settings::Settings(const QString& file, QObject* parent)
    : QObject(parent), path_(QFileInfo(file).absoluteFilePath()) {
    makePrivate(path_);
    if (const SettingsFile found = readSettingsFile(path_); found.problem) {
        // Changes are made in a temporary copy of what was understood.
        aside_ = std::make_unique<QTemporaryDir>();
        file_ = std::make_unique<QSettings>(aside_->filePath(QStringLiteral("settings.ini")),
                                            QSettings::IniFormat);
        for (auto at = found.values.cbegin(); at != found.values.cend(); ++at)
            file_->setValue(at.key(), at.value());
    } else {
        file_ = std::make_unique<QSettings>(path_, settingsFormat());
    }
    schema_ = schemaOf(*file_);
    for (int from = schema_; from < kSchema; ++from)
        kSteps[std::size_t(from) - 1](*file_);
    if (file_->value(kVersion).toInt() != kSchema) file_->setValue(kVersion, kSchema);
    if (!aside_) listen();
}

Settings::~Settings() = default;

QVariant Settings::value(Choice choice) const {
    const ChoiceRule& rule = ruleOf(choice);
    const QVariant kept = file_->value(rule.key);
    if (!kept.isValid()) return rule.usual;
    if (!rule.words.isEmpty())
        return rule.words.contains(kept.toString()) ? QVariant(kept.toString()) : rule.usual;
    if (rule.usual.typeId() == QMetaType::Bool) return kept.toBool();
    if (rule.usual.typeId() != QMetaType::Int) return kept.toString();
    bool number = false;
    const int wanted = kept.toInt(&number);
    return number ? QVariant(std::clamp(wanted, rule.least, rule.most)) : rule.usual;
}

void Settings::set(Choice choice, const QVariant& value) {
    if (value != this->value(choice)) write(choice, value);
}

void Settings::reset(Choice choice) {
    write(choice, {});
}

void Settings::write(Choice choice, const QVariant& value) {
    const QVariant before = this->value(choice);
    const QString& key = ruleOf(choice).key;
    const bool kept =
        changeShared(*file_, [&] { value.isValid() ? file_->setValue(key, value) : file_->remove(key); });
    if (!known_.empty()) known_[std::size_t(choice)] = this->value(choice);
    if (this->value(choice) != before) Q_EMIT changed(choice);
    if (!kept) Q_EMIT notKept();
}

void Settings::listen() {
    for (const ChoiceRule& rule : rules())
        known_.push_back(value(rule.choice));
    settled_.setSingleShot(true);
    settled_.setInterval(kSettledAfterMs);
    watcher_.addPath(path_);
    connect(&watcher_, &QFileSystemWatcher::fileChanged, &settled_, qOverload<>(&QTimer::start));
    connect(&settled_, &QTimer::timeout, this, &Settings::readAgain);
}

void Settings::readAgain() {
    if (!watcher_.files().contains(path_)) watcher_.addPath(path_); // it was replaced by another file
    file_->sync();
    if (file_->contains(kSettingsProblemKey)) {
        // Setting the keys here keeps them until the program ends. Otherwise changes that were made in the
        // meantime would later be merged into the corrected file, and could replace its connections.
        for (const QLatin1String key : {kSettingsProblemKey, kConnectionsIncompleteKey})
            if (file_->contains(key)) file_->setValue(key, true);
        for (const ChoiceRule& rule : rules())
            file_->setValue(rule.key, known_[std::size_t(rule.choice)]);
        Q_EMIT changedElsewhere();
        Q_EMIT notKept();
        return;
    }
    for (const ChoiceRule& rule : rules()) {
        const QVariant now = value(rule.choice);
        if (std::exchange(known_[std::size_t(rule.choice)], now) != now) Q_EMIT changed(rule.choice);
    }
    Q_EMIT changedElsewhere();
}

QString Settings::problem() const {
    const SettingsFile found = readSettingsFile(path_);
    if (file_->contains(kSettingsProblemKey) && !found.problem)
        return tr("The settings file %1 has been corrected. Restart Vivarium to use it. Until then, your "
                  "changes are not saved.")
            .arg(QDir::toNativeSeparators(path_));
    if (found.problem)
        return oneAfterTheOther(
            {fromCore(found.problem),
             tr("The settings file will not be overwritten, so your changes are not saved. Correct the file "
                "and restart Vivarium, or choose another directory with --settings."),
             file_->contains(kConnectionsIncompleteKey)
                 ? tr("Until the file is corrected, connections open read-only, because Vivarium cannot "
                      "determine which ones are production connections.")
                 : QString()});
    if (!file_->isWritable())
        return tr("Cannot write the settings file %1, so your changes will not be saved. Make its directory "
                  "writable, or choose another directory with --settings.")
            .arg(QDir::toNativeSeparators(path_));
    if (!found.warning) return {};
    return oneAfterTheOther({fromCore(found.warning), tr("This setting is ignored.")});
}

QString Settings::notKeptSentence() const {
    if (file_->contains(kSettingsProblemKey)) return problem();
    return tr("Could not write the settings file %1, so your last change will be lost when you quit. Free "
              "some disk space or make the file writable, then repeat the change.")
        .arg(QDir::toNativeSeparators(path_));
}

} // namespace viv
