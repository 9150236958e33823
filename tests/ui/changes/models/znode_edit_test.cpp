// Tests ZnodeEdit without a window, on a fake ZooKeeper that another client also writes to.
#include "ui/changes/models/znode_edits.h"

#include "tests/ui/support/busy_pool.h"
#include "tests/ui/support/changes.h"
#include "tests/ui/support/fakes.h"
#include "tests/ui/support/patience.h"
#include "ui/bridge/background_task.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/seen_versions.h"

#include <gtest/gtest.h>

#include <QDeadlineTimer>
#include <QSignalSpy>
#include <QTest>
#include <QThread>

namespace viv::test {
namespace {

class Edits : public testing::Test {
  protected:
    Edits() : session(dialer, {}), edits(ZnodeEdits::of(session)) {
        make("/a", "one");
        make("/b", "other");
    }

    bool wait(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, kPatienceMs); }
    void make(const std::string& path, const std::string& bytes) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) {
            std::string made = path;
            ASSERT_EQ(keeper.create(made, bytes, zk::jute::CreateMode::Persistent, 7, nullptr),
                      zk::jute::ErrorCode::Ok);
        });
    }
    void setByOther(const std::string& path, const std::string& bytes) {
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { keeper.set(path, bytes, -1, nullptr); });
    }
    std::string bytesOf(const std::string& path) {
        std::string bytes;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { bytes = keeper.find(path)->data.value_or(""); });
        return bytes;
    }
    // How often values and ACLs were read.
    std::pair<int, int> readings() {
        std::pair<int, int> both;
        dialer.inZooKeeper([&](FakeZooKeeper& keeper) { both = {keeper.valuesRead, keeper.detailsAsked}; });
        return both;
    }
    // Returns once the value has been read and decoded.
    ZnodeEdit& open(const std::string& path) {
        ZnodeEdit& edit = edits.open(path);
        const QSignalSpy loaded(&edit, &ZnodeEdit::loaded);
        EXPECT_TRUE(wait([&] { return !loaded.isEmpty() && !edit.isBusy(); })) << path;
        return edit;
    }
    // Waits until all requests so far have been answered and their responses processed.
    void settle() {
        bool answered = false;
        session.stat("/", &session, [&](const auto&) { answered = true; });
        ASSERT_TRUE(wait([&] { return answered; }));
        BackgroundTask::waitForAll();
        QCoreApplication::sendPostedEvents();
    }
    bool save(ZnodeEdit& edit) {
        const QSignalSpy saved(&edit, &ZnodeEdit::saved);
        edit.save();
        return wait([&] { return !saved.isEmpty(); });
    }
    static std::string large(char letter) { return std::string(BackgroundTask::kInlineBytes + 1, letter); }

    FakeDialer dialer;
    Session session;
    ZnodeEdits& edits;
};

TEST_F(Edits, TheFirstTextOfAnEmptyZnodeDeterminesItsSyntax) {
    make("/empty", "");
    ZnodeEdit& edit = open("/empty");
    const QSignalSpy redrawn(&edit, &ZnodeEdit::documentChanged),
        validationFailed(&edit, &ZnodeEdit::validationFailed);
    edit.type(R"({"pool":10})");
    ASSERT_TRUE(save(edit));
    EXPECT_EQ(edit.reading().syntax, Syntax::Json);
    EXPECT_EQ(redrawn.size(), 0) << "Loading the text again would move the cursor.";

    edit.type(R"({"pool":)");
    edit.save();
    settle();
    EXPECT_EQ(validationFailed.size(), 1);
    EXPECT_EQ(bytesOf("/empty"), R"({"pool":10})");
}

TEST_F(Edits, AsksBeforeSavingUtf8InXmlThatDeclaresAnotherEncoding) {
    const std::string declaration = R"(<?xml version="1.0" encoding="ISO-8859-1"?>)";
    make("/job", declaration + "<job>x</job>");
    ZnodeEdit& edit = open("/job");
    const QSignalSpy validationFailed(&edit, &ZnodeEdit::validationFailed);

    edit.type(declaration + "<job>Köln</job>");
    edit.save();
    settle();
    EXPECT_EQ(validationFailed.size(), 1);
    EXPECT_EQ(bytesOf("/job"), declaration + "<job>x</job>");
}

// Another client changes the value just before each attempt to save it.
class MergeRetries : public Edits {
  protected:
    static std::string config(int pool, int heartbeat) {
        return "{\"pool\":" + std::to_string(pool) + ",\"heartbeat\":" + std::to_string(heartbeat) + "}";
    }
    // Starts "Merge and save" of pool=25. `interfere` gets the number of the attempt that is about to be
    // sent.
    void start(std::function<void(int)> interfere) {
        make("/config", config(10, 0));
        edit = &open("/config");
        edit->type(config(25, 0));
        QObject::connect(edit, &ZnodeEdit::documentChanged, edit,
                         [this, interfere = std::move(interfere)] { interfere(++attempts); });
        QObject::connect(edit, &ZnodeEdit::versionMismatch, edit, [this] { versionMismatch = true; });
        edit->mergeAndSave(zk::client::Data(edit->base()), config(25, 0));
    }
    bool finished() {
        return wait([this] { return !edit->isMerging() && !edit->isWriting(); });
    }

    ZnodeEdit* edit = nullptr;
    int attempts = 0;
    bool versionMismatch = false;
};

TEST_F(MergeRetries, SaveOnceTheyWinAndRecordTheOverwrittenVersion) {
    start([this](int attempt) {
        if (attempt <= 3) setByOther("/config", config(10, attempt));
    });
    ASSERT_TRUE(finished());
    EXPECT_EQ(bytesOf("/config"), config(25, 3));
    EXPECT_FALSE(versionMismatch);
    EXPECT_FALSE(edit->modified());
    ASSERT_EQ(Journal::of(session).rowCount(), 1);
    EXPECT_EQ(stateBefore(Journal::of(session).changeAt(0)).value, config(10, 3));
}

TEST_F(MergeRetries, StopAtACollision) {
    start([this](int attempt) { setByOther("/config", config(attempt < 2 ? 10 : 11, attempt)); });
    ASSERT_TRUE(finished());
    EXPECT_TRUE(versionMismatch);
    EXPECT_EQ(bytesOf("/config"), config(11, 2));
    EXPECT_EQ(*edit->shown(), config(25, 1));
}

TEST_F(MergeRetries, StopIfTheZnodeWasRecreated) {
    start([this](int) {
        dialer.inZooKeeper([](FakeZooKeeper& keeper) { keeper.remove("/config", -1); });
        make("/config", config(10, 1));
    });
    ASSERT_TRUE(finished());
    EXPECT_TRUE(versionMismatch);
    EXPECT_EQ(bytesOf("/config"), config(10, 1));
}

TEST_F(MergeRetries, AreBounded) {
    const QSignalSpy refused(&edits, &ZnodeEdits::refused);
    start([this](int attempt) { setByOther("/config", config(10, attempt)); });
    ASSERT_TRUE(finished());
    EXPECT_EQ(attempts, ZnodeEdit::kMergeAttempts);
    EXPECT_EQ(refused.size(), 1);
    EXPECT_TRUE(versionMismatch);
    EXPECT_TRUE(edit->modified());
}

TEST_F(MergeRetries, CanBeStoppedWithoutLosingTheEdit) {
    start([this](int attempt) { setByOther("/config", config(10, attempt)); });
    ASSERT_TRUE(edit->isMerging());
    edit->stopMerging();
    ASSERT_TRUE(finished());
    EXPECT_EQ(attempts, 1);
    EXPECT_EQ(bytesOf("/config"), config(10, 1));
    EXPECT_EQ(*edit->shown(), config(25, 0));
}

TEST_F(MergeRetries, NeverSaveWhatIsTypedMeanwhile) {
    start([this](int attempt) { setByOther("/config", config(10, attempt)); });
    edit->type(config(2, 0));
    ASSERT_TRUE(finished());
    EXPECT_EQ(bytesOf("/config"), config(10, 1));
    EXPECT_EQ(*edit->shown(), config(2, 0));
}

TEST_F(MergeRetries, ContinueAfterAnotherZnodeIsOpened) {
    start([this](int attempt) {
        if (attempt <= 3) setByOther("/config", config(10, attempt));
    });
    edits.open("/b");
    EXPECT_TRUE(wait([this] { return bytesOf("/config") == config(25, 3); }));
}

TEST_F(MergeRetries, DoNotSaveAMergeThatIsInvalid) {
    make("/config", config(10, 0));
    edit = &open("/config");
    edit->type(config(25, 0));
    const QSignalSpy validationFailed(edit, &ZnodeEdit::validationFailed);
    edit->mergeAndSave(zk::client::Data(edit->base()), "{\"pool\":25,}");
    ASSERT_TRUE(finished());
    EXPECT_EQ(validationFailed.size(), 1);
    EXPECT_EQ(bytesOf("/config"), config(10, 0));
}

TEST_F(Edits, OverwriteOnlyTheVersionThatWasRead) {
    ZnodeEdit& edit = open("/a");
    EXPECT_EQ(*edit.shown(), "one");
    edit.type("mine");
    setByOther("/a", "theirs");
    const QSignalSpy versionMismatch(&edit, &ZnodeEdit::versionMismatch);
    edit.save();
    ASSERT_TRUE(wait([&] { return !versionMismatch.isEmpty(); }));
    EXPECT_EQ(bytesOf("/a"), "theirs");

    ZnodeEdit::Conflict conflict;
    QObject::connect(&edit, &ZnodeEdit::conflicted, &edit, [&](const auto& both) { conflict = both; });
    edit.compare();
    ASSERT_TRUE(wait([&] { return conflict.theirText == "theirs"; }));
    EXPECT_EQ(conflict.baseText, "one");
    EXPECT_EQ(conflict.mineText, "mine");
    EXPECT_TRUE(edit.outdated());
    edit.save(); // The conflict is unresolved, so the result is the same.
    ASSERT_TRUE(wait([&] { return versionMismatch.size() == 2; }));
    EXPECT_EQ(bytesOf("/a"), "theirs");

    edit.rebase(conflict.theirs);
    ASSERT_TRUE(save(edit));
    EXPECT_EQ(bytesOf("/a"), "mine");
    EXPECT_FALSE(edit.modified());
    EXPECT_EQ(stateBefore(Journal::of(session).changeAt(0)).value, "theirs") << "what was replaced";
}

TEST_F(Edits, ThatTheServerAlreadyHasAreNoConflict) {
    ZnodeEdit& edit = open("/a");
    const QSignalSpy conflicted(&edit, &ZnodeEdit::conflicted);
    QObject::connect(&edit, &ZnodeEdit::versionMismatch, &edit, &ZnodeEdit::compare);

    for (const std::string& text : {std::string("same"), large('x')}) {
        edit.type("different");
        setByOther("/a", text);
        ASSERT_TRUE(wait([&] { return edit.outdated(); }));

        edit.type(text);
        edit.save();
        ASSERT_TRUE(wait([&] { return !edit.modified() && !edit.isBusy(); }));
        EXPECT_EQ(*edit.shown(), text);
        EXPECT_FALSE(edit.outdated());
    }
    EXPECT_TRUE(conflicted.isEmpty());
    EXPECT_EQ(Journal::of(session).rowCount(), 0);
}

TEST_F(Edits, RecoveredAfterTheirSaveWasAppliedAreNotUnsaved) {
    ZnodeEdit& first = open("/a");
    first.type("mine");
    const zk::undo::Draft draft = first.draft();
    first.discard();
    open("/b");
    setByOther("/a", "mine");

    edits.editOf("/a").restore(draft);
    ASSERT_EQ(edits.unsaved(), 1);
    EXPECT_EQ(*open("/a").shown(), "mine");
    EXPECT_EQ(edits.unsaved(), 0);
}

TEST_F(Edits, AcceptTheOtherVersionOnRequest) {
    ZnodeEdit& edit = open("/a");
    edit.type("mine");
    setByOther("/a", "theirs");
    const QSignalSpy conflicted(&edit, &ZnodeEdit::conflicted);
    QObject::connect(&edit, &ZnodeEdit::conflicted, &edit,
                     [&](const auto& both) { edit.acceptTheirs(both.theirs); });
    edit.compare();
    ASSERT_TRUE(wait([&] { return !conflicted.isEmpty(); }));
    EXPECT_FALSE(edit.modified());
    EXPECT_EQ(*edit.shown(), "theirs");
}

TEST_F(Edits, AreLeftUnsavedAndFoundAgain) {
    open("/a").type("mine");
    open("/b");
    EXPECT_EQ(edits.unsaved(), 1);

    setByOther("/a", "theirs");
    ZnodeEdit& edit = open("/a");
    EXPECT_EQ(*edit.shown(), "mine");
    EXPECT_EQ(edit.base().bytes, "one");
    EXPECT_TRUE(edit.outdated());
    dialer.inZooKeeper([this](FakeZooKeeper& keeper) {
        EXPECT_FALSE(
            SeenVersions::of(session).isLatest(SeenVersions::Part::Value, "/a", keeper.find("/a")->stat))
            << "theirs has not been before anybody's eyes";
    });

    const QSignalSpy loaded(&edit, &ZnodeEdit::loaded);
    edit.discard();
    ASSERT_TRUE(wait([&] { return !loaded.isEmpty(); }));
    EXPECT_EQ(*edit.shown(), "theirs");
    EXPECT_EQ(edits.unsaved(), 0);
}

TEST_F(Edits, ReadNothingAgainAfterTheirOwnWrite) {
    ZnodeEdit& edit = open("/a");
    const auto before = readings();
    edit.type("two");
    ASSERT_TRUE(save(edit));
    settle();
    settle(); // The first responses may have caused more requests.
    EXPECT_EQ(readings(), std::pair(before.first, before.second + 1)) << "only the ACL is read, for undo";
    EXPECT_EQ(edit.base().stat.version, 1);
    // Later changes are still reported.
    setByOther("/a", "theirs");
    EXPECT_TRUE(wait([&] { return *edit.shown() == "theirs"; }));
}

TEST_F(Edits, WhatIsTypedWhileSavingIsSavedByTheNextSave) {
    ZnodeEdit& edit = open("/a");
    const QSignalSpy versionMismatch(&edit, &ZnodeEdit::versionMismatch);
    edit.type("two");
    edit.save();
    for (const QDeadlineTimer deadline(kPatienceMs); bytesOf("/a") != "two";)
        ASSERT_FALSE(deadline.hasExpired());
    edit.type("three");
    edit.save();
    edit.type("four");
    ASSERT_TRUE(wait([&] { return edit.base().bytes == "three" && !edit.isWriting(); }));
    EXPECT_EQ(*edit.shown(), "four");
    EXPECT_TRUE(edit.modified());
    edit.type("three");
    EXPECT_FALSE(edit.modified());
    EXPECT_EQ(Journal::of(session).rowCount(), 2);
    EXPECT_TRUE(versionMismatch.isEmpty());
}

TEST_F(Edits, RevertedAfterBeingSentRemainUnsaved) {
    ZnodeEdit& edit = open("/a");
    edit.type("two");
    edit.save();
    // No events are processed, so the edit does not receive the response yet.
    for (const QDeadlineTimer deadline(kPatienceMs); bytesOf("/a") != "two";)
        ASSERT_FALSE(deadline.hasExpired());

    edit.type("one");
    EXPECT_TRUE(edit.modified());

    edit.save();
    ASSERT_TRUE(wait([&] { return edit.base().stat.version == 2 && !edit.modified(); }));
    EXPECT_EQ(bytesOf("/a"), "one");
}

TEST_F(Edits, DiscardedAfterBeingSentShowWhatTheServerHas) {
    ZnodeEdit& edit = open("/a");
    const QSignalSpy refused(&edit, &ZnodeEdit::refused);
    // No events are processed, so the edit does not receive the response yet.
    const auto send = [&](const std::string& text) {
        edit.type(text);
        edit.save();
        for (const QDeadlineTimer deadline(kPatienceMs); bytesOf("/a") != text;)
            ASSERT_FALSE(deadline.hasExpired());
    };

    send("two");
    edit.discard();
    ASSERT_EQ(refused.size(), 1);
    EXPECT_TRUE(refused[0][0].toString().contains(u"had already been sent"));
    EXPECT_EQ(*edit.shown(), "one");
    ASSERT_TRUE(wait([&] { return *edit.shown() == "two"; }));
    EXPECT_FALSE(edit.modified());
    send("three");
    edit.discard();
    edit.type("more");
    ASSERT_TRUE(wait([&] { return edit.base().bytes == "three"; }));
    settle();
    EXPECT_EQ(*edit.shown(), "more") << "another edit, begun since";
    EXPECT_TRUE(edit.modified());
}

TEST_F(Edits, AreSavedWhileAnotherZnodeIsOpen) {
    ZnodeEdit& edit = open("/a");
    edit.type(large('x'));
    edit.save();
    open("/b");
    ASSERT_TRUE(wait([this] { return edits.unsaved() == 0; }));
    EXPECT_EQ(bytesOf("/a"), large('x'));
}

// Large values are processed in the background.
TEST_F(Edits, OfLargeValuesAreProcessedInTheBackground) {
    const auto worksOn = [](ZnodeEdit& edit) {
        QThread* worked = nullptr;
        edit.analyse(
            &edit, [](const std::string&) { return QThread::currentThread(); },
            [&worked](QThread* thread) { worked = thread; });
        EXPECT_TRUE(QTest::qWaitFor([&worked] { return worked != nullptr; }, kPatienceMs));
        return worked;
    };
    EXPECT_EQ(worksOn(open("/a")), QThread::currentThread());
    make("/large", large('x'));
    ZnodeEdit& edit = edits.open("/large");
    bool decodedLater = false;
    QObject::connect(&edit, &ZnodeEdit::loaded, &edit, [&] { decodedLater = edit.isBusy(); });
    ASSERT_TRUE(wait([&] { return *edit.shown() == large('x'); }));
    EXPECT_TRUE(decodedLater);
    EXPECT_NE(worksOn(edit), QThread::currentThread());

    edit.type(large('y'));
    edit.save();
    EXPECT_FALSE(edit.isWriting()) << "it is being checked and encoded first";
    EXPECT_TRUE(wait([&] { return !edit.modified(); }));
    EXPECT_EQ(bytesOf("/large"), large('y'));
}

TEST_F(Edits, ASaveDuringDecodingIsRefusedWithAReason) {
    ZnodeEdit& edit = open("/a");
    edit.type("two");
    edit.replace(large('x'));
    const QSignalSpy refused(&edit, &ZnodeEdit::refused);
    edit.save();
    ASSERT_EQ(refused.size(), 1);
    EXPECT_TRUE(refused[0][0].toString().contains(QStringLiteral("still being processed")));
    settle();
    EXPECT_EQ(bytesOf("/a"), "one");
    ASSERT_TRUE(save(edit));
    EXPECT_EQ(bytesOf("/a"), large('x'));
}

TEST_F(Edits, OutdatedResultsAreIgnored) {
    make("/large", large('x'));
    ZnodeEdit& edit = open("/large");
    edit.type(large('y'));
    bool told = false;
    const auto size = [](const std::string& text) { return text.size(); };
    edit.analyse(&edit, size, [&told](std::size_t) { told = true; });
    edit.type(large('z'));
    settle();
    EXPECT_FALSE(told) << "it was of a text that has been typed over";
    edit.analyse(&edit, size, [&told](std::size_t) { told = true; });
    settle();
    EXPECT_TRUE(told);

    edit.save();
    edit.discard(); // before it has been encoded
    settle();
    settle();
    EXPECT_EQ(bytesOf("/large"), large('x'));
    EXPECT_EQ(*edit.shown(), large('x'));

    // The value changes while an older one still waits to be decoded.
    auto busy = std::make_unique<BusyPool>();
    QString seen;
    QObject::connect(&edit, &ZnodeEdit::documentChanged, &edit,
                     [&] { seen += QLatin1Char(edit.shown()->front()); });
    for (const char letter : {'1', '2'}) {
        setByOther("/large", large(letter));
        EXPECT_TRUE(wait([&] { return edit.base().bytes == large(letter); }));
    }
    busy.reset();
    settle();
    EXPECT_EQ(seen, QStringLiteral("2"));
}

// The edit is saved and discarded, and another client changes the value before the encoding has finished.
TEST_F(Edits, AnEditOfAnOutdatedBaseIsNotWritten) {
    make("/large", large('x'));
    ZnodeEdit& edit = open("/large");
    const QSignalSpy refused(&edits, &ZnodeEdits::refused);
    auto busy = std::make_unique<BusyPool>();
    edit.type(large('y'));
    edit.save();
    edit.type(large('x'));
    setByOther("/large", "theirs");
    ASSERT_TRUE(wait([&] { return edit.base().bytes == "theirs"; }));
    busy.reset();
    ASSERT_TRUE(wait([&] { return !refused.isEmpty(); }));
    settle();
    EXPECT_EQ(bytesOf("/large"), "theirs");
}

TEST_F(Edits, AnInvalidValueIsSavedOnlyAtTheSecondAttempt) {
    make("/json", R"({"host": "db"})");
    ZnodeEdit& edit = open("/json");
    const QSignalSpy validationFailed(&edit, &ZnodeEdit::validationFailed);
    edit.type(R"({"host": "db")");
    edit.save();
    EXPECT_EQ(validationFailed.size(), 1);
    EXPECT_FALSE(edit.isWriting());
    edit.type(R"({"host": "d")");
    edit.save();
    EXPECT_EQ(validationFailed.size(), 2) << "this is another text";
    EXPECT_TRUE(save(edit));
    EXPECT_EQ(bytesOf("/json"), R"({"host": "d")");
}

} // namespace
} // namespace viv::test
