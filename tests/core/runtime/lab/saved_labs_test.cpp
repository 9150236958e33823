// Labs by name: what is listed is what is there, and nothing goes that a lab did not make.
#include "saved_labs.h"

#include "host/gated_disk.h"

namespace zk::lab {
namespace {

TEST_F(SavedLabsTest, WhatIsThereIsListed) {
    EXPECT_TRUE(names().empty());
    ASSERT_EQ(sentence(labs.create(named("Übung 2", 3, 2))), "");
    ASSERT_EQ(sentence(labs.create(named("lab"))), "");
    fs::create_directories(home + "/labs/notes"); // no lab
    put(home + "/labs/readme.txt");
    const auto all = labs.list();
    ASSERT_TRUE(all.has_value());
    ASSERT_EQ(all->size(), 2U);
    EXPECT_EQ(all->front().name, "lab");
    EXPECT_TRUE(fs::exists(home + "/lab/server1/zoo.cfg")) << "where it stood before there were others";
    const ensemble::SavedLab& second = all->back();
    EXPECT_EQ(second.name, "Übung 2");
    EXPECT_EQ(second.directory, home + "/labs/Übung 2");
    EXPECT_EQ(second.servers, 3);
    EXPECT_EQ(second.observers, 2);
    EXPECT_EQ(second.clientPorts.size(), 5U);
    EXPECT_EQ(second.tickTimeMs, 500);
    EXPECT_EQ(second.dataBytes, 0U);
    EXPECT_EQ(second.process, 0);
    EXPECT_EQ(second.problem, "");
    fs::remove_all(home + "/lab"); // by somebody else
    EXPECT_EQ(names(), std::vector<std::string>{"Übung 2"});
}

TEST_F(SavedLabsTest, NoNewLabTakesThePortsOfAStoppedOne) {
    auto saved = named("stopped", 3);
    saved.clientPort = 2181;
    ASSERT_EQ(sentence(labs.create(saved)), "");
    const SavedLabs all([](const std::string&, std::uint16_t) { return true; }, home);

    using Data = ensemble::LabOptions::Data;
    for (const Data data : {Data::Kept, Data::Temporary, Data::Memory}) {
        ensemble::LabOptions options;
        options.data = data;
        options.directory = data == Data::Kept ? home + "/elsewhere" : "";
        EXPECT_EQ(all.withPorts(options, home + "/elsewhere").clientPort, 2281);
    }
}

TEST_F(SavedLabsTest, ANewOneHasItsPortsFrom2181OnAndKeepsThem) {
    auto with = named("a", 2);
    with.clientPort.reset();
    ASSERT_EQ(sentence(labs.create(with)), "");
    EXPECT_EQ(labs.list()->front().clientPorts, (std::vector<std::uint16_t>{2181, 2182}));
    with.name = "b";
    with.clientPort = 19500;
    ASSERT_EQ(sentence(labs.create(with)), "");
    with.directory = *labs.directoryOf("b");
    with.clientPort.reset();
    EXPECT_EQ(openLab(with)->ensemble->view().connectString, "127.0.0.1:19500,127.0.0.1:19501");
}

TEST_F(SavedLabsTest, ANewOneLeavesThePortsOfTheOthersAlone) {
    auto with = named("a", 2);
    with.clientPort.reset();
    ASSERT_EQ(sentence(labs.create(with)), "");
    const std::uint16_t first = labs.list()->front().clientPorts.front();
    EXPECT_EQ(labs.findClientPorts(first, 3), first + 100) << "it is saved, though it does not run";
    Loop loop;
    const auto taken =
        Listener::open(loop, "127.0.0.1", static_cast<std::uint16_t>(first + 102), 0, Core::tr("port"));
    ASSERT_TRUE(taken.has_value()) << taken.error().message();
    EXPECT_EQ(labs.findClientPorts(first, 3), first + 200) << "somebody listens there";
    const auto stage = makeStage();
    stage->keepLabsIn(home);
    with.name = "b";
    with.servers = 3;
    std::promise<std::string> opened;
    stage->openLab(with, [&](Result<ensemble::Stage::Opened> result) {
        opened.set_value(result ? result->ensemble->view().connectString : result.error().message());
    });
    const auto at = [&](int port) { return "127.0.0.1:" + std::to_string(first + port); };
    EXPECT_EQ(opened.get_future().get(), at(200) + "," + at(201) + "," + at(202));
}

TEST_F(SavedLabsTest, ACloneHasTheDataAndGoesItsOwnWay) {
    ASSERT_EQ(sentence(labs.create(named("a"))), "");
    write("a", "/kept", "yes");
    ASSERT_EQ(sentence(labs.clone("a", named("b"))), "");
    EXPECT_EQ(names(), (std::vector<std::string>{"a", "b"}));
    write("b", "/only-b", "x");
    const auto both = start("a"); // at the same time, at ports of their own
    EXPECT_EQ(read("b", "/kept"), "yes");
    EXPECT_EQ(read("b", "/only-b"), "x");
    BlockingSession session(clientOf(*both));
    EXPECT_EQ(get(session, "/kept")->bytes, "yes");
    EXPECT_FALSE(get(session, "/only-b").has_value());
}

TEST_F(SavedLabsTest, WhatIsOpenIsLeftAsItIsAndWhoHasItIsSaid) {
    ASSERT_EQ(sentence(labs.create(named("a"))), "");
    {
        const auto open = start("a");
        EXPECT_EQ(labs.list()->front().process, ::getpid());
        const auto refuses = [](const Result<void>& result) {
            return sentence(result).find("process " + std::to_string(::getpid())) != std::string::npos;
        };
        EXPECT_TRUE(refuses(labs.clone("a", named("b"))));
        EXPECT_TRUE(refuses(labs.rename("a", "b")));
        EXPECT_TRUE(refuses(labs.wipe("a")));
        EXPECT_TRUE(refuses(labs.remove("a")));
        BlockingSession session(clientOf(*open));
        EXPECT_TRUE(create(session, "/still", "there").has_value());
    }
    EXPECT_EQ(names(), std::vector<std::string>{"a"});
    {
        const auto byHand =
            storage::systemDisk()->lock(home + "/labs/a/server1/data"); // as viv server run does
        ASSERT_TRUE(byHand.has_value());
        EXPECT_NE(sentence(labs.wipe("a")), "");
        EXPECT_NE(sentence(labs.remove("a")), "");
    }
    EXPECT_EQ(read("a", "/still"), "there");
}

TEST_F(SavedLabsTest, WhatAClosedOneHoldsIsRead) {
    ASSERT_EQ(sentence(labs.create(named("a"))), "");
    EXPECT_EQ(labs.read("a")->znodes, 0U);
    write("a", "/b", "12345");
    write("a", "/b/c", "1");
    write("a", "/a", "");
    const auto contents = labs.read("a");
    ASSERT_TRUE(contents.has_value()) << contents.error().message();
    EXPECT_EQ(contents->znodes, 3U);
    EXPECT_EQ(contents->bytes, 6U);
    ASSERT_EQ(contents->first.size(), 2U);
    EXPECT_EQ(contents->first[0].path, "/a");
    EXPECT_EQ(contents->first[1].path, "/b");
    EXPECT_EQ(contents->first[1].znodes, 2U);
    EXPECT_EQ(contents->first[1].bytes, 6U);
    const auto open = start("a");
    EXPECT_FALSE(labs.read("a").has_value());
}

TEST_F(SavedLabsTest, AWipedOneStartsEmptyAtTheSamePorts) {
    ASSERT_EQ(sentence(labs.create(named("a"))), "");
    write("a", "/gone", "soon");
    const auto before = labs.list()->front();
    EXPECT_GT(before.dataBytes, 0U);
    EXPECT_GT(before.writtenMs, 0);
    const std::string version = home + "/labs/a/server1/data/version-2/";
    const std::vector<std::string> foreign = {version + "log.txt", version + "snapshot.",
                                              version + "old/log.1"};
    for (const std::string& file : foreign)
        put(file);
    ASSERT_EQ(sentence(labs.wipe("a")), "");
    for (const std::string& file : foreign)
        EXPECT_EQ(textOf(file), "mine") << file;
    EXPECT_EQ(labs.list()->front().dataBytes, 0U);
    EXPECT_EQ(labs.list()->front().clientPorts, before.clientPorts);
    EXPECT_EQ(read("a", "/gone"), "nothing");
}

TEST_F(SavedLabsTest, ADeletedOneLeavesNothingButWhatOthersHavePutThere) {
    ASSERT_EQ(sentence(labs.create(named("a", 3))), "");
    ASSERT_EQ(sentence(labs.create(named("b"))), "");
    write("b", "/x", "x");
    ASSERT_EQ(sentence(labs.remove("a")), "");
    EXPECT_FALSE(fs::exists(home + "/labs/a"));

    const std::string lab = home + "/labs/b";
    put(lab + "/notes.txt");
    EXPECT_EQ(labs.list()->front().foreign, std::vector<std::string>{lab + "/notes.txt"});
    ASSERT_EQ(sentence(labs.remove("b")), "");
    EXPECT_EQ(textOf(lab + "/notes.txt"), "mine");
    EXPECT_FALSE(fs::exists(lab + "/server1"));
}

TEST_F(SavedLabsTest, ARenamedOneKeepsItsData) {
    ASSERT_EQ(sentence(labs.create(named("lab", 1))), "");
    write("lab", "/x", "1");
    ASSERT_EQ(sentence(labs.rename("lab", "first steps")), "");
    EXPECT_EQ(names(), std::vector<std::string>{"first steps"});
    EXPECT_EQ(read("first steps", "/x"), "1");
    EXPECT_FALSE(fs::exists(home + "/lab"));
    // By hand, with the old place in its configuration.
    fs::rename(home + "/labs/first steps", home + "/labs/moved");
    EXPECT_EQ(labs.list()->front().problem, "");
    EXPECT_EQ(read("moved", "/x"), "1");
    EXPECT_FALSE(fs::exists(home + "/labs/first steps"));
}

TEST_F(SavedLabsTest, WhatCannotBeIsASentence) {
    for (const char* name : {"", "../lab", "a/b", ".hidden", "dot.", " space", "two\nlines", "what?"})
        EXPECT_NE(sentence(labs.create(named(name))), "") << name;
    EXPECT_NE(sentence(labs.create(named(std::string(300, 'a')))), "");
    EXPECT_FALSE(fs::exists(home)) << "nothing was made";
    ASSERT_EQ(sentence(labs.create(named("a"))), "");
    EXPECT_NE(sentence(labs.create(named("a"))).find("another name"), std::string::npos);
    ASSERT_EQ(sentence(labs.create(named("b"))), "");
    EXPECT_NE(sentence(labs.rename("a", "b")).find("another name"), std::string::npos);
    EXPECT_NE(sentence(labs.clone("a", named("b"))).find("another name"), std::string::npos);
    EXPECT_NE(sentence(labs.wipe("c")).find("\"c\""), std::string::npos);
    auto tooHigh = named("high", 3);
    tooHigh.clientPort = 65535;
    EXPECT_NE(sentence(labs.create(tooHigh)).find("65535"), std::string::npos);
    EXPECT_FALSE(fs::exists(home + "/labs/high"));
    put(home + "/labs/a/server1/zoo.cfg", "tickTime=never\n");
    EXPECT_NE(labs.list()->front().problem.english().find("tickTime"), std::string::npos);
    EXPECT_EQ(sentence(labs.remove("a")), "") << "what cannot be read can still go";
    EXPECT_EQ(names(), std::vector<std::string>{"b"});
    put(directory / "file");
    EXPECT_NE(sentence(SavedLabs(portIsFree, directory / "file").create(named("a"))).find(directory / "file"),
              std::string::npos);
}

// A disk without room, or whose room ends after so many files.
class FullDisk : public GatedDisk {
  public:
    explicit FullDisk(int files) : GatedDisk(storage::systemDisk()), left(files) {}
    Result<std::uint64_t> freeBytes(const std::string&) override { return left == 0 ? 1 : 1 << 30; }
    Result<std::unique_ptr<storage::File>> create(const std::string& path) override {
        if (left-- == 0)
            return Error{storage::Errc::Io,
                         Core::tr("cannot create %1: No space left on device; free some disk space", path)};
        return GatedDisk::create(path);
    }
    int left;
};

TEST_F(SavedLabsTest, ACopyThatDoesNotFitLeavesNothing) {
    ASSERT_EQ(sentence(labs.create(named("a"))), "");
    write("a", "/x", "x");
    const auto before = filesIn(home);
    for (const int files : {0, 2}) {
        const SavedLabs full(portIsFree, home, std::make_unique<FullDisk>(files));
        EXPECT_NE(sentence(full.clone("a", named("b"))).find("ree some"), std::string::npos);
        EXPECT_EQ(filesIn(home), before);
    }
}

TEST_F(SavedLabsTest, TheStageDoesTheSameOnAThreadOfItsOwn) {
    const auto stage = makeStage();
    stage->keepLabsIn(home);
    EXPECT_EQ(outcome([&](auto done) { stage->createLab(named("a"), done); }), "");
    EXPECT_NE(outcome([&](auto done) { stage->createLab(named("a"), done); }), "");
    EXPECT_EQ(outcome([&](auto done) { stage->cloneLab("a", named("b"), done); }), "");
    EXPECT_EQ(outcome([&](auto done) { stage->renameLab("b", "c", done); }), "");
    EXPECT_EQ(outcome([&](auto done) { stage->wipeLab("c", done); }), "");
    EXPECT_EQ(outcome([&](auto done) { stage->deleteLab("a", done); }), "");
    std::promise<std::vector<ensemble::SavedLab>> listed;
    stage->listLabs([&](Result<std::vector<ensemble::SavedLab>> all) { listed.set_value(std::move(*all)); });
    const auto all = listed.get_future().get();
    ASSERT_EQ(all.size(), 1U);
    EXPECT_EQ(all.front().name, "c");
    const auto open = [&](const char* name) {
        std::promise<Result<ensemble::Stage::Opened>> opened;
        auto with = named(name);
        with.mustExist = true;
        stage->openLab(with, [&](auto result) { opened.set_value(std::move(result)); });
        return opened.get_future().get();
    };
    EXPECT_EQ(open("c")->ensemble->view().directory, home + "/labs/c");
    EXPECT_FALSE(open("a").has_value()) << "it is not made anew";
    EXPECT_FALSE(fs::exists(home + "/labs/a"));
}

} // namespace
} // namespace zk::lab
