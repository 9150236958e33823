// Tests the export of recordings, lessons and the course. tests/player plays the exported pages in a browser.
#include "tests/ui/classroom/simulated_stage.h"
#include "tests/ui/classroom/views/simulated_classroom.h"

#include "lesson/reader.h"
#include "ui/chart/views/zxid_chart.h"
#include "ui/classroom/views/recording_menu.h"
#include "ui/common/views/style.h"
#include "ui/diagram/models/lesson_language.h"
#include "ui/replay/models/replay_text.h"
#include "ui/slides/views/course_export.h"
#include "ui/slides/views/gif_export.h"
#include "ui/slides/views/web_player.h"

#include <QDir>
#include <QFile>
#include <QFileDialog>
#include <QImageReader>
#include <QJsonDocument>
#include <QMessageBox>
#include <QProgressBar>
#include <QProgressDialog>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QXmlStreamReader>

namespace viv::test {
namespace {

constexpr const char* kExportedLesson = R"(
title: "Mine </title>{{script}}"
steps:
  - title: Start
    text: "Three servers start. </script><b>All of them vote, and the one with the largest ID wins."
    do: start all
    until: [3 is LEADING, all serve]
    slower: 1
    question: {ask: "Who leads next?", answers: ["1", "2"], right: 2, why: Server 2 has the larger ID.}
  - title: Crash
    text: Server 3 crashes.
    do: crash 3
    until: [2 is LEADING]
    slower: 1
    show: logs
)";

zk::recording::Recorded electionToExport(double ms) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(ms);
    return three.ensemble.toRecorded();
}

QByteArray exportedBytes(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QJsonValue exportedPageData(const QString& path) {
    const QByteArray page = exportedBytes(path), start = "type=\"application/json\">";
    const qsizetype from = page.indexOf(start) + start.size();
    return QJsonDocument::fromJson(page.mid(from, page.indexOf("</script>", from) - from)).object();
}

// Returns each text of an encoded frame with its position, as the page's script would draw it.
std::vector<std::pair<QString, QPointF>> exportedTexts(const QJsonValue& pool, const QJsonArray& frame) {
    const auto row = [&pool](const char* table, int index) { return pool[QLatin1String(table)][index]; };
    std::vector<std::pair<QString, QPointF>> texts;
    int id = 0;
    for (qsizetype at = 2; at < frame.size(); ++at) {
        const int number = frame[at].toInt();
        for (int count = std::max(1, -number); count > 0; --count) {
            id = number >= 0 ? number : id + 1;
            const QJsonValue item = row("items", id);
            for (const QJsonValue index : row("figures", item[2].toInt()).toArray()) {
                const QJsonValue shape = row("shapes", index.toInt());
                const QPointF place(item[3].toInt() + shape[3].toInt(), item[4].toInt() + shape[4].toInt());
                if (shape[0].toInt() == int(Shape::Kind::Text))
                    texts.emplace_back(row("texts", shape[2].toInt()).toString(), place / 10);
            }
        }
    }
    return texts;
}

class Exports : public testing::Test {
  protected:
    Exports() {
        menu.setModel(&model);
        QObject::connect(&menu, &RecordingMenu::written, &menu, [this] { outcome = QString(); });
        QObject::connect(&menu, &RecordingMenu::failed, &menu, [this](const QString& why) { outcome = why; });
    }
    void teach(const std::string& text) {
        const zk::lesson::Read read = zk::lesson::read(text);
        ASSERT_TRUE(read.faults.empty());
        model.teach(read.lesson, {});
        awaitStep();
        menu.show(model.ensemble());
    }
    void awaitStep() {
        ASSERT_TRUE(QTest::qWaitFor([this] { return model.lesson() != nullptr && !model.lesson()->isBusy(); },
                                    kPatienceMs));
        model.ensemble()->playback().pause();
    }
    // Returns the error message of the export, or an empty string.
    QString tryExport(const QString& file) {
        outcome.reset();
        menu.exportTo(file);
        EXPECT_TRUE(QTest::qWaitFor([this] { return outcome.has_value(); }, kPatienceMs));
        return outcome.value_or(QString());
    }
    // Returns the path of the file. If VIV_PICTURES names a directory, the file is kept there for review.
    QString exported(const char* name) {
        const QString file =
            QDir(qEnvironmentVariable("VIV_PICTURES", folder.path())).filePath(QLatin1String(name));
        EXPECT_EQ(tryExport(file).toStdString(), "");
        return file;
    }
    QString write(const char* name, const QByteArray& bytes) {
        QFile file(folder.filePath(QLatin1String(name)));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(bytes);
        return file.fileName();
    }

    SimulatedStage stage;
    ClassroomModel model{stage};
    RecordingMenu menu;
    QTemporaryDir folder;
    std::optional<QString> outcome;
};

TEST_F(Exports, AnImageShowsTheSlideAtThePlaybackPosition) {
    ClassroomEnsemble ensemble(electionToExport(1000));
    menu.show(&ensemble);
    ensemble.note(SimulatedClassroom::at(50), "The <final> wait\x01");
    ensemble.playback().seek(SimulatedClassroom::at(100));
    const QImage picture(exported("moment.png"));
    EXPECT_EQ(picture.size(), QSize(2560, 1440));
    ensemble.playback().seek(SimulatedClassroom::at(900));
    EXPECT_NE(QImage(exported("later.png")), picture);

    QXmlStreamReader svg(exportedBytes(exported("moment.svg")));
    QStringList texts;
    while (!svg.atEnd()) {
        if (svg.readNext() != QXmlStreamReader::StartElement || svg.name() != QLatin1String("text")) continue;
        const QString family = svg.attributes().value(QLatin1String("font-family")).toString();
        EXPECT_TRUE(family.endsWith(QLatin1String("sans-serif")) ||
                    family.endsWith(QLatin1String("monospace")));
        texts += svg.readElementText();
    }
    EXPECT_FALSE(svg.hasError()) << svg.errorString().toStdString();
    EXPECT_TRUE(texts.contains(QStringLiteral("LEADING")));
    EXPECT_FALSE(texts.filter(QStringLiteral("The <final> wait")).isEmpty());
}

TEST_F(Exports, AnImageHasTheThemeOfTheWindow) {
    teach(kExportedLesson);
    const QPalette original = QApplication::palette();
    for (const Theme* theme : {&darkTheme(), &lightTheme()}) {
        applyTheme(*qApp, *theme);
        menu.ensurePolished();
        EXPECT_EQ(QImage(exported("theme.png")).pixelColor(1, 1).name().toStdString(),
                  theme->ground.name().toStdString());
    }
    qApp->setStyleSheet({});
    QApplication::setPalette(original);
}

// Returns the band at the bottom of each frame of a GIF, once for each run of equal bands, with the time it
// shows. The default height covers a caption.
std::vector<std::pair<QImage, int>> exportedCaptions(const QString& file, int height = 120) {
    QImageReader film(file, "gif");
    std::vector<std::pair<QImage, int>> bands;
    for (QImage frame = film.read(); !frame.isNull(); frame = film.read()) {
        EXPECT_EQ(frame.size(), QSize(1280, 720));
        const QImage band = frame.copy(0, 720 - height, 1280, height);
        if (bands.empty() || bands.back().first != band) bands.emplace_back(band, 0);
        bands.back().second += film.nextImageDelay();
    }
    return bands;
}

TEST_F(Exports, AGifShowsEachCaptionLongEnoughToRead) {
    if (!GifWriter::isSupported()) GTEST_SKIP() << "Vivarium was built without giflib.";
    if (!QImageReader::supportedImageFormats().contains("gif")) GTEST_SKIP() << "This Qt cannot read a GIF.";
    ClassroomEnsemble ensemble(electionToExport(300));
    ensemble.playback().setSlowness(1);
    ensemble.note(SimulatedClassroom::at(0), std::string(100, 'a'));
    ensemble.note(SimulatedClassroom::at(200), "Elected");
    menu.show(&ensemble);
    const auto notes = exportedCaptions(exported("recording.gif"), 80);
    ASSERT_EQ(notes.size(), 2U);
    EXPECT_GE(notes[0].second, 5000);
    EXPECT_GE(notes[1].second, 2000);

    teach(kExportedLesson);
    const auto steps = exportedCaptions(exported("lesson.gif"));
    ASSERT_EQ(steps.size(), 4U)
        << "a caption that stays during its question, the answer, a title and a caption";
    EXPECT_GE(steps[0].second, 4500 + 2000);
    EXPECT_GE(steps[1].second, 2000);
    EXPECT_GE(steps[3].second, 2000);
}

TEST_F(Exports, APageHasTheFramesThatTheWindowShows) {
    teach(kExportedLesson);
    LessonPlayback& lesson = *model.lesson();
    const QString file = exported("lesson.html");
    EXPECT_EQ(lesson.step(), 0U) << "The export must not move the window's lesson.";
    EXPECT_EQ(exportedBytes(file).count("</script>"), 2) << "A teacher's text must not end a script.";
    EXPECT_EQ(exportedBytes(file).count("</title>"), 1);

    const QJsonValue data = exportedPageData(file), steps = data[u"steps"];
    const auto expectFrame = [&](const QJsonValue& sample) {
        const QJsonArray encoded = sample[u"frames"][0].toArray();
        const auto texts = exportedTexts(data[u"pool"], encoded);
        std::size_t count = 0;
        const QSizeF size(encoded[0].toInt() / 10.0, encoded[1].toInt() / 10.0);
        DiagramInput input = diagramInputOf(*model.ensemble(), &lesson);
        input.captioned = false;
        for (const FrameItem& item : layOutDiagram(input, size).items)
            for (const Shape& shape : item.shapes) {
                if (shape.kind != Shape::Kind::Text) continue;
                ASSERT_LT(count, texts.size());
                EXPECT_EQ(texts[count].first.toStdString(), shape.text.toStdString());
                EXPECT_LT((texts[count++].second - shape.box.topLeft()).manhattanLength(), 0.3);
            }
        EXPECT_EQ(count, texts.size());
    };

    lesson.goForward();
    expectFrame(steps[0][u"samples"].toArray().last());
    EXPECT_EQ(steps[0][u"texts"][0][u"caption"].toString(), plainTextOf(lesson.shown().text));
    EXPECT_EQ(steps[0][u"texts"][0][u"question"][u"right"].toInt(), 1);

    lesson.reveal();
    lesson.goForward();
    awaitStep();
    if (!lesson.isOver()) lesson.goForward();
    expectFrame(steps[1][u"samples"].toArray().last());
}

TEST_F(Exports, EveryFormatHasTheChartIfTheWindowShowsIt) {
    ClassroomEnsemble ensemble(electionToExport(1000));
    ensemble.playback().seek(ensemble.recording().end());
    menu.show(&ensemble);
    const QByteArray gifWithVotes =
        GifWriter::isSupported() ? exportedBytes(exported("votes.gif")) : QByteArray();

    ZxidChart chart;
    const auto history = std::make_shared<const zk::health::MetricHistory>(
        RecordedZxids(ensemble.recording()).history(ensemble.recording().end(), std::chrono::minutes(1)));
    chart.plot().display(history, chartKeysOf(*history), chart.selectedMetric());
    menu.setView(View::Votes, &chart);

    const QJsonValue data = exportedPageData(exported("chart.html"));
    const int view = data[u"view"].toInt();
    EXPECT_EQ(data[u"views"][view].toString().toStdString(), "chart");
    const QJsonValue last = data[u"steps"][0][u"samples"].toArray().last();
    const auto texts = exportedTexts(data[u"pool"], last[u"frames"][2 * view].toArray());
    EXPECT_EQ(std::ranges::count(texts, QStringLiteral("now"), [](const auto& each) { return each.first; }),
              1);

    EXPECT_TRUE(exportedBytes(exported("chart.svg")).contains(">now</text>"));
    EXPECT_FALSE(QImage(exported("chart.png")).isNull());
    if (GifWriter::isSupported()) {
        EXPECT_TRUE(exportedBytes(exported("chart.gif")) != gifWithVotes);
    }
}

TEST_F(Exports, AReplayExportsAsExactlyItsSteps) {
    SimulatedClassroom three(3);
    three.start({1, 2, 3});
    three.go(1000);
    three.ensemble.writeAt(3);
    three.settle();
    three.go(5000);
    model.replay(three.ensemble.toRecorded(), {});
    menu.show(model.ensemble());
    const auto stepsIn = [this](const char* name) {
        return exportedPageData(exported(name))[u"steps"].toArray().size();
    };
    model.ensemble()->playback().pauseAtEnd();
    EXPECT_EQ(stepsIn("whole.html"), 1) << "Without a step on screen, the whole recording is exported.";

    // tests/player/page_test.py plays this page in a browser.
    const Replay& election = *model.ensemble()->replays().front();
    model.ensemble()->playback().pauseAt(election.steps.front());
    EXPECT_EQ(stepsIn("election-steps.html"), std::ssize(election.steps));

    const Replay& write = *model.ensemble()->replays().at(1);
    model.ensemble()->playback().pauseAt(write.steps.at(1));

    const QJsonValue data = exportedPageData(exported("write.html"));
    ASSERT_EQ(data[u"steps"].toArray().size(), std::ssize(write.steps));
    for (const ReplayStep& step : write.steps) {
        const QJsonValue frame = data[u"steps"][&step - write.steps.data()][u"samples"][0][u"frames"][0];
        EXPECT_EQ(exportedTexts(data[u"pool"], frame.toArray()).at(0).first,
                  ReplayText::captionOf(model.ensemble()->recording(), write, step).title);
    }
    if (GifWriter::isSupported() && QImageReader::supportedImageFormats().contains("gif")) {
        EXPECT_EQ(exportedCaptions(exported("write.gif")).size(), write.steps.size());
    }

    for (const bool exists : {false, true}) {
        outcome.reset();
        menu.exportSteps(folder.filePath(QStringLiteral("step.png")));
        ASSERT_TRUE(QTest::qWaitFor([this] { return outcome.has_value(); }, kPatienceMs));
        EXPECT_EQ(outcome->contains(QLatin1String("step-01.png already exists")), exists);
        EXPECT_EQ(QDir(folder.path()).entryList({QStringLiteral("step-*")}).size(), std::ssize(write.steps));
    }
}

TEST_F(Exports, ALongRecordingHasABoundedNumberOfSamples) {
    SlideWalk walk(electionToExport(1000), {}, 1000, View::Votes);
    std::vector<SlideWalk::Stop> stops;
    QObject::connect(&walk, &SlideWalk::reached,
                     [&stops](const SlideWalk::Stop& stop) { stops.push_back(stop); });
    QSignalSpy finished(&walk, &SlideWalk::finished);
    walk.start({SlideWalk::ScreenTime(100), 0, 20});
    ASSERT_TRUE(finished.wait(kPatienceMs));
    ASSERT_EQ(stops.size(), 21U);
    EXPECT_EQ(stops.front().moment, SimulatedClassroom::at(0));
    EXPECT_EQ(stops.back().moment, SimulatedClassroom::at(1000));
}

TEST_F(Exports, APageIsNamedAfterItsOwnRecording) {
    ClassroomEnsemble one(electionToExport(1)), other(electionToExport(1));
    const auto title = [this](ClassroomEnsemble& ensemble) {
        menu.show(&ensemble);
        return exportedPageData(exported("page.html"))[u"languages"][0][u"title"].toString().toStdString();
    };
    menu.show(&one);
    menu.save(folder.filePath(QStringLiteral("class 1.5.jsonl")));
    ASSERT_TRUE(QTest::qWaitFor([this] { return outcome.has_value(); }, kPatienceMs));
    EXPECT_EQ(title(other), "Leader election");
    EXPECT_EQ(title(one), "class 1.5");
}

// Translates every text, as a window in another language does.
class ExportWindowLanguage : public QTranslator {
  public:
    bool isEmpty() const override { return false; }
    QString translate(const char*, const char* text, const char*, int) const override {
        return QLatin1Char('~') + QString::fromUtf8(text);
    }
};

TEST_F(Exports, APageDoesNotDependOnTheLanguageOfTheWindowOrChangeIt) {
    ExportWindowLanguage language;
    QCoreApplication::installTranslator(&language);
    WebPlayer page(std::make_unique<SlideWalk>(electionToExport(1), QString(), 1, View::Votes),
                   folder.filePath(QStringLiteral("page.html")));
    QStringList meanwhile;
    QObject::connect(&page, &WebPlayer::progressed,
                     [&] { meanwhile += QCoreApplication::translate("", "Text"); });
    QSignalSpy finished(&page, &WebPlayer::finished);
    page.start();
    ASSERT_TRUE(finished.wait(kPatienceMs));
    meanwhile.removeDuplicates();
    EXPECT_EQ(meanwhile, QStringList{QStringLiteral("~Text")});
    EXPECT_FALSE(exportedBytes(folder.filePath(QStringLiteral("page.html"))).contains("\"~"));
}

TEST_F(Exports, AFailureNamesItsCauseAndWritesNothing) {
    teach("title: Stuck\nsteps:\n  - {title: One, do: start 1, until: 1 is LEADING, within: 1 s}\n");
    const QString file = folder.filePath(QStringLiteral("stuck.html"));
    EXPECT_TRUE(tryExport(file).contains(QStringLiteral("step 1 failed"))) << outcome->toStdString();
    EXPECT_TRUE(
        tryExport(folder.filePath(QStringLiteral("class.doc"))).contains(QStringLiteral("class.doc")));
    EXPECT_TRUE(QDir(folder.path()).isEmpty());
    const QByteArray newer = "<meta name=\"generator\" content=\"Vivarium page 2\">";
    EXPECT_TRUE(tryExport(write("stuck.html", newer)).contains(QStringLiteral("newer version")));
    EXPECT_EQ(exportedBytes(file), newer);
}

TEST_F(Exports, TheCourseKeepsOutOfAFolderWithOtherFilesAndCanBeCancelled) {
    const QString mine = write("index.html", "mine");
    QWidget window;
    exportCourseInteractively(window, stage);
    Q_EMIT window.findChild<QFileDialog*>()->fileSelected(folder.path());
    const QPointer<QProgressDialog> progress = window.findChild<QProgressDialog*>();
    ASSERT_FALSE(progress.isNull());
    ASSERT_TRUE(QTest::qWaitFor([&] { return progress->value() > 0; }, kPatienceMs));
    QTest::keyClick(progress.data(), Qt::Key_Escape);
    ASSERT_TRUE(QTest::qWaitFor([&] { return progress.isNull(); }, kPatienceMs));
    const QDir course(folder.filePath(QStringLiteral("zookeeper-course")));
    EXPECT_TRUE(course.exists() && course.isEmpty());
    EXPECT_EQ(exportedBytes(mine), "mine");
    EXPECT_EQ(window.findChild<QMessageBox*>(), nullptr);
}

} // namespace
} // namespace viv::test
