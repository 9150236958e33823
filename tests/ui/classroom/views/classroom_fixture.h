// The classroom page in a window, with simulated ensembles only. If VIV_PICTURES names a directory,
// saveScreenshot() writes into it.
#pragma once

#include "tests/ui/classroom/simulated_stage.h"
#include "tests/ui/support/patience.h"

#include "lesson/reader.h"
#include "ui/classroom/views/classroom_page.h"
#include "ui/classroom/views/exercise_bar.h"
#include "ui/classroom/views/presenter_bar.h"
#include "ui/classroom/views/view_bar.h"
#include "ui/common/views/style.h"
#include "ui/lessons/views/lesson_bar.h"
#include "ui/slides/views/diagram_view.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QDeadlineTimer>
#include <QDir>
#include <QHBoxLayout>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <functional>

namespace viv::test {

// Returns the item of the view's frame that has this key, or an empty item.
inline FrameItem itemWithKey(const DiagramView& view, const char* key) {
    const auto found = std::ranges::find(view.frame().items, QString::fromLatin1(key), &FrameItem::key);
    return found == view.frame().items.end() ? FrameItem() : *found;
}

// Returns the texts of that item, separated by spaces.
inline std::string textWithKey(const DiagramView& view, const char* key) {
    QStringList texts;
    for (const Shape& shape : itemWithKey(view, key).shapes)
        if (shape.kind == Shape::Kind::Text) texts += shape.text;
    return texts.join(QLatin1Char(' ')).toStdString();
}

// Returns the first link between two servers, in widget coordinates.
inline QLine firstLinkOf(const DiagramView& view) {
    for (const FrameItem& item : view.frame().items)
        if (item.peer)
            return {view.toWidget(item.shapes.front().points.front()),
                    view.toWidget(item.shapes.front().points.back())};
    return {};
}

class ClassroomFixture : public testing::Test {
  protected:
    // The size of the page in a window that fills a screen of 1280×720 or 960×540 pixels.
    static constexpr QSize kProjectorPage{1272, 604}, kSmallPage{952, 424};
    static constexpr const char* kTwoQuestions = R"(
title: Two questions
steps:
  - title: Server 1 starts
    text: Server 1 votes for itself. One vote is not a quorum, so it stays LOOKING and sends its vote again.
    do: start 1
    until: [1 is LOOKING, 100 ms have passed]
    question:
      ask: Server 2 starts next. What happens?
      answers: [Server 1 is elected, "Server 2 is elected, because it has the larger ID", They wait for server 3]
      right: 2
      why: Two of three servers are a quorum. Their epochs and zxids are equal, so the larger ID wins.
  - title: Server 2 starts
    text: Server 2 becomes the leader.
    show: logs
    do: start 2
    until: 1 and 2 serve
    question: {ask: "How many servers are down?", answers: ["0", "1", "2", "3"], right: B, why: Only server 3.}
  - {title: A lock, text: Client A creates /lock., show: clients, do: [A: create -e /lock mine]}
)";

    ClassroomFixture() : model(stage), classroom(new ClassroomPage(model, &window)), view(classroom->view()) {
        if (qApp->styleSheet().isEmpty()) applyTheme(*qApp, *themeNamed(QStringLiteral("light")));
        auto* row = new QHBoxLayout(&window);
        row->setContentsMargins(0, 0, 0, 0);
        row->addWidget(classroom);
        window.resize(kProjectorPage);
        window.show();
        window.activateWindow();
        EXPECT_TRUE(wait([this] { return window.isActiveWindow() && classroom->ensemble() != nullptr; }));
    }

    // Unlike QTest::qWaitFor(), this wakes up for every event, which matters for hundreds of short waits.
    static bool wait(const std::function<bool()>& condition) {
        const QDeadlineTimer deadline(kPatienceMs);
        QTimer poll;
        poll.start(10);
        while (!condition()) {
            if (deadline.hasExpired()) return false;
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
        return true;
    }
    LessonPlayback& lesson() const { return *classroom->lesson(); }
    bool isReady() const { return classroom->lesson() != nullptr && !lesson().isBusy(); }
    void teach(const std::string& text) {
        const auto read = zk::lesson::read(text);
        ASSERT_TRUE(read.faults.empty()) << read.faults.front().what;
        const QPointer<LessonPlayback> before = classroom->lesson();
        model.teach(read.lesson, QStringLiteral("mine.yaml"));
        ASSERT_TRUE(wait([&] { return before.isNull() && isReady(); }));
        classroom->ensemble()->playback().pause(); // The lesson now advances only when the test advances it.
    }
    // Sends each of these keys, such as "1 7 Tab", to the widget that has the focus.
    void press(const char* keys) {
        for (const QString& key : QString::fromLatin1(keys).split(QLatin1Char(' '))) {
            QWidget* const focused = QApplication::focusWidget();
            QTest::keySequence(focused != nullptr ? focused : classroom, QKeySequence(key));
        }
        EXPECT_TRUE(wait([this] { return classroom->lesson() == nullptr || isReady(); }));
    }
    void present(QSize screen = {1280, 720}) {
        view.setFocus();
        press("F5");
        ASSERT_TRUE(wait([this] { return QApplication::activeWindow() == classroom && view.hasFocus(); }));
        classroom->resize(screen);
        ASSERT_TRUE(wait([&] { return view.size() == screen - QSize(0, heightOfBars()); }));
    }
    // Returns the height of the bars that a presentation can have around the slide.
    int heightOfBars() const {
        int height = 0;
        for (const QWidget* bar : std::initializer_list<QWidget*>{
                 classroom->findChild<PresenterBar*>(), classroom->findChild<LessonBar*>(),
                 classroom->findChild<ExerciseBar*>(), classroom->findChild<ViewBar*>()})
            if (bar->isVisible()) height += bar->height();
        return height;
    }
    // Returns true if the item of the slide that has this key contains the text.
    bool says(const char* key, const char* part) const {
        return textWithKey(view, key).find(part) != std::string::npos;
    }
    template <class Widget>
    Widget& child(const char* name) const {
        return *classroom->findChild<Widget*>(QString::fromLatin1(name));
    }
    void saveScreenshot(const char* name) const {
        const QString folder = qEnvironmentVariable("VIV_PICTURES");
        if (folder.isEmpty()) return;
        for (int level = 0; level < 8; ++level) // Each pass updates one level of layouts.
            QCoreApplication::processEvents();
        const QString file = QStringLiteral("classroom-%1.png").arg(QString::fromLatin1(name));
        EXPECT_TRUE(classroom->grab().save(QDir(folder).filePath(file)));
    }

    SimulatedStage stage;
    ClassroomModel model;
    QWidget window;
    ClassroomPage* classroom;
    DiagramView& view;
};

} // namespace viv::test
