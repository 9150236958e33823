// Checks on two connections that one Ctrl+Z reverts one command, and that an interrupted move loses no value.
#include "tests/seeds.h"
#include "tests/ui/seeded/desktop.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/pending_changes.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/models/review_requests.h"
#include "ui/shell/models/shell.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "ui/znode/views/node_page.h"
#include "vivarium/losses.h"

#include <QLineEdit>
#include <QPushButton>
#include <QTreeView>

#include <gtest/gtest.h>

namespace viv::test {
namespace {

using namespace std::chrono_literals;

class TwoTabUser {
  public:
    TwoTabUser(std::uint64_t seed, int roundTripMs) : random(seed), desktop(seed, roundTripMs) { unlock(); }

    void unlock() { desktop.session(Desktop::kProduction).unlockFor(1h); }
    void showTab(int tab) {
        if (desktop.tab() != tab) desktop.runCommand("connection.next");
    }
    NodeTree& treeOf(int tab) {
        for (NodeTree* tree : desktop.window().findChildren<NodeTree*>())
            if (tree->session() == &desktop.session(tab)) return *tree;
        throw std::runtime_error("The tab has no tree.");
    }
    Review* review() {
        const auto* dialog = qobject_cast<ReviewDialog*>(desktop.dialog());
        return dialog != nullptr ? &dialog->review() : nullptr;
    }

    // Returns both trees, with a line for each znode.
    std::string state() {
        std::string text;
        for (const int tab : {0, 1})
            for (const auto& [path, acl] : desktop.server(tab).acls())
                text += std::to_string(tab) + path + " = " + desktop.server(tab).tree().at(path) + ", " +
                        aclText(acl).toStdString() + '\n';
        return text;
    }

    // Waits for a dialog to be ready, and clicks its main button. Returns false if there is nothing to
    // confirm.
    bool confirm() {
        desktop.runFor(40);
        desktop.runUntil(
            [this] { return review() == nullptr || review()->stage() != Review::Stage::Reading; });
        for (int attempt = 0; attempt < 10 && desktop.dialog() != nullptr; ++attempt) {
            if (auto* typed = qobject_cast<QLineEdit*>(desktop.find("name")); typed && review() != nullptr)
                typed->setText(QString::number(review()->count()));
            for (const char* name :
                 {"act", "applyBelow", "commit", "confirmAction", "delete", "undo", "write"})
                if (desktop.click(desktop.find(name))) return true;
            desktop.runFor(200);
        }
        return false;
    }
    // Waits until the operation has ended, and closes its report, if there is one.
    void finish() {
        desktop.runFor(200);
        desktop.runUntil([this] {
            return review() == nullptr || review()->stage() == Review::Stage::Ended ||
                   review()->stage() == Review::Stage::Ready;
        });
        if (desktop.dialog() != nullptr) desktop.dialog()->close();
        desktop.runFor(200);
    }
    void pressUndo() {
        desktop.window().tree().view().setFocus();
        desktop.press("Ctrl+Z");
        desktop.runFor(200);
    }

    std::string randomPath(int tab) {
        const RemoteServer::Tree& tree = desktop.server(tab).tree();
        return std::next(tree.begin(), std::ptrdiff_t(1 + random.below(tree.size() - 1)))->first;
    }
    std::string newValue() { return std::to_string(7000 + ++serial_); }

    // Opens the review of a random command in the current tab, or runs a command that has none.
    std::string startCommand() {
        const int tab = desktop.tab();
        const std::string path = randomPath(tab);
        NodeTree& tree = treeOf(tab);

        switch (random.below(8)) {
        case 0: save(path); return "save " + path;
        case 1:
            createWithParents(desktop.session(tab), {path + "/p/q" + newValue(), "1", zk::jute::openAcl()},
                              &tree, [](const auto&) {});
            return "create below " + path;
        case 2: tree.confirmDelete({path}); return "delete " + path;
        case 3:
            openReview(tree,
                       recursiveAclRequest(path, {zk::jute::openAcl().front(),
                                                  {zk::jute::kPermRead,
                                                   {"ip", "10.0.0." + std::to_string(random.below(200))}}}));
            return "set the ACL of " + path;
        case 4: commit(); return "commit";
        case 5: return transfer(false);
        default: return transfer(true);
        }
    }

    void save(const std::string& path) {
        desktop.goTo(path);
        desktop.runFor(200);
        desktop.window().page().editor().edit().setPlainText(fromUtf8(newValue()));
        desktop.window().page().save();
    }

    Image read(const std::string& path) {
        std::optional<Image> image;
        desktop.session(desktop.tab()).use([&](zk::client::Client& client) {
            readImage(client, path, [&](const zk::Result<Image>& result) { image = result.value(); });
        });
        desktop.runUntil([&] { return image.has_value(); });
        return image.value();
    }

    // A znode may be deleted and created again in the same transaction.
    void commit() {
        PendingChanges& pending = PendingChanges::of(desktop.session(desktop.tab()));
        for (const std::string& path : std::set{randomPath(desktop.tab()), randomPath(desktop.tab())}) {
            const Image seen = read(path);
            if (seen.stat.numChildren > 0 || random.chance(0.5)) {
                pending.add(zk::client::SetDataOp{path, newValue(), seen.stat.version}, seen);
                continue;
            }
            pending.add(zk::client::DeleteOp{path, seen.stat.version}, seen);
            if (random.chance(0.3))
                pending.add(zk::client::CreateOp{path, newValue(), zk::jute::openAcl()}, {});
        }
        pending.add(zk::client::CreateOp{"/c" + newValue(), "1", zk::jute::openAcl()}, {});
        reviewPendingChanges(treeOf(desktop.tab()));
    }

    zk::Rng random;
    Desktop desktop;

  private:
    // The destination may exist, and may be an ancestor of the source.
    std::string transfer(bool moves) {
        const int to = desktop.tab(), from = random.chance(0.5) ? to : 1 - to;
        const std::string source = randomPath(from);
        std::string target = randomPath(to);
        if (random.chance(0.5)) target += "/t" + newValue();
        if (from == to && zk::tree::isAtOrBelow(target, source)) target = "/new/t" + newValue();

        reviewTransfer(treeOf(from), treeOf(to), {{source, target}}, moves);
        return (moves ? "move " : "copy ") + std::to_string(from) + source + " to " + target;
    }

    int serial_ = 0;
};

int listedChanges(Session& session) {
    int rows = 0;
    for (int row = 0; row < Journal::of(session).rowCount(); ++row)
        rows += Journal::of(session).isListed(row);
    return rows;
}

// Some commands are kept, so that later ones meet other trees and ACLs.
TEST(OneUndo, RestoresBothTreesAfterAnyCommand) {
    int undos = 0;
    for (const unsigned seed : zk::test::SeedRange(6)) {
        TwoTabUser user(seed, 2);
        for (int step = 0; step < 14 && user.desktop.server(0).tree().size() > 3 &&
                           user.desktop.server(1).tree().size() > 3;
             ++step) {
            user.showTab(int(user.random.below(2)));
            const std::string before = user.state();
            const int rows = listedChanges(user.desktop.session(user.desktop.tab()));

            const std::string command = user.startCommand();
            SCOPED_TRACE("seed " + std::to_string(seed) + ", tab " + std::to_string(user.desktop.tab()) +
                         ": " + command);
            user.confirm();
            user.finish();
            if (user.state() == before || user.random.chance(0.25)) continue;
            ASSERT_LE(listedChanges(user.desktop.session(user.desktop.tab())), rows + 1);

            const std::size_t logged = user.desktop.server().log.size();
            user.pressUndo();
            user.confirm();
            user.finish();
            ASSERT_EQ(user.state(), before);
            ++undos;

            // A different ACL cannot be restored within a transaction.
            const std::vector<LoggedWrite>& log = user.desktop.server().log;
            if (command == "commit" && log[logged].multi) {
                EXPECT_EQ(log.back().multi, logged);
            }
        }
    }
    EXPECT_GE(undos, 5);
}

// Stops the operation, cuts a link, locks a connection or kills the console at a random time.
void interruptAndRecover(TwoTabUser& user) {
    user.desktop.runFor(int(user.random.below(1200)));
    const int tab = int(user.random.below(2));
    switch (user.random.below(6)) {
    case 0: user.desktop.press("Esc"); break;
    case 1: user.desktop.server(tab).cutLink(9s); break;
    case 2: user.desktop.server(tab).loseNextWrite(RemoteServer::Loss::Response, 9s); break;
    case 3: user.desktop.session(tab).setReadOnly(true); break;
    case 4: user.desktop.restart(); break;
    default: break;
    }

    user.finish();
    for (const int each : {0, 1}) {
        user.desktop.server(each).loseNextWrite(RemoteServer::Loss::None, {});
        user.desktop.runUntil(
            [&] { return !user.desktop.server(each).isCut() && user.desktop.session(each).connected(); });
        user.desktop.session(each).unlockFor(1h);
    }
    user.desktop.runFor(1500);
}

TEST(OneUndo, AnInterruptedMoveOrUndoLeavesEachValueOnAServer) {
    for (const unsigned seed : zk::test::SeedRange(16)) {
        TwoTabUser user(seed, 100);
        const int from = int(seed % 2), to = 1 - from;
        std::set<std::string> values, lost;
        for (const auto& [path, value] : user.desktop.server(from).tree())
            if (path.starts_with("/x/")) values.insert(value);

        user.desktop.observer = [&] {
            std::set<std::string> missing = values;
            for (const int tab : {0, 1})
                for (const auto& [path, value] : user.desktop.server(tab).tree())
                    missing.erase(value);
            lost.merge(missing);
        };

        user.showTab(to);
        reviewTransfer(user.treeOf(from), user.treeOf(to), {{"/x", seed % 4 < 2 ? "/moved" : "/x"}}, true);
        ASSERT_TRUE(user.confirm());
        interruptAndRecover(user);

        for (int attempt = 0; attempt < 3; ++attempt) {
            user.showTab(int(user.random.below(2)));
            user.pressUndo();
            user.confirm();
            interruptAndRecover(user);
        }
        EXPECT_EQ(lost, std::set<std::string>()) << "seed " << seed;
        user.desktop.observer = nullptr;
    }
}

// Kills the console after a random number of further writes, unless the operation ends first.
void killDuringOperation(TwoTabUser& user) {
    const std::vector<LoggedWrite>& log = user.desktop.server(Desktop::kStaging).log;
    const std::size_t last = log.size() + 1 + user.random.below(4);
    user.desktop.runUntil([&] { return log.size() >= last || user.review() == nullptr; });

    // This process lives on, so the log stays locked until the requests of the first console have ended.
    user.desktop.restart();
    user.desktop.restart();
    user.showTab(Desktop::kStaging);
    user.desktop.runFor(3000);
}

TEST(OneUndo, AllAttemptsToFinishAnOperationAreRolledBackTogether) {
    int repeatedInterruptions = 0;
    for (const unsigned seed : zk::test::SeedRange(18)) {
        TwoTabUser user(seed, 100);
        user.showTab(Desktop::kStaging);
        createWithParents(user.desktop.session(Desktop::kStaging),
                          {"/x/1/2/3/4/5/6/7", "1", zk::jute::openAcl()}, &user.desktop.window(),
                          [](const auto&) {});
        user.desktop.runFor(5000);
        const auto isInterrupted = [&user] {
            return Journal::of(user.desktop.session(Desktop::kStaging)).interruption().has_value();
        };
        const std::string before = user.state();

        NodeTree& tree = user.treeOf(Desktop::kStaging);
        if (seed % 3 == 0)
            tree.confirmDelete({"/x"});
        else
            reviewTransfer(tree, tree, {{"/x", "/moved"}}, seed % 3 == 1);
        ASSERT_TRUE(user.confirm());
        killDuringOperation(user);

        for (auto attempts = 1 + user.random.below(6); attempts > 0 && isInterrupted(); --attempts) {
            ASSERT_TRUE(user.desktop.click(user.desktop.find("finishOperation")));
            if (!user.confirm()) break; // Nothing was left to do.

            killDuringOperation(user);
            repeatedInterruptions += isInterrupted();
        }

        if (isInterrupted())
            ASSERT_TRUE(user.desktop.click(user.desktop.find("rollBackOperation")));
        else
            user.pressUndo();
        ASSERT_TRUE(user.confirm());
        user.finish();
        EXPECT_EQ(user.state(), before) << user.desktop.steps();
        EXPECT_FALSE(isInterrupted());
    }
    EXPECT_GT(repeatedInterruptions, 0);
}

// The consumer runs before or after the console has examined the log, and a move may be in either phase.
TEST(OneUndo, FinishDoesNotRecreateWhatAConsumerHasTaken) {
    int finishes = 0;
    for (const unsigned seed : zk::test::SeedRange(9)) {
        TwoTabUser user(seed, 100);
        RemoteServer& server = user.desktop.server(Desktop::kStaging);
        const auto queueAt = [&server](const std::string& parent) {
            std::set<std::string> names;
            for (const auto& [path, value] : server.tree())
                if (path.starts_with(parent + "/")) names.emplace(zk::tree::nameOf(path));
            return names;
        };

        user.showTab(Desktop::kStaging);
        for (int number = 0; number < 6; ++number)
            createWithParents(user.desktop.session(Desktop::kStaging),
                              {"/queue/task" + std::to_string(number), "1", zk::jute::openAcl()},
                              &user.desktop.window(), [](const auto&) {});
        ASSERT_TRUE(user.desktop.runUntil([&] { return queueAt("/queue").size() == 6; }));
        user.desktop.runFor(1000);

        NodeTree& tree = user.treeOf(Desktop::kStaging);
        reviewTransfer(tree, tree, {{"/queue", "/next"}}, seed % 3 != 0);
        ASSERT_TRUE(user.confirm());
        ASSERT_TRUE(user.desktop.runUntil(
            [&] { return seed % 3 == 2 ? queueAt("/queue").size() < 6 : !queueAt("/next").empty(); }));
        user.desktop.restart();

        std::set<std::string> taken;
        const auto consume = [&] {
            for (const std::string& name : queueAt("/next"))
                if (taken.empty() || user.random.chance(0.6)) {
                    taken.insert(name);
                    server.changeLater({}, "/next/" + name, std::nullopt);
                }
            server.runFor(200ms);
        };
        if (seed % 2 == 0) consume();
        user.desktop.restart();
        user.showTab(Desktop::kStaging);
        user.desktop.runFor(3000);
        if (seed % 2 != 0) consume();

        if (!user.desktop.click(user.desktop.find("finishOperation"))) continue; // It had ended in time.
        ++finishes;
        user.confirm();
        user.finish();

        for (const std::string& name : taken)
            EXPECT_FALSE(queueAt("/next").contains(name)) << "seed " << seed << ", " << name;
        std::set<std::string> accountedFor = taken;
        accountedFor.merge(queueAt("/queue"));
        accountedFor.merge(queueAt("/next"));
        EXPECT_EQ(accountedFor.size(), 6U) << "seed " << seed;
    }
    EXPECT_TRUE(finishes >= 3 || !zk::test::usesDefaultSeeds()) << finishes;
}

// Such a move writes nothing at its destination.
std::set<std::string> valuesOnServers(TwoTabUser& user) {
    std::set<std::string> values;
    for (const int tab : {0, 1})
        for (const auto& [path, value] : user.desktop.server(tab).tree())
            values.insert(value);
    return values;
}

// Another client changes a source during the move, so that it remains. It then deletes that znode or one of
// its ancestors, before or during the review of the undo.
TEST(OneUndo, AnUndoOfAMoveKeepsACopyWhoseSourceWasDeletedLater) {
    for (const unsigned seed : zk::test::SeedRange(8)) {
        TwoTabUser user(seed, 100);
        const int to = 0, from = int(seed % 2);
        RemoteServer& source = user.desktop.server(from);
        const auto pathsAtSource = [&] {
            std::vector<std::string> paths;
            for (const auto& [path, value] : source.tree())
                if (zk::tree::isAtOrBelow(path, "/x")) paths.push_back(path);
            return paths;
        };

        user.showTab(to);
        reviewTransfer(user.treeOf(from), user.treeOf(to), {{"/x", "/moved"}}, true);
        ASSERT_TRUE(user.confirm());
        ASSERT_TRUE(user.desktop.runUntil([&] { return user.desktop.server(to).tree().contains("/moved"); }));
        source.changeLater({}, pathsAtSource().back(), user.newValue());
        user.finish();
        const std::vector<std::string> left = pathsAtSource();
        ASSERT_FALSE(left.empty());

        const bool isDuringReview = seed % 4 < 2;
        if (isDuringReview) user.pressUndo();
        user.desktop.runFor(2000);
        source.changeLater({}, left[user.random.below(left.size())], std::nullopt);
        user.desktop.runFor(500);

        const std::set<std::string> values = valuesOnServers(user);
        if (!isDuringReview) user.pressUndo();
        ASSERT_TRUE(user.confirm()) << "seed " << seed;
        user.finish();
        EXPECT_TRUE(std::ranges::includes(valuesOnServers(user), values)) << "seed " << seed;
    }
}

// Sends a write to the znode on one of the routes that need no review of a subtree.
void sendSingleWrite(TwoTabUser& user, unsigned route, const std::string& path) {
    Session& session = user.desktop.session(0);
    const Image seen = user.read(path);
    const std::vector<zk::jute::Acl> acl{zk::jute::openAcl().front(),
                                         {zk::jute::kPermRead, {"ip", "10.0.0.1"}}};
    const auto inShell = [&](const std::function<void(RecordingClient&, std::function<void()>)>& command) {
        session.write([command, recorder = RecordingClient::recorderOf(session)](zk::client::Client& client) {
            const auto shell = std::make_shared<RecordingClient>(client, recorder);
            command(*shell, [shell] {});
        });
    };

    switch (route) {
    case 0: return user.save(path);
    case 1:
        saveValue(session, path, plan::stateOf(seen), "7", VersionCheck::None, &session, [](const auto&) {});
        return;
    case 2: saveAcl(session, path, {seen.acl, seen.stat}, acl, &session, [](const auto&) {}); return;
    case 3: return inShell([path](auto& shell, auto kept) { shell.setData(path, "8", -1, [kept](auto) {}); });
    case 4:
        return inShell([path, acl](auto& shell, auto kept) { shell.setAcl(path, acl, -1, [kept](auto) {}); });
    case 5: return inShell([path](auto& shell, auto kept) { shell.remove(path, -1, [kept](auto) {}); });
    case 6:
        createWithParents(session, {"/new", "9", zk::jute::openAcl()}, &session, [](const auto&) {});
        return;
    default: user.commit(); user.confirm();
    }
}

TEST(OneUndo, AWriteThatWasUnconfirmedAtExitIsReportedAndCanBeUndone) {
    constexpr unsigned kRoutes = 8;
    for (const unsigned seed : zk::test::SeedRange(2 * kRoutes)) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        TwoTabUser user(seed, 100);
        RemoteServer& server = user.desktop.server(0);
        user.showTab(0);
        const std::string before = user.state();
        const bool arrives = seed / kRoutes % 2 == 0;

        server.loseNextWrite(arrives ? RemoteServer::Loss::Response : RemoteServer::Loss::Request, 3s);
        sendSingleWrite(user, seed % kRoutes, server.tree().rbegin()->first);
        ASSERT_TRUE(user.desktop.runUntil([&] { return server.isCut(); }));
        user.desktop.runFor(100);
        const Losses losses = lossesOf(user.desktop.session(0));
        EXPECT_TRUE(findLoss(losses, Loss::Kind::SentWrite) || findLoss(losses, Loss::Kind::Operation));

        user.desktop.restart();
        Journal& journal = Journal::of(user.desktop.session(0));
        ASSERT_TRUE(user.desktop.runUntil(
            [&] { return journal.interruption() && journal.interruption()->isFinal(); }));
        ASSERT_EQ(user.state() != before, arrives);
        user.showTab(0);
        user.desktop.runFor(200);
        const std::string report = user.desktop.textOf("interruption");
        EXPECT_NE(report.find(arrives ? "has applied it" : "was not applied"), std::string::npos) << report;
        if (!arrives) continue;

        ASSERT_TRUE(user.desktop.click(user.desktop.find("rollBackOperation")));
        user.desktop.runFor(1000);
        ASSERT_TRUE(user.confirm());
        user.desktop.runFor(2000);
        user.finish();
        EXPECT_EQ(user.state(), before);
    }
}

// The user saves a value, and then stops a deletion or its undo while a response is missing.
TEST(OneUndo, CtrlZNeverSkipsAnUnfinishedOperation) {
    for (const unsigned seed : zk::test::SeedRange(6)) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        TwoTabUser user(seed, 100);
        RemoteServer& server = user.desktop.server(0);
        user.showTab(0);
        user.save("/app/a");
        user.desktop.runFor(1000);
        const RemoteServer::Tree saved = server.tree();

        user.treeOf(0).confirmDelete({"/x"});
        const bool interruptsUndo = seed % 2 == 0;
        if (interruptsUndo) {
            ASSERT_TRUE(user.confirm());
            user.finish();
            user.pressUndo();
        }
        server.loseNextWrite(RemoteServer::Loss::Response, 3s);
        ASSERT_TRUE(user.confirm());
        ASSERT_TRUE(user.desktop.runUntil([&] { return server.isCut(); }));
        user.desktop.press("Esc");
        user.desktop.runFor(200);
        if (user.desktop.dialog() != nullptr) user.desktop.dialog()->close();

        user.desktop.goTo("/app/a");
        for (int attempt = 0; attempt < 3; ++attempt) {
            user.desktop.runFor(int(user.random.below(5000)));
            user.pressUndo();
            user.desktop.runFor(1000);
            if (user.desktop.dialog() != nullptr) user.desktop.dialog()->close();
        }
        user.desktop.runFor(8000);

        // The save may be undone only if the subtree is complete again.
        RemoteServer::Tree now = server.tree();
        const bool isSaveUndone = std::exchange(now.at("/app/a"), saved.at("/app/a")) != saved.at("/app/a");
        EXPECT_TRUE(!isSaveUndone || now == saved);
    }
}

TEST(OneUndo, ACancelledShellCommandIsNotWrittenOrCanBeUndone) {
    for (const unsigned seed : zk::test::SeedRange(8)) {
        TwoTabUser user(seed, 100);
        user.showTab(0);
        const std::string before = user.state();
        Shell shell;
        shell.setSession(&user.desktop.session(0), QStringLiteral("staging"), false);

        shell.take(QString::fromLatin1(seed % 2 == 0 ? "create /new 1" : "create -p /new/below 1"));
        user.desktop.runFor(int(20 + user.random.below(200)));
        shell.giveUp();
        user.desktop.runFor(2000);
        EXPECT_EQ(listedChanges(user.desktop.session(0)), user.state() == before ? 0 : 1) << "seed " << seed;
    }
}

TEST(OneUndo, TheHistoryDoesNotCallAnUnknownResultWritten) {
    TwoTabUser user(1, 100);
    RemoteServer& server = user.desktop.server(0);
    user.showTab(0);
    server.loseNextWrite(RemoteServer::Loss::Request, 3s);
    reviewTransfer(user.treeOf(0), user.treeOf(0), {{"/app/b", "/app/a"}}, false);
    ASSERT_TRUE(user.confirm());
    ASSERT_TRUE(user.desktop.runUntil([&] { return server.isCut(); }));
    user.desktop.press("Esc");
    server.changeLater(100ms, "/app/a", "1");
    server.changeLater(200ms, "/app/a", "2");

    const Journal& journal = Journal::of(user.desktop.session(0));
    ASSERT_TRUE(user.desktop.runUntil([&] { return journal.rowCount() == 1; }));
    EXPECT_TRUE(journal.index(0, Journal::What).data().toString().startsWith(u"result unknown"));
}

TEST(OneUndo, AMoveOntoAnEarlierCopyIsUndoneInsteadOfThatCopy) {
    for (const unsigned seed : zk::test::SeedRange(4)) {
        TwoTabUser user(seed, 2);
        const int from = int(seed % 2), to = 1 - from;
        const std::map<std::string, std::string> targets{{user.randomPath(from), "/copy"}};
        user.showTab(to);

        std::string before;
        for (const bool moves : {false, true}) {
            before = user.state();
            reviewTransfer(user.treeOf(from), user.treeOf(to), targets, moves);
            ASSERT_TRUE(user.confirm());
            user.finish();
        }

        user.pressUndo();
        ASSERT_TRUE(user.confirm());
        user.finish();
        EXPECT_EQ(user.state(), before) << "seed " << seed;
    }
}

TEST(OneUndo, TheUndoOfALaterMoveIsNotTakenForAPartOfAnEarlierOne) {
    TwoTabUser user(1, 2);
    user.showTab(Desktop::kStaging);
    const std::string before = user.state();
    NodeTree& tree = user.treeOf(Desktop::kStaging);
    for (const auto& [from, to] : {std::pair("/app/a", "/app/first"), {"/app/first", "/app/second"}}) {
        reviewTransfer(tree, tree, {{from, to}}, true);
        ASSERT_TRUE(user.confirm());
        user.finish();
    }

    for (int move = 0; move < 2; ++move) {
        user.pressUndo();
        ASSERT_TRUE(user.confirm());
        user.finish();
    }
    EXPECT_EQ(user.state(), before) << user.desktop.steps();
}

TEST(OneUndo, ACommitIsRevertedInOneTransaction) {
    TwoTabUser user(1, 2);
    const std::string before = user.state();
    PendingChanges& pending = PendingChanges::of(user.desktop.session(0));
    pending.add(zk::client::CreateOp{"/p", "1", zk::jute::openAcl()}, {});
    pending.add(zk::client::CreateOp{"/p/q", "2", zk::jute::openAcl()}, {});
    reviewPendingChanges(user.treeOf(0));
    ASSERT_TRUE(user.confirm());
    user.finish();

    const std::size_t logged = user.desktop.server().log.size();
    user.pressUndo();
    ASSERT_TRUE(user.confirm());
    user.finish();
    EXPECT_EQ(user.state(), before);
    EXPECT_EQ(user.desktop.server().log.back().multi, logged);
}

TEST(OneUndo, AValueThatHasChangedAgainCanBeRestoredInAReview) {
    TwoTabUser user(1, 2);
    const std::string original = user.desktop.server().tree().at("/app/a");
    user.desktop.goTo("/app/a");
    user.desktop.runFor(200);
    user.desktop.window().page().editor().edit().setPlainText(QStringLiteral("ours"));
    user.desktop.window().page().save();
    user.desktop.server().changeLater(200ms, "/app/a", "theirs");
    user.desktop.runFor(600);

    user.pressUndo();
    EXPECT_FALSE(user.confirm());
    ASSERT_NE(user.review(), nullptr);
    user.review()->model().selectShown(true);
    ASSERT_TRUE(user.confirm());
    user.finish();
    EXPECT_EQ(user.desktop.server().tree().at("/app/a"), original);
}

TEST(OneUndo, AConfirmedMoveOutlastsTheUnlockThatExpiresDuringIt) {
    TwoTabUser user(1, 400);
    user.showTab(Desktop::kProduction);
    Session& session = user.desktop.session(Desktop::kProduction);
    reviewTransfer(user.treeOf(1), user.treeOf(1), {{"/x", "/moved"}}, true);
    ASSERT_TRUE(user.desktop.runUntil([&] { return user.review()->canApply(); }));
    session.unlockFor(300ms);
    ASSERT_TRUE(user.confirm());

    user.finish();
    EXPECT_FALSE(user.desktop.server().tree().contains("/x"));
    EXPECT_TRUE(user.desktop.runUntil([&] { return session.readOnly(); }));
}

} // namespace
} // namespace viv::test
