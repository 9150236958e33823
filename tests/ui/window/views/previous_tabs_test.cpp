// Tests the offer to reopen the tabs of the previous run.
#include "tests/ui/support/fake_window.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/connections/views/connect_dialog.h"

namespace viv::test {
namespace {

using ReopenedTabs = FakeWindow;

TEST_F(ReopenedTabs, KeepTheirOrderPathsAndLocks) {
    make("/a");
    make("/b, c");
    Connection saved = production(), unsaved = production();
    saved.readOnly = true;
    unsaved.id.clear();
    unsaved.name.clear();
    unsaved.hosts = QStringLiteral("10.0.1.1:2181,10.0.1.2:2181");
    console->saved().put(saved);

    startLab();
    ASSERT_TRUE(go("/a"));
    for (const Connection& each : {saved, unsaved}) {
        console->window().connector().open(each);
        ASSERT_TRUE(connected() && go("/b, c"));
        console->session()->unlockFor(std::chrono::hours(1));
    }

    const auto tabs = [this] { return &console->window().connections(); };
    tabs()->bringToFront(1);
    const QStringList titles = tabs()->titles();

    reopen();
    EXPECT_EQ(console->settings().problem().toStdString(), "");
    EXPECT_EQ(tabs()->count(), 0);
    EXPECT_EQ(console->window().focusWidget(), child<QWidget>(&console->window(), "reopenTabs"));

    press("reopenTabs");
    ASSERT_TRUE(wait([&] { return tabs()->titles() == titles; })) << listed(tabs()->titles()).toStdString();
    EXPECT_EQ(console->session()->name(), saved.name);
    for (int tab = 0; tab < 3; ++tab) {
        tabs()->bringToFront(tab);
        EXPECT_TRUE(wait([&] { return page().path() == (tab == 0 ? "/a" : "/b, c"); })) << tab;
        EXPECT_EQ(console->session()->readOnly(), tab > 0);
    }

    console->sessions().closeAll();
    reopen();
    EXPECT_TRUE(child<QWidget>(&console->window(), "reopenTabs")->isHidden());
}

TEST_F(ReopenedTabs, HaveTheirValueTabsExceptThoseWithASecretInThePath) {
    startLab();
    for (const char* path : {"/b, c", "/x%3A%2F%2Fhost%3Fpassword%3Dhunter2", "/a"}) {
        make(path);
        ASSERT_TRUE(go(path));
        page().keepTab();
    }
    ASSERT_TRUE(go("/zookeeper"));

    reopen();
    EXPECT_EQ(console->settings().problem().toStdString(), "");
    press("reopenTabs");
    ASSERT_TRUE(connected() && wait([this] { return page().path() == "/zookeeper"; }));
    EXPECT_EQ(ZnodeEdits::of(*console->session()).tabs().all(),
              (std::vector<TabList::Tab>{{"/b, c", true}, {"/a", true}, {"/zookeeper", false}}));
}

TEST_F(ReopenedTabs, AnUnsavedTlsConnectionOpensTheDialog) {
    Connection secured = production();
    secured.tls.on = true;
    console->window().connector().open(secured);
    ASSERT_TRUE(connected());
    reopen();
    press("reopenTabs");
    EXPECT_EQ(console->session(), nullptr);
    auto* dialog = console->window().findChild<ConnectDialog*>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_TRUE(dialog->connection().readOnly);
    dialog->reject();
}

} // namespace
} // namespace viv::test
