#include "ui/lessons/models/lesson_files.h"

#include "lesson/reader.h"
#include "ui/common/models/shared_file.h"

#include <QFile>
#include <QFileInfo>

namespace viv {

static const QString kLessonFilesKey = QStringLiteral("lessonFiles");
static const QString kFinishedLessonsKey = QStringLiteral("finishedLessons");

// Returns nothing if the file cannot be read. A pipe is not read, because that could block.
static std::optional<QByteArray> lessonFileContents(const QString& path) {
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)) return {};
    return file.read(zk::lesson::kMostBytes + 1);
}

LessonFiles::LessonFiles(QObject* parent) : QObject(parent) {
    constexpr std::chrono::milliseconds kSaveDuration{200}; // An editor may save a file in several steps.
    delay_.setSingleShot(true);
    delay_.setInterval(kSaveDuration);
    connect(&watcher_, &QFileSystemWatcher::fileChanged, &delay_, qOverload<>(&QTimer::start));
    connect(&watcher_, &QFileSystemWatcher::directoryChanged, this, [this] {
        if (!delay_.isActive())
            delay_.start(); // Other files in a busy directory must not postpone the check.
    });
    connect(&delay_, &QTimer::timeout, this, &LessonFiles::findChanges);
}

void LessonFiles::storeIn(QSettings& settings) {
    settings_ = &settings;
    recent_ = settings.value(kLessonFilesKey).toStringList().mid(0, kMaxFiles);
    finished_ = settings.value(kFinishedLessonsKey).toStringList();
}

void LessonFiles::addFinished(const QString& name) {
    if (finished_.contains(name)) return;
    finished_ += name;
    if (!settings_) return;

    changeShared(*settings_, [this] {
        finished_ += settings_->value(kFinishedLessonsKey).toStringList();
        finished_.removeDuplicates();
        settings_->setValue(kFinishedLessonsKey, finished_);
    });
}

void LessonFiles::add(const QString& path) {
    update(path, true);
    contents_[path] = lessonFileContents(path).value_or(QByteArray());
    // Many editors replace the file, which ends its watch, so its directory is watched too.
    watcher_.addPaths({path, QFileInfo(path).path()});
}

void LessonFiles::remove(const QString& path) {
    update(path, false);
}

void LessonFiles::update(const QString& path, bool keeps) {
    const auto change = [&] {
        if (settings_) recent_ = settings_->value(kLessonFilesKey).toStringList();
        recent_.removeAll(path);
        if (keeps) recent_.prepend(path);
        recent_ = recent_.mid(0, kMaxFiles);
        if (settings_) settings_->setValue(kLessonFilesKey, recent_);
    };

    if (settings_)
        changeShared(*settings_, change);
    else
        change();

    for (const QString& watched : contents_.keys())
        if (!recent_.contains(watched)) {
            contents_.remove(watched);
            watcher_.removePath(watched);
        }
}

void LessonFiles::findChanges() {
    for (const QString& path : contents_.keys()) {
        if (!watcher_.files().contains(path) && QFileInfo::exists(path)) watcher_.addPath(path);
        const std::optional<QByteArray> contents = lessonFileContents(path);
        if (contents && std::exchange(contents_[path], *contents) != *contents) Q_EMIT changed(path);
    }
}

QString lessonTemplate() {
    // The texts are in double quotes, so their translations must not contain any.
    return QStringLiteral(R"(# %1
title: "%2"
servers: 3
steps:
  - title: "%3"
    text: "%4"
    do: start all
    until: [3 is LEADING, all serve]
    question:
      ask: "%5"
      answers: ["%6", "%7"]
      right: 2
      why: "%8"
  - title: "%9"
    do: crash 3
    until: [2 is LEADING, 1 and 2 serve]
)")
        .arg(
            LessonFiles::tr("The manual page “Lesson files” lists all keys, actions and conditions."),
            LessonFiles::tr("My lesson"), LessonFiles::tr("Three servers start"),
            LessonFiles::tr("Edit this lesson's file in a text editor. The classroom reloads it whenever you "
                            "save it."),
            LessonFiles::tr("If server 3 crashes, which server becomes the leader?"),
            LessonFiles::tr("Server %1").arg(1), LessonFiles::tr("Server %1").arg(2),
            LessonFiles::tr("Both servers have the same zxid, so the larger ID wins."),
            LessonFiles::tr("The leader crashes"));
}

} // namespace viv
