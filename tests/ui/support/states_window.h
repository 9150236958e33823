// StatesWindow is a LabWindow with some znodes, whose lab can be stopped, paused, or run by another process.
#pragma once

#include "tests/ui/support/lab_window.h"

#include "tree/path.h"
#include "ui/changes/models/session_models.h"
#include "ui/changes/views/review_dialog.h"
#include "ui/common/views/command.h"
#include "ui/value/views/code_editor.h"
#include "ui/window/views/command_registry.h"

#include <QLabel>
#include <QProcess>
#include <QPushButton>

#include <algorithm>

namespace viv::test {

class StatesWindow : public OwnLabWindow {
  protected:
    using Verb = zk::ensemble::Verb;

    void SetUp() override {} // Each test calls start().
    void TearDown() override {
        if (console) LabWindow::TearDown();
        if (isHostedElsewhere) viv("down");
    }

    void start() {
        if (isHostedElsewhere) {
            ASSERT_EQ(viv("up --detach --servers 1 --client-port 0"), 0);
        }
        LabWindow::SetUp();
        for (const char* path : {"/app", "/app/config", "/app/config/a", "/app/config/b"})
            make(path, "old");
        second.reset();
        ASSERT_TRUE(go("/app/config"));
    }
    // Runs `viv ensemble` on the lab's directory, and returns the exit status.
    int viv(const char* arguments) {
        return QProcess::execute(
            QStringLiteral(VIV_COMMAND),
            QStringList{QStringLiteral("ensemble")} + QString::fromLatin1(arguments).split(u' ') +
                QStringList{QStringLiteral("--dir"), QString::fromStdString(ours.directory)});
    }

    ConsoleWindow& window() { return console->window(); }
    OpenLab& lab() { return *console->openLabs().all().front(); }
    Session& session() { return *console->session(); }
    void actOnAll(Verb verb) {
        bool isDone = false;
        lab().ensemble()->actOnAll(verb, [&isDone](bool) { isDone = true; });
        ASSERT_TRUE(wait([&] { return isDone; }));
    }
    void stopLab() {
        actOnAll(Verb::Stop);
        ASSERT_TRUE(wait([this] { return !session().connected(); }));
    }

    CommandAction* command(const char* id) {
        const QList<CommandAction*> all = window().registry().commands();
        const auto found = std::ranges::find(all, QLatin1String(id), &CommandAction::id);
        return found == all.end() ? nullptr : *found;
    }
    // Runs a command as its shortcut does.
    static void runCommand(CommandAction& action) {
        action.refreshForShortcut();
        action.trigger();
    }
    void type(const char* text) { editor().edit().setPlainText(QString::fromLatin1(text)); }
    ReviewDialog& reviewDeletion() {
        ReviewDialog& dialog = *tree().confirmDelete({"/app/config"});
        EXPECT_TRUE(wait([&] { return dialog.review().stage() == Review::Stage::Ready; }));
        return dialog;
    }
    bool notifies(const char* text) {
        return wait([&] { return notice().contains(QString::fromUtf8(text)); });
    }

    // Waits until the tab is connected, and the servers have processed everything that it had left to send.
    void settle() {
        ASSERT_TRUE(connected()) << whyNot();
        ASSERT_TRUE(wait([this] { return SessionModels::of(session()).activeRuns().isEmpty(); }));

        // A write follows up to two rounds of reads.
        for (int round = 0; round < 3; ++round) {
            QObject receiver;
            bool isAnswered = false;
            session().use([answer = guarded(&receiver, [&](const zk::Result<void>&) { isAnswered = true; })](
                              zk::client::Client& client) { client.sync("/", answer); });
            ASSERT_TRUE(wait([&] { return isAnswered; }));
        }
    }
    // Returns each znode's path and versions, as a new session sees them.
    static std::string versionsOn(const zk::client::Options& servers) {
        zk::net::BlockingSession reader(servers);
        EXPECT_TRUE(reader.ask<void>([](auto& client, auto done) { client.sync("/", done); }, kPatience));

        std::string text;
        for (std::set<std::string> left{"/"}; !left.empty();) {
            const std::string path = left.extract(left.begin()).value();
            const auto listed = reader.ask<zk::client::Children>(
                [&](auto& client, auto done) { client.getChildren(path, nullptr, done); }, kPatience);
            if (!listed) return path + ": " + listed.error().message();

            const zk::jute::Stat& stat = listed->stat;
            text += path + " " +
                    testing::PrintToString(std::tuple(stat.version, stat.aversion, stat.cversion)) + "\n";
            for (const std::string& name : listed->names)
                left.insert(zk::tree::join(path, name));
        }
        return text;
    }

    bool isHostedElsewhere = false;
};

} // namespace viv::test
