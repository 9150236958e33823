// Closing a tab, wiping, quitting and changing the language ask about the same losses. An event that the user
// did not cause discards none of them.
#include "tests/ui/support/states_window.h"

#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/labs/views/lab_removal_dialog.h"

#include <QApplication>
#include <QContextMenuEvent>
#include <QFileDialog>
#include <QMenu>

namespace viv::test {
namespace {

class Closing : public StatesWindow {
  protected:
    void acceptNotice() { window().notices().findChild<QPushButton*>()->click(); }
    // Starts a deletion in a window that is not modal, as Compare is. The paused server keeps it running.
    ReviewDialog& startEndlessOperation() {
        ReviewDialog& dialog = reviewDeletion();
        dialog.hide();
        dialog.setWindowModality(Qt::NonModal);
        dialog.show();
        actOnAll(Verb::Pause);
        dialog.review().apply();
        return dialog;
    }
};

TEST_F(Closing, EveryWayNamesTheSameUnsavedChanges) {
    ASSERT_NO_FATAL_FAILURE(start());
    type("edited");
    ASSERT_EQ(
        PendingChanges::of(session()).add(zk::client::CreateOp{"/pending", "", zk::jute::openAcl()}, {}),
        QString());

    for (const auto& [id, question] : {std::pair("connection.close", "Close the connection “lab”?"),
                                       {"lab.close", "Close the lab “lab”?"},
                                       {"window.quit", "Quit Vivarium?"}}) {
        runCommand(*command(id));
        EXPECT_TRUE(notifies(question)) << notice().toStdString();
        const char* const loss =
            id == std::string_view("window.quit")
                ? "2 unsaved changes will be kept until you open this connection again (lab: /app/config"
                : "2 unsaved changes will be lost (lab: /app/config";
        EXPECT_TRUE(notice().contains(QLatin1String(loss))) << notice().toStdString();
        ASSERT_NE(console->session(), nullptr);
    }
}

TEST_F(Closing, ABackgroundTabComesToTheFrontOnlyForAQuestion) {
    ASSERT_NO_FATAL_FAILURE(start());
    type("edited");
    Session* const edited = console->session();
    connectAgain(false);
    Session* const unedited = console->session();
    connectToProduction();
    ConnectionTabs& tabs = window().connections();
    tabs.bringToFront(edited);

    Q_EMIT tabs.closeAsked(unedited);
    EXPECT_EQ(tabs.browsers().size(), 2U);
    EXPECT_EQ(console->session(), edited);

    tabs.step(1);
    Q_EMIT tabs.closeAsked(edited);
    EXPECT_EQ(console->session(), edited);
    EXPECT_TRUE(notifies("1 unsaved change"));
}

TEST_F(Closing, WipingNamesTheUnsavedChanges) {
    isHostedElsewhere = true;
    ASSERT_NO_FATAL_FAILURE(start());
    type("edited");
    runCommand(*command("lab.wipe"));
    EXPECT_EQ(child<QLabel>("labLosses", shown<LabRemovalDialog>())->text(),
              QStringLiteral("1 unsaved change will be lost (lab: /app/config)."));
}

TEST_F(Closing, AnEditThatFollowsTheQuestionIsNotDiscarded) {
    ASSERT_NO_FATAL_FAILURE(start());
    type("edited");
    runCommand(*command("connection.close"));
    ASSERT_TRUE(go("/app"));
    type("edited later");

    acceptNotice();
    ASSERT_NE(console->session(), nullptr);
    EXPECT_TRUE(notifies("2 unsaved changes"));
    acceptNotice();
    EXPECT_EQ(console->session(), nullptr);
}

TEST_F(Closing, ADisconnectedTabKeepsItsUnsavedChanges) {
    ASSERT_NO_FATAL_FAILURE(start());
    type("edited");
    stopLab();
    runCommand(*command("connection.close"));
    EXPECT_TRUE(notifies("will be kept until you open this connection")) << notice().toStdString();
    acceptNotice();
    ASSERT_EQ(console->session(), nullptr);

    console->openLabs().open(ours);
    EXPECT_TRUE(
        wait([this] { return console->session() != nullptr && window().connections().unsaved() == 1; }));
}

TEST_F(Closing, ATabWithARunningOperationAsks) {
    ASSERT_NO_FATAL_FAILURE(start());
    startEndlessOperation();
    runCommand(*command("connection.close"));
    ASSERT_NE(console->session(), nullptr);
    EXPECT_TRUE(notifies("An operation is still changing znodes on “lab”"));

    actOnAll(Verb::Resume);
    EXPECT_TRUE(wait([this] { return notice().isEmpty(); }));
}

TEST_F(Closing, TheLanguageChangesAfterARunningOperation) {
    ASSERT_NO_FATAL_FAILURE(start());
    const QPointer<ReviewDialog> dialog = &startEndlessOperation();
    const QPointer<ConsoleWindow> english = &window();
    console->settings().set(Choice::Language, QStringLiteral("zh_CN"));
    ASSERT_TRUE(notifies("The language changes"));
    ASSERT_TRUE(dialog);

    actOnAll(Verb::Resume);
    EXPECT_TRUE(wait([&] { return english.isNull(); }));
    EXPECT_FALSE(exists("/app/config"));
}

TEST_F(Closing, QuittingWarnsAboutAStoppedTemporaryLab) {
    ours.directory.clear();
    ours.data = zk::ensemble::LabOptions::Data::Temporary;
    ASSERT_NO_FATAL_FAILURE(start());
    stopLab();
    window().close();
    EXPECT_TRUE(notifies("its data will be lost"));
    EXPECT_FALSE(console->isClosing());
}

TEST_F(Closing, ALabThatCannotStartKeepsItsTab) {
    isHostedElsewhere = true;
    ASSERT_NO_FATAL_FAILURE(start());
    EXPECT_NE(command("lab.takeBack"), nullptr);
    type("edited");
    ASSERT_EQ(viv("rm --yes"), 0);
    ASSERT_TRUE(wait([this] { return session().absence().sentence.contains(u"no longer exists"); }));

    runCommand(*command("lab.all.start"));
    EXPECT_TRUE(notifies("The lab could not be opened"));
    ASSERT_NE(console->session(), nullptr);
    EXPECT_EQ(editor().text(), QStringLiteral("edited"));
}

TEST_F(Closing, ATemporaryLabIsNotOfferedToThisWindow) {
    ours.directory = folder.filePath(QStringLiteral("vivarium-lab-1")).toStdString();
    isHostedElsewhere = true;
    ASSERT_NO_FATAL_FAILURE(start());
    EXPECT_EQ(command("lab.takeBack"), nullptr);
}

TEST_F(Closing, AMenuAndAFileDialogCloseWithTheirTab) {
    ASSERT_NO_FATAL_FAILURE(start());
    runCommand(*command("value.fromFile"));
    const QPointer<QFileDialog> files = shown<QFileDialog>();
    QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(&tree(), &event);
    const QPointer<QWidget> menu = QApplication::activePopupWidget();
    ASSERT_TRUE(menu);

    console->closeSession(&session());
    EXPECT_TRUE(wait([&] { return !menu && !files; }));
}

} // namespace
} // namespace viv::test
