// Checks that the console starts lessons, and that no text is clipped at the key moment of each lesson, in
// either language. If VIV_PICTURES names a directory, the tests write screenshots into it.
#include "tests/ui/screens/inspection.h"
#include "tests/ui/screens/tour.h"

#include "lesson/shipped.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/recording_menu.h"
#include "ui/common/views/notice_bar.h"
#include "ui/lessons/views/lesson_menu.h"
#include "ui/window/views/welcome.h"

#include <QDir>
#include <QPointer>

namespace viv::test {
namespace {

struct Look {
    const char* theme;
    const char* language; // as the settings name it
};

class LessonPictures : public testing::TestWithParam<Look> {
  protected:
    // A lesson's key moment is its last question, or its end if it has no question.
    static std::size_t keyStep(const zk::lesson::Lesson& lesson) {
        for (std::size_t step = lesson.steps.size(); step > 0; --step)
            if (lesson.steps[step - 1].question) return step - 1;
        return lesson.steps.size() - 1;
    }
};

TEST_P(LessonPictures, OfEachLessonsTopic) {
    const auto [theme, language] = GetParam();
    Tour tour(QString::fromLatin1(theme), Tour::Letters::Latin, {}, QString::fromLatin1(language));
    tour.window().resize(1440, 900);
    auto* classroom = &tour.window().classroom();
    tour.window().showWorkspace(classroom);

    const QString into = qEnvironmentVariable("VIV_PICTURES");
    for (std::size_t each = 0; each < zk::lesson::shipped().size(); ++each) {
        const std::string name(zk::lesson::shipped()[each].name);
        const QPointer<LessonPlayback> before = classroom->lesson();
        classroom->findChild<LessonMenu*>()->open(each);
        ASSERT_TRUE(tour.wait([&] {
            return classroom->lesson() != nullptr && classroom->lesson() != before;
        })) << name;

        LessonPlayback& lesson = *classroom->lesson();
        const std::size_t key = keyStep(lesson.lesson());
        ASSERT_TRUE(tour.wait([&] {
            if (lesson.step() == key && lesson.isOver() && !lesson.isUnanswered()) return true;
            if (!lesson.isBusy()) lesson.goForward();
            return false;
        })) << name;

        EXPECT_EQ(lesson.problem().english(), "") << name;
        EXPECT_EQ(cutOffIn(tour.window()).join(QLatin1Char('\n')).toStdString(), "") << name;

        if (into.isEmpty()) continue;
        const QString file =
            QStringLiteral("lesson-%1-%2-%3-%4.png")
                .arg(each + 1, 2, 10, QLatin1Char('0'))
                .arg(QString::fromStdString(name), QString::fromLatin1(language), QString::fromLatin1(theme));
        EXPECT_TRUE(tour.window().grab().save(QDir(into).filePath(file))) << file.toStdString();
    }
}

INSTANTIATE_TEST_SUITE_P(All, LessonPictures,
                         testing::Values(Look{"light", "en"}, Look{"dark", "en"}, Look{"contrast", "en"},
                                         Look{"light", "zh_CN"}, Look{"dark", "zh_CN"},
                                         Look{"contrast", "zh_CN"}),
                         [](const auto& test) {
                             return std::string(test.param.theme) + "_" + test.param.language;
                         });

TEST(FirstPage, StartsTheFirstLessonAndAValidLessonEndsTheErrorNotice) {
    Tour tour(QStringLiteral("light"), Tour::Letters::Latin, {}, QStringLiteral("en"));
    auto* classroom = &tour.window().classroom();
    const auto reaches = [&](const char* place) {
        return tour.wait([&] { return classroom->model().lessonLabel().startsWith(QLatin1String(place)); });
    };
    Q_EMIT tour.window().findChild<Welcome*>()->classroomAsked();
    EXPECT_TRUE(classroom->isVisible());
    ASSERT_TRUE(reaches("Lesson 1 of"));

    auto* lessons = classroom->findChild<LessonMenu*>();
    lessons->openFile(QStringLiteral("no-such-lesson.yaml"));
    EXPECT_TRUE(tour.window().notices().sentence().contains(QLatin1String("no-such-lesson.yaml")));
    Q_EMIT classroom->recordingMenu().written(QStringLiteral("slide.png"));
    EXPECT_FALSE(tour.window().notices().isVisible()) << "A successful export ends the notice too.";

    lessons->openFile(QStringLiteral("no-such-lesson.yaml"));
    lessons->openNext();
    EXPECT_TRUE(reaches("Lesson 2 of"));
    EXPECT_FALSE(tour.window().notices().isVisible());
}

} // namespace
} // namespace viv::test
