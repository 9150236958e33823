#include "ui/common/models/settings.h"

#include "base/text_file.h"
#include "ui/bridge/text.h"
#include "ui/common/models/desktop.h"
#include "ui/common/models/settings_file.h"
#include "ui/common/models/settings_migrations.h"
#include "ui/common/models/shared_file.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <utility>

namespace viv {

namespace {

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

Settings::Settings(const QString& file, Access access) : path_(QFileInfo(file).absoluteFilePath()) {
    if (access == Access::ReadOnly) {
        useCopyOf(readSettingsFile(path_));
    } else {
        makePrivate(path_);
        reload();
    }

    migrateSettings(*file_);
    file_->sync();
    if (!copy_) listen();
}

Settings::~Settings() = default;

// Returns an empty array if the file cannot be read.
static QByteArray settingsBytesAt(const QString& path) {
    if (!QFileInfo(path).isFile()) return {}; // A pipe could be read only once.

    const auto bytes = zk::readBytes(path.toStdString(), kSettingsFileLimit);
    return bytes ? QByteArray::fromStdString(*bytes) : QByteArray();
}

void Settings::trustFile() {
    trusted_ = settingsBytesAt(path_);
}

void Settings::reload() {
    if (copy_) return;

    if (const QByteArray bytes = settingsBytesAt(path_); bytes.isEmpty() || bytes != trusted_) {
        hasForeignChange_ = true;
        const SettingsFile found = readSettingsFile(path_);
        if (found.problem || (found.isConverted && !writeSettingsFile(path_, found.text)))
            return useCopyOf(found);
        trusted_ = found.isConverted ? found.text : bytes;
    }

    if (!file_) file_.emplace(path_, QSettings::IniFormat, this);
    file_->sync();
}

// QSettings can neither discard changes nor switch to another file, so this replaces the object in place.
void Settings::useCopyOf(const SettingsFile& found) {
    // If the file was damaged while it was open, its last valid contents remain in effect.
    QVariantMap lastValid;
    if (file_ && found.problem)
        for (const QString& key : file_->allKeys())
            lastValid[key] = file_->value(key);

    const QString copy = copy_.emplace().filePath(QStringLiteral("settings.ini"));
    const bool isCopied = !lastValid.isEmpty() || writeSettingsFile(copy, found.text);
    file_.emplace(copy, QSettings::IniFormat, this);
    for (const auto& [key, value] : lastValid.asKeyValueRange())
        file_->setValue(key, value);
    if (found.problem || !isCopied) file_->setValue(kSettingsProblemKey, true);
}

QVariant Settings::value(Choice choice) const {
    const ChoiceRule& rule = ruleOf(choice);
    const QVariant kept = file_->value(rule.key);
    if (!kept.isValid()) return rule.usual;
    if (!rule.words.isEmpty())
        return rule.words.contains(kept.toString()) ? QVariant(kept.toString()) : rule.usual;
    if (rule.usual.typeId() == QMetaType::Bool)
        return kept.toString() == u"true" || kept.toString() == u"false" ? kept.toBool() : rule.usual;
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
    const bool kept = setShared(*file_, ruleOf(choice).key, value);
    if (!known_.empty()) known_[std::size_t(choice)] = this->value(choice);
    if (this->value(choice) != before) Q_EMIT changed(choice);
    if (!kept) Q_EMIT notKept();
}

void Settings::listen() {
    hasForeignChange_ = false;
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
    reload();
    if (!std::exchange(hasForeignChange_, false) && !copy_) return;

    for (const ChoiceRule& rule : rules()) {
        const QVariant now = value(rule.choice);
        if (std::exchange(known_[std::size_t(rule.choice)], now) != now) Q_EMIT changed(rule.choice);
    }
    Q_EMIT changedElsewhere();
    if (copy_) Q_EMIT notKept();
}

QString Settings::problem() const {
    const SettingsFile found = readSettingsFile(path_);
    if (found.problem)
        return oneAfterTheOther(
            {fromCore(found.problem),
             tr("The settings file will not be overwritten, so your changes are not saved. Correct the file "
                "and restart Vivarium, or choose another directory with --settings."),
             tr("Until the file is corrected, connections open read-only, because Vivarium cannot "
                "determine which ones are production connections.")});
    if (file_->contains(kSettingsProblemKey) && file_->isWritable())
        return tr("The settings file %1 has been corrected. Restart Vivarium to use it. Until then, your "
                  "changes are not saved.")
            .arg(QDir::toNativeSeparators(path_));
    if (copy_ || !file_->isWritable())
        return tr("Cannot write the settings file %1, so your changes will not be saved. Make its directory "
                  "writable, or choose another directory with --settings.")
            .arg(QDir::toNativeSeparators(path_));
    if (!found.warning) return {};
    return oneAfterTheOther({fromCore(found.warning), tr("This setting is ignored.")});
}

QString Settings::notKeptSentence() const {
    if (copy_) return problem();
    return tr("Could not write the settings file %1, so your last change will be lost when you quit. Free "
              "some disk space or make the file writable, then repeat the change.")
        .arg(QDir::toNativeSeparators(path_));
}

} // namespace viv
