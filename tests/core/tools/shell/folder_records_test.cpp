// The records that distinguish edits in a folder from changes on the server.
#include "formats/folder_records.h"

#include "base/text_file.h"
#include "formats/download.h"
#include "plan/executor.h"
#include "plan/producers.h"
#include "simulated_shell.h"
#include "subtrees/subtree_reading.h"
#include "tests/seeds.h"

#include <boost/json/serialize.hpp>

namespace zk::shell {
namespace {

struct RecordedFolder : SimulatedShell {
    subtrees::SubtreeContents read() {
        std::optional<subtrees::SubtreeContents> source;
        session->use([&](client::Client& client) {
            subtrees::readSubtrees(client, {"/app"}, {}, [&](auto read) { source = read.value(); });
        });
        until([&] { return source.has_value(); });
        return source.value();
    }

    void download() {
        const subtrees::SubtreeContents source = read();
        const auto report = formats::writeFolder(link.folder, source, {}).value();
        EXPECT_TRUE(store.save(link, recordAfterDownload(store.load(link).value(), source, report)));
    }

    // Downloads with the default selection, and with every deletion that is offered.
    void review() {
        const formats::FolderRecord record = store.load(link).value();
        formats::Download download{link.folder, std::make_shared<const subtrees::SubtreeContents>(read())};
        plan::Plan plan = planDownload(download, record, {}).value();
        selectIf(plan, [](const plan::Row& row) { return row.action == plan::Action::Delete; }, true);

        const formats::DownloadResult result = applyDownload(download, plan, {}).value();
        EXPECT_EQ(result.applied, plan.summary.applied());
        EXPECT_TRUE(result.problems.empty());
        EXPECT_TRUE(store.save(link, recordAfterDownload(record, *download.source, result.report)));
    }

    // Applies every row that has no caution, or else all rows, and returns the plan.
    plan::Plan upload(bool heedsCautions = true, const subtrees::PathSet& declined = {}) {
        auto request = plan::requestToWrite(formats::openFileOrFolder(link.folder).branch, {"/app"});
        request.findsExtras = true;
        std::shared_ptr<plan::Plan> plan;
        session->use([&](client::Client& client) {
            planWrite(client, request, {},
                      [&](auto made) { plan = std::make_shared<plan::Plan>(made.value()); });
        });
        until([&] { return plan != nullptr; });

        selectIf(*plan, [](const plan::Row&) { return true; }, true);
        selectIf(*plan, [&](const plan::Row& row) { return declined.contains(row.path); }, false);
        if (heedsCautions) markServerChanges(*plan, store.load(link).value());
        const auto executor = std::make_shared<plan::Executor>(plan, nullptr, nullptr);
        session->use([&](client::Client& client) { executor->start(client); });
        until([&] { return executor->progress().hasEnded(); });

        EXPECT_TRUE(store.save(link, recordAfterUpload(store.load(link).value(), *executor)));
        return *plan;
    }

    // Creates, changes or deletes a znode's file.
    void editFile(const std::string& path, const std::string& value, bool deletes) const {
        if (!deletes || !std::filesystem::remove(directory / path.substr(1)))
            writeFile(path.substr(1), value);
    }
    void editZnode(const std::string& path, bool deletes) {
        if (find(path) == nullptr) return asOther("create " + path + " server");
        asOther(deletes ? "delete " + path : "set " + path + " server");
    }

    const formats::FolderStore store{pathText(directory / "store")};
    const formats::FolderLink link{"host:2181", "/app", pathText(directory / "app")};
};

TEST(FolderRecords, ADownloadCreatesExactlyTheRowsThatAreApplied) {
    for (const std::uint64_t seed : zk::test::SeedRange(20)) {
        RecordedFolder folder;
        std::mt19937_64 random(seed);
        std::vector<std::string> paths{"/app"};
        folder.asOther("create /app");
        for (int number = 0; number < 8; ++number) {
            paths.push_back(paths[random() % paths.size()] + "/" + std::to_string(number));
            folder.asOther("create " + paths.back() + (random() % 2 ? " value" : ""));
        }

        formats::Download download{folder.link.folder,
                                   std::make_shared<const subtrees::SubtreeContents>(folder.read())};
        plan::Plan plan = planDownload(download, {}, {}).value();
        ASSERT_EQ(plan.rows.size(), 8U) << "seed " << seed;
        selectIf(plan, [&](const plan::Row& row) { return row.path == paths[1 + seed % 8]; }, false);

        const formats::DownloadResult result = applyDownload(download, plan, {}).value();
        EXPECT_EQ(result.applied, plan.summary.applied());
        EXPECT_TRUE(result.problems.empty());
        for (const plan::Row& row : plan.rows)
            EXPECT_EQ(std::filesystem::exists(folder.directory / row.path.substr(1)), row.isApplied())
                << "seed " << seed << ", " << row.path;
    }
}

TEST(FolderRecords, AfterAPartialFirstUploadOnlyRealChangesOnTheServerAreReported) {
    for (const std::uint64_t seed : zk::test::SeedRange(10)) {
        RecordedFolder folder;
        std::mt19937_64 random(seed);
        folder.asOther("create /app");
        folder.writeFile("app/first", "new");

        subtrees::PathSet declined, changed;
        for (int number = 0; number < 6; ++number) {
            const std::string path = "/app/" + std::to_string(number);
            folder.asOther("create " + path + " old");
            if (random() % 3 != 0) folder.writeFile(path.substr(1), "new");
            declined.insert(path);
            if (random() % 2 == 0) changed.insert(path);
        }
        folder.upload(true, declined);

        for (const std::string& path : changed)
            folder.asOther("set " + path + " hotfix");
        for (const plan::Row& row : folder.upload().rows)
            EXPECT_EQ(row.caution != plan::Caution::None, changed.contains(row.path))
                << "seed " << seed << ", " << row.path;
    }
}

TEST(FolderRecords, AValueWhoseFileIsMissingIsNotCalledIdentical) {
    RecordedFolder folder;
    folder.asOther("create -p /app/jobs/a first");
    folder.download();
    EXPECT_TRUE(folder.upload().summary.warnings.empty());

    folder.asOther("set /app/jobs wrong");
    const plan::Plan plan = folder.upload();
    EXPECT_EQ(plan.summary.identical, 2U);
    ASSERT_EQ(plan.summary.warnings.size(), 1U);
    EXPECT_TRUE(plan.summary.warnings.front().english().starts_with("1 znode keeps its current value"));
}

// The user overrides every warning, and then undoes that upload.
TEST(FolderRecords, AfterAnUndoNeitherSideIsOverwrittenByDefault) {
    for (const std::uint64_t seed : zk::test::SeedRange(10)) {
        RecordedFolder folder;
        std::mt19937_64 random(seed);
        const std::string paths[] = {"/app/0", "/app/1", "/app/2", "/app/3"};
        for (const std::string& path : paths)
            folder.asOther("create -p " + path + " first");
        folder.download();

        subtrees::PathSet edited, hotfixed;
        for (const std::string& path : paths) {
            if (random() % 2 && edited.insert(path).second) folder.editFile(path, "mine", false);
            if (random() % 2 && hotfixed.insert(path).second) folder.editZnode(path, false);
        }
        folder.upload(false);

        subtrees::PathSet undone = edited;
        undone.insert(hotfixed.begin(), hotfixed.end());
        for (const std::string& path : undone)
            folder.asOther("set " + path + (hotfixed.contains(path) ? " server" : " first"));
        const formats::FolderRecord record = recordAfterUndo(folder.store.load(folder.link).value(), undone);
        ASSERT_TRUE(folder.store.save(folder.link, record));

        formats::Download download{folder.link.folder,
                                   std::make_shared<const subtrees::SubtreeContents>(folder.read())};
        const plan::Plan downloaded = planDownload(download, record, {}).value();
        for (const plan::Row& row : downloaded.rows)
            EXPECT_EQ(row.selected, !edited.contains(row.path)) << "seed " << seed << ", " << row.path;
        EXPECT_EQ(folder.upload().summary.applied(), 0U) << "seed " << seed;
    }
}

TEST(FolderRecords, AnUploadAppliesTheEditsAndKeepsTheServersChanges) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RecordedFolder folder;
            std::mt19937_64 random(seed);
            for (const std::string name : {"always", "0", "1", "2", "3", "4"})
                folder.asOther("create -p /app/" + name + " first");
            folder.download();

            std::map<std::string, plan::Caution> cautions;
            for (int round = 0; round < 12; ++round) {
                const std::string path = "/app/" + std::to_string(random() % 8),
                                  value = std::to_string(round);
                if (cautions.contains(path)) continue;
                const auto sides = random() % 5;
                const bool inFolder = sides != 0, onServer = sides < 2;
                if (inFolder) folder.editFile(path, value, random() % 3 == 0);
                if (onServer) folder.editZnode(path, random() % 3 == 0);

                auto expected = folder.values("/app");
                const bool hasFile = folder.hasFile(path.substr(1));
                if (!onServer) expected.erase(path.substr(4));
                if (!onServer && hasFile) expected[path.substr(4)] = value;
                if (onServer && (hasFile || folder.find(path) != nullptr))
                    cautions[path] =
                        inFolder ? plan::Caution::ChangedOnBothSides : plan::Caution::ChangedOnServer;

                for (const plan::Row& row : folder.upload().rows)
                    EXPECT_EQ(row.caution,
                              cautions.contains(row.path) ? cautions[row.path] : plan::Caution::None)
                        << row.path;
                EXPECT_EQ(folder.values("/app"), expected);
            }
        },
        15);
}

TEST(FolderRecords, FilesThatADownloadLeavesAreNotUploaded) {
    RecordedFolder folder;
    folder.asOther("create -p /app/retired/key x");
    folder.asOther("create /app/changed x");
    folder.download();
    folder.asOther("deleteall /app/retired");
    folder.asOther("set /app/changed y");
    folder.download();
    EXPECT_EQ(folder.upload().summary.applied(), 0U);
}

// Returns the contents of the folder's files, except hidden ones.
std::map<std::string, std::string> filesIn(const std::string& folder) {
    std::map<std::string, std::string> files;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(pathOf(folder)))
        if (entry.is_regular_file() && !pathText(entry.path().filename()).starts_with('.'))
            files[entry.path().lexically_relative(pathOf(folder)).generic_string()] =
                readBytes(pathText(entry.path()), 100).value();
    return files;
}

// The user edits, adds and uploads files between downloads, and selects every deletion that is offered.
TEST(FolderRecords, ADownloadLosesNoFileOfTheUser) {
    zk::test::forEachSeed(
        [](std::uint64_t seed) {
            RecordedFolder folder;
            std::mt19937_64 random(seed);
            folder.asOther("create -p /app/always x");
            std::filesystem::create_directories(pathOf(folder.link.folder));
            subtrees::PathSet edited, downloaded; // An uploaded edit remains an edit.

            for (int round = 0; round < 16; ++round) {
                const std::string name =
                    std::string(random() % 2 == 0 ? "dir/" : "") + char('a' + random() % 3);
                const auto step = random() % 6;
                const std::string path = "/app/" + name, top = path.substr(0, 8);
                const std::string write = folder.find(path) == nullptr ? "create -p " : "set ";
                if (step <= 1) folder.asOther(write + path + " server" + std::to_string(round));
                if (step == 2 && folder.find(top) != nullptr) folder.asOther("deleteall " + top);
                if (step >= 4) {
                    std::filesystem::create_directories(folder.directory / "app" / "dir");
                    folder.writeFile("app/" + name, "user" + std::to_string(round));
                    edited.insert(name);
                    downloaded.erase(name);
                }
                if (step == 5) folder.upload();

                const auto before = filesIn(folder.link.folder);
                folder.review();
                const auto after = filesIn(folder.link.folder);

                std::map<std::string, std::string> expected;
                for (const auto& [znode, value] : folder.values("/app"))
                    if (znode.size() > 1 && znode != "/dir") expected[znode.substr(1)] = value;
                for (const auto& [file, contents] : before)
                    if (edited.contains(file) || (!expected.contains(file) && !downloaded.contains(file)))
                        expected[file] = contents;
                ASSERT_EQ(after, expected) << "round " << round;

                for (const auto& [file, contents] : after)
                    if (!before.contains(file) || before.at(file) != contents) downloaded.insert(file);
            }
        },
        30);
}

TEST(FolderRecords, ARecordOfTheFirstVersionOpensAndOffersNoDeletion) {
    RecordedFolder folder;
    folder.asOther("create -p /app/always x");
    folder.asOther("create /app/retired x");
    folder.review();
    formats::FolderRecord record = folder.store.load(folder.link).value();
    EXPECT_TRUE(record.at("/app/retired").isDownloaded);

    namespace fs = std::filesystem;
    std::ofstream file(fs::directory_iterator(*fs::directory_iterator(folder.directory / "store"))->path());
    file << boost::json::object{{"vivariumFolder", 1}, {"znode", "/app"}, {"folder", folder.link.folder}};
    for (auto& [path, state] : record) {
        file << '\n' << state.hash << ' ' << state.czxid.value << ' ' << state.version << ' ' << path;
        state.isDownloaded = false;
    }
    file << "\nend\n";
    file.close();
    EXPECT_EQ(folder.store.load(folder.link).value(), record);

    folder.asOther("delete /app/retired");
    folder.asOther("set /app/always y");
    folder.review();
    EXPECT_EQ(filesIn(folder.link.folder),
              (std::map<std::string, std::string>{{"always", "x"}, {"retired", "x"}}));
}

TEST(FolderRecords, TheStoreIsPrivateVersionedAndLimited) {
    const RecordedFolder folder;
    const formats::FolderRecord record{{"/app/a b ", {std::string(64, 'a'), Zxid(7), -1, true}}};
    ASSERT_TRUE(folder.store.save(folder.link, record));
    EXPECT_EQ(folder.store.load(folder.link).value(), record);
    EXPECT_EQ(folder.store.links("host:2181"), std::vector{folder.link});
    EXPECT_TRUE(folder.store.links("other:2181").empty());

    namespace fs = std::filesystem;
    const fs::path file = *fs::directory_iterator(*fs::directory_iterator(folder.directory / "store"));
#ifndef _WIN32
    EXPECT_EQ(fs::status(file).permissions(), fs::perms(0600));
#endif
    fs::resize_file(file, fs::file_size(file) - 4);
    EXPECT_FALSE(folder.store.load(folder.link));
    std::ofstream(file) << R"({"vivariumFolder":3,"znode":"/app","folder":")" << folder.link.folder
                        << "\"}\nend\n";
    EXPECT_FALSE(folder.store.load(folder.link));

    for (std::size_t number = 0; number <= formats::FolderStore::kMaxRecords; ++number)
        ASSERT_TRUE(folder.store.save({"other:2181", "/app", std::to_string(number)}, {}));
    EXPECT_EQ(folder.store.links("other:2181").size(), formats::FolderStore::kMaxRecords);
}

} // namespace
} // namespace zk::shell
