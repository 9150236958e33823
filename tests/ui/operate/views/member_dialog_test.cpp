// Changes the members of real ensembles from the Health page.
#include "tests/ui/support/lab_window.h"

#include "base/error_message.h"
#include "local/ask_and_wait.h"
#include "tests/ui/support/shown_child.h"
#include "tree/acl.h"
#include "ui/connections/views/authenticate_dialog.h"
#include "ui/operate/views/member_dialog.h"
#include "ui/operate/views/members_table.h"

#include <QComboBox>
#include <QContextMenuEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPointer>
#include <QPushButton>
#include <QSpinBox>
#include <QTimer>

#include <algorithm>
#include <fstream>

namespace viv::test {
namespace {

class MemberWindow : public OwnLabWindow {
  protected:
    void SetUp() override {
        ours.servers = 3;
        ours.tickTimeMs = 1000;
    }

    // Starts three servers with a superuser, which the console does not know as a lab.
    void startForeign() {
        foreign = zk::local::openLab(ours)->ensemble;
        for (const zk::ensemble::ServerView& server : foreign->view().servers)
            std::ofstream(server.directory + "/zoo.cfg", std::ios::app)
                << "DigestAuthenticationProvider.superDigest=" << zk::tree::digestId("super:secret") << "\n";
        ASSERT_EQ(zk::errorMessage(zk::local::askAndWait(
                      [&](auto done) { foreign->actOnAll(zk::ensemble::Verb::Start, done); })),
                  "");
        ASSERT_TRUE(wait([this] {
            return std::ranges::all_of(foreign->view().servers, &zk::ensemble::ServerView::serving);
        }));
        zk::client::Options admin = foreignOptions();
        admin.identities = {{"digest", "super:secret"}};
        second = std::make_unique<zk::net::BlockingSession>(admin);
        openConsole();
    }
    zk::client::Options foreignOptions() const {
        zk::client::Options made;
        made.connect = *zk::client::parseConnectString(foreign->view().connectString);
        return made;
    }
    zk::ensemble::ServerView foreignServer(zk::trace::ServerState state) const {
        const auto servers = foreign->view().servers;
        return *std::ranges::find(servers, state, &zk::ensemble::ServerView::state);
    }
    zk::config::Members foreignMembers() {
        zk::config::Members members;
        EXPECT_TRUE(wait([&] {
            const auto current = ask<zk::ensemble::Configuration>(zk::ensemble::readConfiguration);
            if (current) members = current->members;
            return current.has_value();
        }));
        return members;
    }
    // Shows the Health page, waits for its members, and selects one.
    MembersTable& selectMember(zk::Sid sid) {
        auto* table = showOperatePage(OperatePage::Health).findChild<MembersTable*>();
        EXPECT_TRUE(wait([&] {
            const auto& members = table->members().report().members;
            const auto found =
                std::ranges::find_if(members, [sid](const auto& each) { return each.id == sid; });
            if (found != members.end())
                table->setCurrentIndex(table->model()->index(int(found - members.begin()), 0));
            return found != members.end();
        }));
        return *table;
    }
    // Waits until the label in the open dialog contains the text.
    testing::AssertionResult shows(const char* name, const char* text) {
        const auto* label = child<QLabel>(name, shown<MemberDialog>());
        if (wait([&] { return label->text().contains(QLatin1String(text)); }))
            return testing::AssertionSuccess();
        return testing::AssertionFailure() << name << " shows: " << label->text().toStdString();
    }
    // Presses the button that makes the change, and waits until the dialog has closed.
    void applyChange() {
        const QPointer<MemberDialog> dialog = shown<MemberDialog>();
        press("applyMembers");
        if (console->session()->isProduction()) press("confirmAction");
        ASSERT_TRUE(wait([&] { return !dialog || !dialog->isVisible(); }))
            << child<QLabel>("memberProblem", dialog)->text().toStdString();
        ASSERT_TRUE(wait([&] { return dialog.isNull(); }));
    }

    std::shared_ptr<zk::ensemble::Ensemble> foreign;
};

TEST_F(MemberWindow, ALabGrowsAndShrinksWithoutLosingTheConsolesConnection) {
    openConsole();
    connect();
    const auto& servers = console->servers().servers();
    ASSERT_TRUE(wait([&] { return std::ranges::all_of(servers, &zk::ensemble::ServerView::serving); }));
    bool interrupted = false;
    QObject receiver;
    QObject::connect(console->session(), &Session::statusChanged, &receiver,
                     [&] { interrupted = interrupted || !console->session()->connected(); });
    QTest::keyClick(&selectMember(1), Qt::Key_Insert);
    EXPECT_EQ(shownChild<QPushButton>(console->window(), "changeRole"), nullptr);
    EXPECT_TRUE(shows("quorumBefore", "2 of 3"));
    EXPECT_TRUE(shows("quorumAfter", "3 of 4"));
    EXPECT_TRUE(shows("memberWarnings", "Use an odd number"));
    applyChange();
    ASSERT_EQ(servers.size(), 4U);
    EXPECT_TRUE(servers.back().isMember && servers.back().serving);

    QTest::keyClick(&selectMember(4), Qt::Key_Delete);
    EXPECT_TRUE(shows("memberNote", "Server 4 and its directory will be deleted"));
    applyChange();
    EXPECT_EQ(servers.size(), 3U);
    EXPECT_FALSE(interrupted);
}

TEST_F(MemberWindow, RemovalPreselectsAServerThatIsDown) {
    startForeign();
    console->connectTo(foreignOptions(), {});
    ASSERT_TRUE(connected());
    const MembersTable& table = selectMember(1);

    foreign->act(zk::ensemble::Verb::Stop, 1, [](const zk::Sentence&) {});
    ASSERT_TRUE(wait([&] {
        return std::ranges::any_of(table.members().report().members, [](const zk::health::Member& member) {
            return member.id == 1 && !member.reachable;
        });
    }));
    ASSERT_TRUE(connected());

    MemberDialog dialog(health(), MemberDialog::Kind::Remove, std::nullopt);
    const auto* note = child<QLabel>("memberNote", &dialog);
    EXPECT_TRUE(wait([&] { return note->text().startsWith(QLatin1String("Removing server 1 ")); }));
}

TEST_F(MemberWindow, AProductionConnectionWithAChrootRemovesAndAddsAMember) {
    startForeign();
    make("/app");
    zk::client::Options chrooted = foreignOptions();
    chrooted.connect.chroot = "/app";
    Connection production;
    production.name = QStringLiteral("payments");
    production.kind = Connection::Kind::Production;
    console->connectTo(chrooted, production);
    ASSERT_TRUE(connected());
    const zk::ensemble::ServerView server = foreignServer(zk::trace::ServerState::Leading);
    selectMember(server.sid);
    press("removeMember");
    EXPECT_TRUE(shows("memberWarnings", "is the leader"));
    press("applyMembers");
    press("confirmAction");
    EXPECT_TRUE(shows("memberProblem", "Authenticate as a superuser"));
    EXPECT_EQ(qobject_cast<QPushButton*>(shown<MemberDialog>()->focusWidget()), nullptr);
    press("memberAuthenticate");
    auto* login = shown<AuthenticateDialog>();
    child<QLineEdit>("user", login)->setText(QStringLiteral("super"));
    child<QLineEdit>("password", login)->setText(QStringLiteral("secret"));
    child<QPushButton>("yes", login)->click();
    ASSERT_TRUE(wait([this] { return !console->session()->options().identities.empty(); }));
    applyChange();
    EXPECT_FALSE(foreignMembers().servers.contains(server.sid));

    press("addMember");
    auto* dialog = shown<MemberDialog>();
    EXPECT_TRUE(shows("quorumBefore", "2 of 2"));
    for (const auto& [name, value] : std::map<std::string, int>{{"memberId", int(server.sid)},
                                                                {"quorumPort", server.quorumPort},
                                                                {"electionPort", server.electionPort},
                                                                {"clientPort", server.clientPort}})
        child<QSpinBox>(name.c_str(), dialog)->setValue(value);
    EXPECT_TRUE(
        child<QPlainTextEdit>("zoo.cfg", dialog)
            ->toPlainText()
            .contains(QStringLiteral("server.%1=127.0.0.1:%2:").arg(server.sid).arg(server.quorumPort)));
    press("checkJoiner");
    EXPECT_TRUE(shows("memberNote", "is running and has synchronised"));
    EXPECT_TRUE(child<QLabel>("memberWarnings", dialog)->isHidden());

    child<QSpinBox>("memberId", dialog)->setValue(9);
    EXPECT_TRUE(shows("memberWarnings", "not 9. Correct the ID"));
    EXPECT_FALSE(child<QLabel>("runningAfter", dialog)->text().contains(u'9'));
    child<QSpinBox>("memberId", dialog)->setValue(int(server.sid));
    child<QSpinBox>("clientPort", dialog)->setValue(0); // The server keeps the port in its zoo.cfg.
    applyChange();
    EXPECT_EQ(foreignMembers().servers.size(), 3U);
}

TEST_F(MemberWindow, ARoleChangesOnlyWhenUnlockedAndWithThePreviewedVersion) {
    startForeign();
    const zk::Sid follower = foreignServer(zk::trace::ServerState::Following).sid;
    zk::client::Options locked;
    locked.connect.servers = {{"127.0.0.1", foreignServer(zk::trace::ServerState::Leading).clientPort}};
    locked.identities = {{"digest", "super:secret"}};
    locked.readOnly = true;
    console->connectTo(locked, {});
    ASSERT_TRUE(connected());
    MembersTable& table = selectMember(foreignServer(zk::trace::ServerState::Leading).sid);
    const QPoint cell = table.visualRect(table.currentIndex()).center();
    QContextMenuEvent event(QContextMenuEvent::Mouse, cell, table.viewport()->mapToGlobal(cell));
    QApplication::sendEvent(table.viewport(), &event);
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    menu->actions().at(2)->trigger();
    menu->close();
    auto* dialog = shown<MemberDialog>();
    EXPECT_TRUE(shows("quorumAfter", "2 of 2"));
    auto* choice = child<QComboBox>("memberChoice", dialog);
    choice->setCurrentIndex(choice->findData(qint64(follower)));
    EXPECT_TRUE(shows("memberProblem", "read-only"));
    EXPECT_FALSE(child<QPushButton>("applyMembers", dialog)->isEnabled());
    auto* lock = child<QWidget>("lock", dialog);
    ASSERT_TRUE(QTest::qWaitForWindowActive(dialog));
    lock->setFocus();
    console->session()->unlockFor(std::chrono::minutes(5));
    EXPECT_TRUE(lock->isVisible() && lock->hasFocus());

    const std::uint64_t previewed = foreignMembers().version;
    ASSERT_TRUE(ask<zk::ensemble::Configuration>([&](zk::client::Client& client, auto done) {
        zk::ensemble::reconfigure(client, {.leaving = "99"}, previewed, done); // Only the version changes.
    }));
    press("applyMembers");
    EXPECT_TRUE(shows("memberProblem", "changed by another client"));
    EXPECT_EQ(foreignMembers().servers.at(follower).role, zk::config::Role::Participant);
    applyChange();
    EXPECT_EQ(foreignMembers().servers.at(follower).role, zk::config::Role::Observer);
}

} // namespace
} // namespace viv::test
