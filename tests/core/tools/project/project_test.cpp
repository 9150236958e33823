// Tests the reader of vivarium.yaml with its guards, and the choice and comparison of a project's lab.
#include "tests/core/runtime/host/fixture.h"
#include "tests/manual/generated.h"

#include "base/join.h"
#include "config/keys.h"
#include "ensemble/lab_settings.h"
#include "ensemble/project_record.h"
#include "net/sockets.h"
#include "project/file_format.h"
#include "project/project_file.h"
#include "project/project_lab.h"

#include <fstream>

#include <sys/stat.h>

namespace zk::project {
namespace {

namespace fs = std::filesystem;

class ProjectFile : public testing::Test {
  protected:
    ProjectFile() {
        write(root / "shop-secrets/key", "secret");
        write(shop / "seed/colour", "blue");
    }

    static void write(const fs::path& file, const std::string& text) {
        fs::create_directories(file.parent_path());
        std::ofstream(file, std::ios::binary) << text;
    }
    Result<Definition> read(const std::string& text) const {
        write(shop / kProjectFile, text);
        return readProjectFile(shop.string());
    }
    void expectError(const std::string& text, const std::string& expected) const {
        const auto definition = read(text);
        ASSERT_FALSE(definition.has_value()) << text;
        EXPECT_NE(definition.error().message().find(expected), std::string::npos)
            << text << "\n"
            << definition.error().message();
    }
    ensemble::LabOptions optionsOf(const std::string& text) const {
        ensemble::LabOptions options;
        applyDefinition(read(text).value(), options);
        options.name = labNameOf(shop.string(), labs).value();
        options.directory = labs.directoryOf(options.name).value();
        return options;
    }

    host::Directory directory;
    const fs::path root = fs::canonical(directory / "."), shop = root / "shop";
    const lab::SavedLabs labs{net::portIsFree, (root / "home").string()};
};

TEST_F(ProjectFile, EveryKeyIsRead) {
    const auto definition =
        read("version: 1\nname: shop\nservers: 5\nobservers: 1\nclientPort: 2181\n"
             "quorumPort: 2000\nelectionPort: 3000\ntickTime: 100\ntls: true\nsasl: True\n"
             "processes: true\nsettings: {extendedTypesEnabled: true}\n"
             "import: [seed, seed/colour=/a]\n");
    ASSERT_TRUE(definition.has_value()) << definition.error().message();
    ensemble::LabOptions options;
    applyDefinition(*definition, options);

    EXPECT_EQ(definition->name, "shop");
    EXPECT_EQ(std::pair(options.servers, options.observers), std::pair(5, 1));
    EXPECT_EQ(options.clientPort, 2181);
    EXPECT_EQ(options.quorumPort, 2000);
    EXPECT_EQ(options.electionPort, 3000);
    EXPECT_TRUE(options.tls && options.sasl && definition->processes);
    EXPECT_EQ(options.settings,
              (ensemble::LabSettings{{"extendedTypesEnabled", "true"}, {"tickTime", "100"}}));
    ASSERT_EQ(definition->imports.size(), 2U);
    EXPECT_EQ(definition->imports[1].path, (shop / "seed/colour").string());
    EXPECT_EQ(definition->imports[1].znode, "/a");
}

TEST_F(ProjectFile, EveryKeyIsOptional) {
    for (const char* const text :
         {"", "# Nothing\n", "---\n", "{}", "settings:\nimport:\n", "---\ntls: false\n---\n"})
        EXPECT_TRUE(read(text).has_value()) << text;
}

TEST_F(ProjectFile, AFileFromWindowsCanHaveAChineseName) {
    EXPECT_EQ(read("\xEF\xBB\xBFname: 商店\r\nservers: 1\r\n").value().name, "商店");
}

TEST_F(ProjectFile, MistakesHaveALineAndTheNearestName) {
    expectError("name: a\nsevrers: 3", "vivarium.yaml:2: Unknown key “sevrers”. Did you mean “servers”?");
    expectError("client-port: 1", "Did you mean “clientPort”?");
    expectError("imports: [seed]", "Did you mean “import”?");
    expectError("settings:\n\n  maxClientCnxn: 0",
                ":3: Unknown key “maxClientCnxn”. Did you mean “maxClientCnxns”?");
    expectError("maxClientCnxns: 0", "below “settings:”");
    expectError("\nservers: 0", ":2: “servers” must be a whole number from 1 to 99.");
    expectError("servers: 4294967299", ":1: “servers” must be");
    expectError("tls: maybe\nsasl:\n", ":2: “sasl” must be true or false.");
    expectError("servers: 1\nservers: 3", ":2: “servers” appears twice");
    expectError("tickTime: 100\nsettings: {tickTime: 200}", ":2: “tickTime” appears twice");
    expectError("settings:\n  extendedTypesEnabled: ture", ":2: ");
    expectError("settings: [a=b]", ":1: Expected lines");
    expectError("servers:3", ":1: Invalid YAML: a space is missing");
    expectError("servers: 1\n---\nservers: 3", ":3: The file must contain only one YAML document.");
    expectError("settings:\n\tsnapCount: 9", ":2: Invalid YAML: this line is indented with a tab");
    expectError("version: 2", "version: 1");
    expectError("import:\n- seed\n- sede", ":3: There is no file or folder sede");
}

TEST_F(ProjectFile, OnlyListedSettingsAreAccepted) {
    for (const config::Key& key : config::keys())
        for (const std::string prefix : {"", "zookeeper."})
            if (!prefix.empty() || !isSafeSetting(key.name))
                expectError("settings: {\"" + prefix + std::string(key.name) + "\": 1}",
                            "“" + prefix + std::string(key.name) + "”");

    for (const char* const line :
         {"clientPortAddress: 0.0.0.0", "admin.serverAddress: 0.0.0.0", "metricsProvider.httpHost: 0.0.0.0",
          "quorumListenOnAllIPs: true", "server.4: 'other.invalid:2888:3888'", "dataDir: elsewhere",
          "audit.file: elsewhere", "ssl.keyStore.passwordPath: /elsewhere", "reconfigEnabled: true"})
        expectError(std::string("settings:\n  ") + line, ":2: A project's file cannot set");
    for (const std::string_view key : safeSettings())
        EXPECT_TRUE(ensemble::checkLabSetting(std::string(key), "").has_value()) << key;
}

TEST_F(ProjectFile, NoKeyOrValueReachesBeyondTheLab) {
    expectError("listen: 0.0.0.0", "cannot open a lab to other machines");
    for (const char* const key : {"dir", "lab", "server", "connect"})
        expectError(std::string(key) + ": elsewhere", "Unknown key");
    for (const char* const name : {"../lab", "/lab", ".", "-x", "a b", "''"})
        expectError(std::string("name: ") + name, "“name” must");
    for (const char* const value :
         {R"("srvr\nclientPortAddress=0.0.0.0")", R"("srvr\rdataDir=x")", R"('srvr\')"})
        expectError(std::string("settings:\n  4lw.commands.whitelist: ") + value, "needs a single value");

    expectError("settings: &a {}\nimport: *a", "aliases are not supported");
    expectError(std::string(20000, '['), "too many brackets");
    EXPECT_TRUE(read(std::string(kMaxFileBytes, '#')).has_value());
    EXPECT_FALSE(read(std::string(kMaxFileBytes + 1, '#')).has_value());
    EXPECT_EQ(read(R"("\e[2J": 1)").error().message().find('\x1b'), std::string::npos);
}

TEST_F(ProjectFile, ImportsStayInsideTheProject) {
    fs::create_symlink("../shop-secrets", shop / "out");
    fs::create_symlink("out/key", shop / "chain");
    fs::create_directories(shop / "nested/below");
    fs::create_symlink("../../out/key", shop / "nested/below/.hidden");
    for (const std::string path : {"../shop-secrets", "../missing", "seed/../../shop-secrets/key", "out",
                                   "out/key=/a", "chain", "out/../shop-secrets", "nested"})
        expectError("import: ['" + path + "']", "leads out of the project");

    expectError("import: ['" + (root / "shop-secrets").string() + "']", "relative to the project");
    expectError(R"(import: ["seed\0/x"])", "relative to the project");
    expectError("import: ['=/a']", "relative to the project");
    ASSERT_EQ(mkfifo((shop / "pipe").c_str(), 0600), 0);
    expectError("import: [pipe]", "no file or folder");

    fs::create_symlink("seed", shop / "alias");
    EXPECT_TRUE(read("import: [alias, seed/../seed=/]").has_value());
}

TEST_F(ProjectFile, TheFileItselfCannotLeadOut) {
    fs::create_symlink("../shop-secrets/key", shop / kProjectFile);
    EXPECT_EQ(findProject(shop.string()), shop.string());
    EXPECT_NE(readProjectFile(shop.string()).error().message().find("inside the project"), std::string::npos);

    EXPECT_FALSE(createProjectFile(shop.string()).has_value());
    EXPECT_EQ(fs::file_size(root / "shop-secrets/key"), 6U);
}

TEST_F(ProjectFile, TheNearestFileCountsUnlessAllUsersShareItsDirectory) {
    write(root / kProjectFile, "");
    ASSERT_TRUE(createProjectFile(shop.string()).has_value());
    EXPECT_EQ(readProjectFile(shop.string()).value().name, "shop");
    fs::create_symlink("shop/seed", root / "link");
    EXPECT_EQ(findProject((root / "link").string()), shop.string());

    fs::permissions(shop, fs::perms::all | fs::perms::sticky_bit);
    EXPECT_EQ(findProject((shop / "seed").string()), root.string());
}

TEST_F(ProjectFile, TheOtherExtensionOfYamlIsReportedInsteadOfIgnored) {
    write(shop / "vivarium.yml", "servers: 5");
    EXPECT_EQ(findProject(shop.string()), shop.string());
    EXPECT_NE(readProjectFile(shop.string()).error().message().find("Rename"), std::string::npos);
}

TEST_F(ProjectFile, OptionsOverrideTheFile) {
    Definition commandLine;
    commandLine.servers = 1;
    commandLine.settings = {{"tickTime", "50"}, {"snapCount", ""}};
    ensemble::LabOptions options;
    applyDefinition(
        withOverrides(read("{servers: 5, observers: 2, tickTime: 100, settings: {snapCount: 9}}").value(),
                      commandLine),
        options);

    EXPECT_EQ(std::pair(options.servers, options.observers), std::pair(1, 2));
    EXPECT_EQ(options.settings, commandLine.settings);
}

TEST_F(ProjectFile, TheDigestFollowsTheVisibleFiles) {
    const auto digest = [this] { return seedDigest(read("import: seed").value().imports).value(); };
    const std::string first = digest();
    write(shop / "seed/.swap", "x");
    EXPECT_EQ(digest(), first);
    write(shop / "seed/colour", "gray");
    EXPECT_NE(digest(), first);
    write(shop / "seed/colour", "blue");
    fs::rename(shop / "seed/colour", shop / "seed/color");
    EXPECT_NE(digest(), first);
}

TEST_F(ProjectFile, ANameCannotSelectAnotherLab) {
    ensemble::LabOptions own = optionsOf("{name: shop, clientPort: 0}");
    ASSERT_TRUE(labs.create(own).has_value());
    ASSERT_TRUE(ensemble::writeProjectRecord(own.directory, {shop.string(), "digest"}).has_value());

    for (const std::string& name : {own.name, std::string("shop")}) {
        write(root / "copy" / kProjectFile, "name: " + name);
        EXPECT_NE(labNameOf((root / "copy").string(), labs).value(), own.name);
    }

    // The lab is found after a rename, without a valid file. Its clone belongs to no project.
    ASSERT_TRUE(labs.rename(own.name, "renamed").has_value());
    own.name = "twin";
    ASSERT_TRUE(labs.clone("renamed", own).has_value());
    write(shop / kProjectFile, "[");
    EXPECT_EQ(labNameOf(shop.string(), labs).value(), "renamed");
    ASSERT_TRUE(labs.remove("renamed").has_value());
    EXPECT_FALSE(fs::exists(labs.directoryOf("renamed").value()));
    EXPECT_EQ(findLabOf(shop.string(), labs), std::nullopt);
}

TEST_F(ProjectFile, TheComparisonFindsExactlyWhatDiffers) {
    const std::string text =
        "{clientPort: 0, tickTime: 2000, settings: {snapCount: 0x10, enforceQuota: false}}";
    ensemble::LabOptions created = optionsOf(text);
    created.settings["flushDelay"] = "1"; // A file cannot have this key, so the lab keeps it.
    ASSERT_TRUE(labs.create(created).has_value());
    EXPECT_EQ(compareLab(optionsOf(text)).value().change, ensemble::LabChange());

    const Differences grown = compareLab(optionsOf("{servers: 5, observers: 1, tickTime: 100}")).value();
    EXPECT_EQ(grown.change.settings, (ensemble::LabSettings{{"snapCount", ""}, {"tickTime", "100"}}));
    EXPECT_EQ(std::pair(grown.missingServers, grown.missingObservers), std::pair(2, 1));
    EXPECT_TRUE(grown.conflicts.empty());
    EXPECT_EQ(compareLab(optionsOf("{servers: 1, tls: true, sasl: true}")).value().conflicts.size(), 3U);
}

TEST(GeneratedReference, ProjectFile) {
    test::expectManualText("../vivarium.schema.json", projectSchema());
    for (const char* const page : {"limits.md", "zh_CN/limits.md"})
        test::expectGeneratedBlock(page, "project settings", "`" + joinWith(safeSettings(), "`, `") + "`\n");
}

} // namespace
} // namespace zk::project
