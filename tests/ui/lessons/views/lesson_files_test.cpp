// Tests writing a lesson: the template, reloading after a save, the list of errors, and the recent files.
#include "tests/ui/classroom/simulated_stage.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/error_text.h"
#include "ui/bridge/write_file.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/lessons/views/lesson_problems_dialog.h"

#include <gtest/gtest.h>

#include <QListWidget>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QTranslator>

namespace viv::test {
namespace {

class LessonAuthor : public testing::Test {
  protected:
    // Replaces the file, as most editors do.
    void saveAs(const QString& title, const char* action = "crash 3") const {
        const QString text = lessonTemplate()
                                 .replace(QLatin1String("My lesson"), title)
                                 .replace(QLatin1String("crash 3"), QLatin1String(action));
        ASSERT_EQ(errorText(writeFile(path, text.toUtf8())), QString());
    }
    bool plays(const char* title, std::size_t step = 0) const {
        return QTest::qWaitFor(
            [&] {
                const LessonPlayback* const play = model.lesson();
                return play != nullptr && !play->isBusy() && play->lesson().title.en == title &&
                       play->step() == step;
            },
            kPatienceMs);
    }
    QStringList problems() const {
        QStringList texts;
        for (const auto* dialog : menu.findChildren<LessonProblemsDialog*>())
            for (const QListWidgetItem* item :
                 dialog->findChild<QListWidget*>()->findItems({}, Qt::MatchContains))
                if (dialog->isVisible()) texts += item->text();
        return texts;
    }

    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("mine.yaml"));
    SimulatedStage stage;
    ClassroomModel model{stage};
    ClassroomPage classroom{model};
    LessonMenu& menu = *classroom.findChild<LessonMenu*>();
};

TEST_F(LessonAuthor, TheTemplatePassesInBothLanguages) {
    QTranslator chinese;
    ASSERT_TRUE(chinese.load(QStringLiteral(VIV_CHINESE_CATALOGUE)));
    const QString english = lessonTemplate();
    QCoreApplication::installTranslator(&chinese);
    const QString translated = lessonTemplate();
    QCoreApplication::removeTranslator(&chinese);
    EXPECT_NE(translated, english);
    for (const QString& text : {english, translated}) {
        const zk::lesson::Read read = zk::lesson::read(text.toStdString());
        ASSERT_TRUE(read.faults.empty() && read.warnings.empty()) << text.toStdString();
        const auto opened = zk::sim::openSimulation(read.lesson.simulation());
        EXPECT_EQ(zk::lesson::play(read.lesson, *opened).problem.english(), "");
    }
}

TEST_F(LessonAuthor, ASavedFileIsReloadedAtTheSameStep) {
    menu.createFile(path);
    ASSERT_TRUE(plays("My lesson"));
    saveAs(QStringLiteral("Second"));
    ASSERT_TRUE(plays("Second"));
    while (model.lesson()->step() == 0)
        model.lesson()->goForward();
    ASSERT_TRUE(plays("Second", 1));
    saveAs(QStringLiteral("Third"));
    EXPECT_TRUE(plays("Third", 1));
}

TEST_F(LessonAuthor, ASaveDoesNotInterruptAnotherLesson) {
    menu.createFile(path);
    ASSERT_TRUE(plays("My lesson"));
    menu.open(0);
    ASSERT_TRUE(QTest::qWaitFor([this] { return model.lessonLabel().startsWith(u"Lesson 1"); }, kPatienceMs));
    QSignalSpy changed(&menu.files(), &LessonFiles::changed);
    const QSignalSpy chosen(&menu, &LessonMenu::chosen), reloaded(&menu, &LessonMenu::reloaded);
    saveAs(QStringLiteral("Second"));
    ASSERT_TRUE(changed.wait(kPatienceMs));
    EXPECT_EQ(chosen.size() + reloaded.size(), 0);
}

TEST_F(LessonAuthor, AllErrorsAreListedUntilTheyAreCorrected) {
    saveAs(QStringLiteral("Mine"), "[crash 4, crash 5, crash 6, crash 7, crash 8]");
    menu.openFile(path);
    ASSERT_EQ(problems().size(), 5);
    EXPECT_TRUE(problems().back().startsWith(u"Line 15: ")) << problems().back().toStdString();
    saveAs(QStringLiteral("Mine"), "crash 4");
    ASSERT_TRUE(QTest::qWaitFor([this] { return problems().size() == 1; }, kPatienceMs));
    saveAs(QStringLiteral("Mine"), "isolate 3");
    EXPECT_TRUE(plays("Mine"));
    EXPECT_EQ(problems(), QStringList());
}

TEST_F(LessonAuthor, RecentFilesAreListedUnderLessonsAfterARestart) {
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    menu.files().storeIn(settings);
    for (int each = 0; each < LessonFiles::kMaxFiles; ++each)
        menu.files().add(path + QString::number(each));
    menu.createFile(path);

    LessonMenu next(&classroom);
    next.files().storeIn(settings);
    EXPECT_EQ(next.files().recent().size(), LessonFiles::kMaxFiles);
    const QSignalSpy chosen(&next, &LessonMenu::chosen), refused(&next, &LessonMenu::refused);
    next.click();
    const auto cards =
        next.findChild<LessonGallery*>()->findChildren<QAbstractButton*>(QStringLiteral("lesson"));
    EXPECT_EQ(cards[0]->accessibleName().toStdString(), "mine.yaml");
    cards[0]->click();
    EXPECT_EQ(chosen.size(), 1);
    cards[1]->click();
    EXPECT_EQ(refused.size(), 1);
    EXPECT_EQ(next.files().recent().size(), LessonFiles::kMaxFiles - 1) << "a missing file is removed";
}

} // namespace
} // namespace viv::test
