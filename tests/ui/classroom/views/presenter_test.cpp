// Tests presentation mode and the keys of a presentation remote.
#include "ui/classroom/views/picture.h"
#include "ui/classroom/views/presenter.h"

#include "tests/ui/support/patience.h"

#include <gtest/gtest.h>

#include <QAction>
#include <QApplication>
#include <QLabel>
#include <QScreen>
#include <QSignalSpy>
#include <QTest>
#include <QVBoxLayout>

namespace viv::test {
namespace {

// A window that holds a page with a head and a body.
class Presented : public testing::Test {
  protected:
    Presented()
        : page(new QWidget), head(new QLabel(QStringLiteral("127.0.0.1:2181"), page)),
          body(new QLabel(QStringLiteral("body"), page)), presenter(*page, *head) {
        auto* column = new QVBoxLayout(page);
        column->addWidget(head);
        column->addWidget(body, 1);
        auto* whole = new QVBoxLayout(&window);
        whole->setContentsMargins(0, 0, 0, 0);
        whole->addWidget(page);
        window.resize(600, 400);
        window.show();
    }
    QImage seen() { return page->grab().toImage(); }

    QWidget window;
    QWidget* page;
    QLabel *head, *body;
    Presenter presenter;
};

TEST_F(Presented, FillsTheScreenLargerAndComesBack) {
    // The real window also has a style sheet.
    qApp->setStyleSheet(QStringLiteral("QLabel { padding: 1px; }"));
    const double letters = body->font().pointSizeF();
    presenter.begin();
    EXPECT_TRUE(page->isWindow() && page->isFullScreen());
    EXPECT_FALSE(head->isVisible()) << "no ports";
    EXPECT_GT(body->font().pointSizeF(), letters);
    window.resize(500, 300); // Resizing the main window must not affect the page.
    EXPECT_TRUE(QTest::qWaitFor([&] { return page->size() == page->screen()->size(); }, kPatienceMs));
    QTest::keyClick(page, Qt::Key_Escape);
    EXPECT_FALSE(presenter.isOn());
    EXPECT_FALSE(page->isWindow());
    EXPECT_TRUE(head->isVisible() && page->parentWidget() == &window);
    EXPECT_NEAR(body->font().pointSizeF(), letters, 0.01);
    qApp->setStyleSheet({});
    EXPECT_TRUE(QTest::qWaitFor([&] { return page->size() == window.size(); }, kPatienceMs));
}

TEST_F(Presented, IsLedByAClicker) {
    QSignalSpy steps(&presenter, &Presenter::stepRequested), plays(&presenter, &Presenter::playRequested);
    QTest::keyClick(page, Qt::Key_PageDown);
    EXPECT_EQ(steps.size(), 0) << "only in front of an audience";
    presenter.begin();
    QTest::keyClick(page, Qt::Key_PageDown);
    QTest::keyClick(page, Qt::Key_PageUp);
    QTest::keyClick(page, Qt::Key_Period);
    ASSERT_EQ(steps.size(), 2);
    EXPECT_EQ(steps[0][0].toBool(), true);
    EXPECT_EQ(steps[1][0].toBool(), false);
    EXPECT_EQ(plays.size(), 1);
}

TEST_F(Presented, AKeyBeginsItThoughTheWindowHasAnotherUseForThat) {
    QAction refresh;
    refresh.setShortcut(Qt::Key_F5);
    window.addAction(&refresh);
    window.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window));
    QSignalSpy refreshed(&refresh, &QAction::triggered);
    QTest::keyClick(body, Qt::Key_F5);
    EXPECT_TRUE(presenter.isOn());
    EXPECT_EQ(refreshed.size(), 0);
    QTest::keyClick(page, Qt::Key_P, Qt::AltModifier);
    EXPECT_FALSE(page->findChild<QWidget*>(QStringLiteral("ink"))->isVisible()) << "this is another key";
}

TEST_F(Presented, WhatIsDrawnOnItIsWipedByAKey) {
    presenter.begin();
    QTest::qWait(0);
    const QImage clean = seen();
    QTest::keyClick(page, Qt::Key_P);
    auto* const ink = page->findChild<QWidget*>(QStringLiteral("ink"));
    ASSERT_TRUE(ink != nullptr && ink->isVisible());
    QTest::mousePress(ink, Qt::LeftButton, {}, {20, 20});
    QTest::mouseMove(ink, {120, 90});
    QTest::mouseRelease(ink, Qt::LeftButton, {}, {120, 90});
    QTest::keyClick(page, Qt::Key_Escape); // Turns off the pen and keeps the drawing.
    EXPECT_TRUE(presenter.isOn());
    EXPECT_NE(seen(), clean);
    QTest::keyClick(page, Qt::Key_E);
    EXPECT_EQ(seen(), clean);
}

} // namespace
} // namespace viv::test
