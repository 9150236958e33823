#include "vivarium/export_command.h"

#include "lesson/reader.h"
#include "lesson/shipped.h"
#include "local/lab.h"
#include "sim/sim_ensemble.h"
#include "ui/bridge/english_plurals.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/text.h"
#include "ui/slides/views/course_export.h"
#include "ui/slides/views/gif_export.h"
#include "ui/slides/views/web_player.h"

#include <QCommandLineParser>
#include <QDir>
#include <QEventLoop>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace viv {

namespace {

constexpr int kExportFailed = 1, kInvalidExportOptions = 2;
const QString kCourseOption = QStringLiteral("export-course"),
              kLessonOption = QStringLiteral("export-lesson"), kOutputOption = QStringLiteral("output"),
              kThemeOption = QStringLiteral("theme");

// A message may quote a lesson file, so its control characters are replaced.
void printExportMessage(QString message) {
    static const QRegularExpression kControl(QStringLiteral("\\p{Cc}"));
    std::fprintf(stderr, "vivarium: %s\n", qUtf8Printable(message.replace(kControl, QStringLiteral(" "))));
}

bool hasOutputSuffix(const QCommandLineParser& parser, const char* suffix) {
    return parser.value(kOutputOption).endsWith(QLatin1String(suffix), Qt::CaseInsensitive);
}

// Fails if the options are invalid.
zk::Result<void> checkExportOptions(const QCommandLineParser& parser) {
    const bool isCourse = parser.isSet(kCourseOption);
    if (!isCourse && !parser.isSet(kLessonOption))
        return translatedError(QStringLiteral("--output requires --export-lesson; see --help"));

    const QString& option = isCourse ? kCourseOption : kLessonOption;
    // --settings and --portable have no effect here, but a launcher may always add them.
    QStringList allowed{option, QStringLiteral("settings"), QStringLiteral("portable")};
    if (!isCourse) {
        allowed << kOutputOption;
        if (hasOutputSuffix(parser, ".gif")) allowed << kThemeOption;
    }
    for (const QString& name : parser.optionNames())
        if (!allowed.contains(name))
            return translatedError(
                QStringLiteral("--%1 cannot be used with this export (--%2); see --help").arg(name, option));

    if (!isCourse && !parser.positionalArguments().isEmpty())
        return translatedError(
            QStringLiteral("unexpected argument “%1”; see --help").arg(parser.positionalArguments().first()));

    if (isCourse) {
        if (!parser.value(option).isEmpty()) return {};
        return translatedError(QStringLiteral("--export-course requires a directory"));
    }

    if (!hasOutputSuffix(parser, ".html") && !hasOutputSuffix(parser, ".gif"))
        return translatedError(
            QStringLiteral("--export-lesson requires --output with a file name that ends in .html or .gif"));
    if (parser.isSet(kThemeOption) && themeNamed(parser.value(kThemeOption)) == nullptr)
        return translatedError(QStringLiteral("unknown theme “%1”; use light, dark or contrast")
                                   .arg(parser.value(kThemeOption)));
    return {};
}

// Reads a built-in lesson or a file. Prints the errors and returns nothing on failure.
std::optional<zk::lesson::Lesson> readLessonToExport(const QString& name) {
    const auto all = zk::lesson::shipped();
    const auto builtIn = std::ranges::find(all, name.toStdString(), &zk::lesson::Shipped::name);
    if (builtIn == all.end() && !QFileInfo::exists(name)) {
        printExportMessage(
            QStringLiteral("“%1” is neither a file nor a built-in lesson; `viv lesson list` lists "
                           "the built-in lessons")
                .arg(name));
        return {};
    }

    zk::lesson::Read read =
        builtIn != all.end() ? zk::lesson::read(builtIn->text) : zk::lesson::readFile(name.toStdString());
    for (const auto& fault : read.faults) {
        const QString place = fault.line > 0 ? name + QLatin1Char(':') + QString::number(fault.line) : name;
        printExportMessage(place + QLatin1String(": ") + fromCore(fault.what));
    }
    if (!read.faults.empty()) return {};
    return std::move(read.lesson);
}

int completeExport(ExportJob& job, const QString& file) {
    QEventLoop loop;
    const auto finish = [&loop](const zk::Result<void>& result) {
        if (!result) printExportMessage(errorText(result));
        loop.exit(result ? 0 : kExportFailed);
    };
    QObject::connect(&job, &ExportJob::finished, &loop, finish, Qt::QueuedConnection);
    job.start();
    const int status = loop.exec();
    if (status == 0) std::printf("Exported %s\n", qUtf8Printable(QDir::toNativeSeparators(file)));
    return status;
}

// A page keeps the widths that are measured here, and the placeholder for a missing character is narrower.
void warnIfChineseFontIsMissing() {
    if (measureText(QStringLiteral("中文"), {}).width() < 1.8 * kSmallestText)
        printExportMessage(
            QStringLiteral("warning: no Chinese font is installed, so Chinese labels in the diagrams "
                           "will be too narrow. Install one, such as fonts-noto-cjk, and export again."));
}

} // namespace

void addExportOptions(QCommandLineParser& parser) {
    parser.addOptions({
        {kCourseOption,
         QStringLiteral("Write index.html and an HTML page for each built-in lesson, and for each lesson "
                        "file that follows, to DIR, then exit. Needs no display."),
         QStringLiteral("DIR")},
        {kLessonOption,
         QStringLiteral("Export a lesson file or a built-in lesson to the --output file, then exit. Needs no "
                        "display."),
         QStringLiteral("LESSON")},
        {kOutputOption,
         QStringLiteral("The file for --export-lesson: an HTML page (.html) or an animated GIF (.gif)."),
         QStringLiteral("FILE")},
    });
}

// The offscreen platform finds no fonts on Windows and macOS, which always have a display.
void avoidDisplayForExport([[maybe_unused]] int argc, [[maybe_unused]] char** argv) {
#if defined(Q_OS_UNIX) && !defined(Q_OS_MACOS)
    for (int index = 1; index < argc; ++index)
        if (std::string_view(argv[index]).starts_with("--export-")) qputenv("QT_QPA_PLATFORM", "offscreen");
#endif
}

bool isExportRequested(const QCommandLineParser& parser) {
    return parser.isSet(kCourseOption) || parser.isSet(kLessonOption) || parser.isSet(kOutputOption);
}

int runExport(const QCommandLineParser& parser) {
    if (const auto valid = checkExportOptions(parser); !valid) {
        printExportMessage(errorText(valid));
        return kInvalidExportOptions;
    }

    installEnglishPlurals();
    const bool isGif = hasOutputSuffix(parser, ".gif");
    if (!isGif) warnIfChineseFontIsMissing();
    const auto stage = zk::local::makeStage(zk::sim::openSimulation);

    if (parser.isSet(kCourseOption)) {
        std::vector<CourseExport::Page> own;
        for (const QString& file : parser.positionalArguments()) {
            auto lesson = readLessonToExport(file);
            if (!lesson) return kExportFailed;
            own.push_back({QFileInfo(file).completeBaseName(), std::move(*lesson)});
        }

        CourseExport course(*stage, parser.value(kCourseOption), own);
        return completeExport(course, course.indexFile());
    }

    const auto lesson = readLessonToExport(parser.value(kLessonOption));
    if (!lesson) return kExportFailed;
    auto walk = std::make_unique<SlideWalk>(*stage, *lesson);
    const QString file = parser.value(kOutputOption);

    if (isGif) {
        const Theme* const theme = themeNamed(parser.value(kThemeOption));
        GifExport film(std::move(walk), theme != nullptr ? *theme : lightTheme(), file);
        return completeExport(film, file);
    }

    WebPlayer page(std::move(walk), file);
    return completeExport(page, file);
}

} // namespace viv
