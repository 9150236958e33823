// What Enter does in a preview.
#include "tests/ui/support/lab_window.h"
#include "tests/ui/support/reviews.h"

#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

namespace viv::test {
namespace {

class EnterInAPreview : public LabWindow {
  protected:
    void previewDeletion() {
        make("/a");
        make("/a/b");
        ASSERT_TRUE(go("/a"));
        tree().remove();
        dialog = shown<ReviewDialog>();
        child<QLineEdit>("name", dialog)->setText(QStringLiteral("2"));
        ASSERT_TRUE(wait([this] { return isWaiting() && dialog->focusWidget() != nullptr; }));
    }
    bool isWaiting() {
        return dialog && dialog->isVisible() && child<QPushButton>("delete", dialog)->isEnabled();
    }

    QPointer<ReviewDialog> dialog;
};

TEST_F(EnterInAPreview, ConfirmsUnlessTheKeyIsStillHeld) {
    ASSERT_NO_FATAL_FAILURE(previewDeletion());
    QKeyEvent held(QEvent::KeyPress, Qt::Key_Return, {}, {}, true);
    QApplication::sendEvent(dialog->focusWidget(), &held);
    ASSERT_TRUE(isWaiting());
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return !exists("/a"); }));
}

TEST_F(EnterInAPreview, PressesCancelIfThatHasTheFocus) {
    ASSERT_NO_FATAL_FAILURE(previewDeletion());
    const QSignalSpy rejected(dialog.data(), &QDialog::rejected);
    QTest::keyClick(child<QPushButton>("cancel", dialog), Qt::Key_Return);
    EXPECT_EQ(rejected.count(), 1);
    EXPECT_TRUE(exists("/a/b"));
}

TEST_F(EnterInAPreview, ConfirmsOnProductionOnlyAfterTheTypedNumber) {
    connectToProduction();
    ASSERT_NO_FATAL_FAILURE(previewDeletion());
    child<QWidget>("first", dialog)->setFocus();
    QTest::keyClick(dialog->focusWidget(), Qt::Key_Return);
    ASSERT_TRUE(isWaiting());

    auto* const number = child<QLineEdit>("name", dialog);
    number->setText(QStringLiteral("3"));
    number->setFocus();
    QTest::keyClick(number, Qt::Key_Return);
    ASSERT_EQ(dialog->review().stage(), Review::Stage::Ready);

    number->setText(QStringLiteral("2"));
    QTest::keyClick(number, Qt::Key_Return);
    EXPECT_TRUE(wait([this] { return !exists("/a"); }));
}

} // namespace
} // namespace viv::test
