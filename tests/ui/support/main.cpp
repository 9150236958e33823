// main() of the window's tests: no display is needed, and nothing of the user's is touched.
#include "ui/bridge/english_plurals.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QWidget>

namespace {

// QTest::mouseDClick() sends no release, so the button would remain pressed during the following tests.
class MouseReleaser : public testing::EmptyTestEventListener {
    void OnTestStart(const testing::TestInfo&) override {
        if (!QGuiApplication::mouseButtons().testFlag(Qt::LeftButton)) return;
        QWidget receiver;
        QTest::mouseRelease(&receiver, Qt::LeftButton);
    }
};

} // namespace

int main(int argc, char** argv) {
    testing::InitGoogleTest(&argc, argv);
    qputenv("LC_ALL", "C.UTF-8"); // the tests read English
    qunsetenv("LANGUAGE");
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    QStandardPaths::setTestModeEnabled(true);

    // The console lists all running labs of the user. A test that clicks everything would otherwise open a
    // lab of the developer or of another test, and write to it.
    const QTemporaryDir userData;
    if (!userData.isValid()) qFatal("%s", qPrintable(userData.errorString()));
    qputenv("XDG_DATA_HOME", userData.path().toLocal8Bit());

    QApplication application(argc, argv);
    QApplication::setApplicationName(QStringLiteral("vivarium-test"));
    viv::installEnglishPlurals();
    testing::UnitTest::GetInstance()->listeners().Append(new MouseReleaser);
    return RUN_ALL_TESTS();
}
