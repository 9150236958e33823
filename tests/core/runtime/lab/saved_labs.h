// A test fixture with a directory of saved labs.
#pragma once

#include "lab/saved_labs.h"
#include "local/lab.h"
#include "tests/core/runtime/host/fixture.h"

#include <fstream>

namespace zk::lab {

namespace fs = std::filesystem;
using namespace host;
using namespace local;
using namespace net;
using ensemble::Verb;

class SavedLabsTest : public testing::Test {
  protected:
    static ensemble::LabOptions named(const std::string& name, int servers = 1, int observers = 0) {
        ensemble::LabOptions options;
        options.name = name;
        options.servers = servers;
        options.observers = observers;
        options.clientPort = 0;
        options.tickTimeMs = 500;
        return options;
    }
    // Opens and starts a lab, which stays open until the result is destroyed.
    std::shared_ptr<ensemble::Ensemble> start(const std::string& name) {
        ensemble::LabOptions options;
        options.directory = *labs.directoryOf(name);
        options.mustExist = true;
        const auto lab = openLab(options);
        EXPECT_TRUE(lab.has_value()) << lab.error().message();
        EXPECT_EQ(outcome([&](auto done) { lab->ensemble->actOnAll(Verb::Start, done); }), "");
        return lab->ensemble;
    }
    static client::Options clientOf(const ensemble::Ensemble& ensemble) {
        const ensemble::EnsembleView view = ensemble.view();
        client::Options options = optionsFor({view.servers.front().clientPort});
        options.tls = view.clientTls;
        options.sasl = view.clientSasl;
        return options;
    }
    void write(const std::string& name, const std::string& path, const std::string& bytes) {
        const auto ensemble = start(name);
        BlockingSession session(clientOf(*ensemble));
        EXPECT_TRUE(create(session, path, bytes).has_value());
    }
    // Reads the znode through a client. Returns "nothing" if it does not exist.
    std::string read(const std::string& name, const std::string& path) {
        const auto ensemble = start(name);
        BlockingSession session(clientOf(*ensemble));
        const auto found = get(session, path);
        return found ? found->bytes.value_or("") : "nothing";
    }
    static std::string sentence(const Result<void>& result) { return result ? "" : result.error().message(); }
    static void put(const std::string& file, const std::string& text = "mine") {
        fs::create_directories(fs::path(file).parent_path());
        std::ofstream(file) << text;
    }
    static std::string textOf(const std::string& file) {
        std::ifstream in(file);
        return {std::istreambuf_iterator<char>(in), {}};
    }
    // Returns every file under a directory with its contents. Does not follow symbolic links. Omits lock
    // files, because reading a lab creates them.
    static std::map<std::string, std::string> filesIn(const std::string& of) {
        std::map<std::string, std::string> all;
        for (const auto& each : fs::recursive_directory_iterator(of))
            if (each.path().filename() != "vivarium.lock")
                all[each.path().string()] =
                    each.is_regular_file() && !each.is_symlink() ? textOf(each.path().string()) : "";
        return all;
    }
    std::vector<std::string> names() {
        std::vector<std::string> all;
        const auto found = labs.list();
        EXPECT_TRUE(found.has_value()) << found.error().message();
        for (const auto& lab : *found)
            all.push_back(lab.name);
        return all;
    }

    Directory directory;
    const std::string home = directory / "home";
    SavedLabs labs{portIsFree, home};
};

} // namespace zk::lab
