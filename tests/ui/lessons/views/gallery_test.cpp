// Tests the lesson gallery and the button that opens it.
#include "tests/ui/classroom/simulated_stage.h"
#include "tests/ui/support/patience.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/lessons/models/built_in_lessons.h"
#include "ui/lessons/views/lesson_gallery.h"
#include "ui/lessons/views/lesson_menu.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QScrollArea>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace viv::test {
namespace {

class Gallery : public testing::Test {
  protected:
    void open(QSize windowSize = {1272, 680}) {
        window.resize(windowSize);
        window.show();
        menu->click();
        gallery = menu->findChild<LessonGallery*>();
        ASSERT_FALSE(gallery.isNull());
        gallery->activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(gallery.data(), kPatienceMs));
    }
    QList<QAbstractButton*> visibleCards() const {
        auto cards = gallery->findChildren<QAbstractButton*>(QStringLiteral("lesson"));
        cards.removeIf([](const QWidget* card) { return card->isHidden(); });
        return cards;
    }
    bool isInView(const QWidget& card) const {
        const QWidget* const viewport = gallery->findChild<QScrollArea*>()->viewport();
        return viewport->rect().contains(QRect(card.mapTo(viewport, QPoint()), card.size()));
    }
    static void press(Qt::Key key) { QTest::keyClick(QApplication::focusWidget(), key); }
    QString chosenPlace() const { return chosen.isEmpty() ? QString() : chosen.back().at(1).toString(); }

    QWidget window;
    LessonMenu* menu = new LessonMenu(&window);
    QSignalSpy chosen{menu, &LessonMenu::chosen};
    QPointer<LessonGallery> gallery;
};

TEST_F(Gallery, ShowsEveryLessonWithItsGroupAndDescriptionOnASmallScreen) {
    open({952, 500});
    EXPECT_LE(gallery->height(), window.height());
    EXPECT_LE(gallery->width(), window.width());
    EXPECT_EQ(std::size_t(visibleCards().size()), builtInLessons().size());
    QStringList texts;
    for (const QLabel* label : gallery->findChildren<QLabel*>()) {
        if (label->isHidden()) continue;
        texts += label->text().remove(QChar(0x2060));
        EXPECT_LE(label->heightForWidth(label->width()), label->height()) << label->text().toStdString();
    }
    for (const zk::lesson::Lesson& lesson : builtInLessons())
        for (const zk::lesson::Text& text : {lesson.group, lesson.title, lesson.about})
            EXPECT_EQ(texts.count(QString::fromStdString(text.en).trimmed()), 1) << text.en;
}

TEST_F(Gallery, TheArrowKeysReachEveryCard) {
    open();
    press(Qt::Key_Down);
    for (const QAbstractButton* card : visibleCards()) {
        ASSERT_EQ(QApplication::focusWidget(), card);
        EXPECT_TRUE(isInView(*card)) << card->accessibleName().toStdString();
        press(Qt::Key_Right);
    }
    press(Qt::Key_Tab);
    EXPECT_EQ(QApplication::focusWidget()->property("text").toString().toStdString(), "&Free play");
    press(Qt::Key_Backtab);
    press(Qt::Key_Home);
    press(Qt::Key_Down);
    press(Qt::Key_Left);
    press(Qt::Key_Return);
    EXPECT_EQ(chosenPlace(), builtInLessonLabel(2)) << "the last of three columns";
    EXPECT_FALSE(gallery->isVisible());
}

TEST_F(Gallery, TypingFiltersAndEnterOpensTheFirstMatch) {
    open();
    auto* const filter = gallery->findChild<QLineEdit*>();
    press(Qt::Key_Down);
    for (const Qt::Key key : {Qt::Key_L, Qt::Key_O, Qt::Key_C, Qt::Key_K})
        press(key);
    EXPECT_EQ(filter->text().toStdString(), "lock");
    EXPECT_GT(visibleCards().size(), 1);
    EXPECT_LT(visibleCards().size(), 14);
    filter->setText(QStringLiteral("garbage collection"));
    EXPECT_EQ(visibleCards().size(), 1) << "Only a step has these words.";
    filter->setText(QStringLiteral("no such topic at all xyz"));
    EXPECT_TRUE(visibleCards().isEmpty());
    press(Qt::Key_Return);
    EXPECT_TRUE(gallery->isVisible());
    filter->setText(QStringLiteral("3"));
    press(Qt::Key_Return);
    EXPECT_EQ(chosenPlace(), builtInLessonLabel(2));
}

TEST_F(Gallery, MarksTheCurrentLessonAndScrollsToIt) {
    menu->setCurrent(&builtInLessons().back());
    open();
    const auto cards = visibleCards();
    for (const QAbstractButton* card : cards)
        EXPECT_EQ(card->accessibleName().endsWith(QLatin1String("(current lesson)")), card == cards.back());
    EXPECT_TRUE(QTest::qWaitFor([&] { return isInView(*cards.back()); }, kPatienceMs));
}

TEST_F(Gallery, MarksTheFinishedLessonsAfterARestart) {
    const QTemporaryDir folder;
    QSettings settings(folder.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat);
    LessonMenu earlier(nullptr);
    earlier.files().storeIn(settings);
    earlier.setCurrent(&builtInLessons()[1]);
    earlier.markAsDone();

    menu->files().storeIn(settings);
    open();
    const auto cards = visibleCards();
    for (const QAbstractButton* card : cards)
        EXPECT_EQ(card->accessibleName().endsWith(QLatin1String("(finished)")), card == cards[1]);
}

TEST_F(Gallery, ShowsTheExercisesAfterTheCourse) {
    menu->setCurrent(&builtInLessons()[4]);
    menu->openNext();
    gallery = menu->findChild<LessonGallery*>();
    ASSERT_FALSE(gallery.isNull());
    EXPECT_EQ(gallery->findChild<QLineEdit*>()->text().toStdString(), "Exercises");
}

TEST_F(Gallery, OffersFreePlayAndTheExport) {
    const QSignalSpy free(menu, &LessonMenu::freePlayChosen),
        exported(menu, &LessonMenu::courseExportRequested);
    for (const char* text : {"&Free play", "&Export the course"}) {
        open();
        for (QPushButton* button : gallery->findChildren<QPushButton*>())
            if (button->text().startsWith(QLatin1String(text))) button->click();
        ASSERT_TRUE(QTest::qWaitFor([this] { return gallery.isNull(); }, kPatienceMs));
    }
    EXPECT_EQ(free.size(), 1);
    EXPECT_EQ(exported.size(), 1);
}

TEST_F(Gallery, AFileWithWarningsIsPlayed) {
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("mine.yaml")));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("title: Mine\nservers: 3\nsteps:\n  - title: Start\n    text: They start.\n    question:\n"
               "      ask: Who leads?\n      answers: [\"3\", \"5\", Nobody]\n      right: 3\n      why: "
               "Because.\n");
    file.close();
    const QSignalSpy warned(menu, &LessonMenu::warned), refused(menu, &LessonMenu::refused);
    menu->openFile(file.fileName());
    ASSERT_TRUE(refused.isEmpty()) << refused.front().front().toString().toStdString();
    EXPECT_EQ(chosenPlace().toStdString(), "mine.yaml");
    ASSERT_EQ(warned.size(), 1);
    EXPECT_TRUE(warned.front().front().toString().contains(QLatin1String("Line 9")));
}

TEST(FirstLesson, IsTheFirstUnfinishedOne) {
    EXPECT_EQ(firstUnfinishedLesson({}), 0U);
    EXPECT_EQ(firstUnfinishedLesson({QStringLiteral("first-write"), QStringLiteral("partition")}), 1U);
}

TEST(FirstLesson, IsCountedWithinTheCourse) {
    EXPECT_EQ(builtInLessonLabel(0).toStdString(), "Lesson 1 of 5");
    EXPECT_EQ(builtInLessonLabel(5).toStdString(), "Lesson 6");
}

TEST(FirstLesson, IsFollowedByTheSecond) {
    SimulatedStage stage;
    ClassroomModel model(stage);
    const ClassroomPage classroom(model);
    const auto reaches = [&model](std::size_t index) {
        return QTest::qWaitFor([&] { return model.lessonLabel() == builtInLessonLabel(index); }, kPatienceMs);
    };
    model.teachFirst();
    ASSERT_TRUE(reaches(0));
    classroom.findChild<LessonMenu*>()->openNext();
    EXPECT_TRUE(reaches(1));
}

} // namespace
} // namespace viv::test
