// Tests that a secured lab stays secured and usable through everything that can be done to a lab.
#include "saved_labs.h"
#include "tests/core/runtime/local/labs.h"

#include "host/config_file.h"
#include "lab/secured.h"

namespace zk::lab {
namespace {

class SecuredLab : public SavedLabsTest {
  protected:
    static ensemble::LabOptions secured(const std::string& name, int servers = 1,
                                        Protection with = {true, true}) {
        ensemble::LabOptions options = named(name, servers);
        options.tls = with.tls;
        options.sasl = with.sasl;
        return options;
    }
    static bool serves(const ensemble::Ensemble& ensemble, const std::string& path) {
        BlockingSession session(local::clientOf(ensemble));
        return createSoon(session, path, "x");
    }
    // Returns true if the client fails to connect, or if its first request fails.
    static bool isRefused(const client::Options& options) {
        bool failed = false;
        BlockingSession session(
            options, [&](const client::Status& status) { failed = failed || !status.lastError.empty(); });
        session.runUntil([&] { return failed || session.status().state == client::SessionState::Connected; },
                         kPatience);
        return failed || !get(session, "/zookeeper").has_value();
    }
    // Expects that each server refuses a client that lacks any one of the lab's credentials.
    static void expectProtected(const ensemble::Ensemble& ensemble) {
        for (const ensemble::ServerView& server : ensemble.view().servers) {
            const client::Options full = local::clientOf(ensemble, server.sid);
            ASSERT_TRUE(full.tls || full.sasl);
            ASSERT_TRUE(eventually([&] { return !isRefused(full); })) << server.sid;
            client::Options plain = full, noCertificate = full, noLogin = full;
            plain.tls.reset();
            if (full.tls) noCertificate.tls->keyStore = {};
            noLogin.sasl.reset();
            EXPECT_TRUE(!full.tls || (isRefused(plain) && isRefused(noCertificate))) << server.sid;
            EXPECT_TRUE(!full.sasl || isRefused(noLogin)) << server.sid;
        }
    }
    Protection protectionOnDisk(const std::string& name) const {
        return protectionOf(*readLayout(*storage::systemDisk(), *labs.directoryOf(name)));
    }
    static std::string added(ensemble::Ensemble& ensemble) {
        return outcome([&](auto done) { ensemble.act(Verb::AddServer, false, done); });
    }
};

TEST_F(SecuredLab, EachFeatureWorksAloneAndTogether) {
    for (const Protection with : {Protection{true, false}, Protection{false, true}, Protection{true, true}}) {
        ASSERT_EQ(sentence(labs.create(secured("a", 3, with))), "");
        EXPECT_EQ(protectionOnDisk("a"), with);
        EXPECT_EQ((Protection{labs.list()->at(0).tls, labs.list()->at(0).sasl}), with);

        const auto parsed = loadConfig(*labs.directoryOf("a") + "/server2/zoo.cfg");
        ASSERT_TRUE(parsed.has_value()) << parsed.error().message();
        EXPECT_EQ(parsed->warnings, std::vector<Sentence>());
        // Older versions refuse these two keys.
        EXPECT_NE(parsed->config.text.find(with.sasl ? "sessionRequireClientSASLAuth=true"
                                                     : "enforce.auth.enabled=true"),
                  std::string::npos);

        {
            const auto ensemble = start("a"); // The options of this call ask for no protection.
            ASSERT_TRUE(serves(*ensemble, "/a"));
            expectProtected(*ensemble);
        }

        EXPECT_EQ(sentence(labs.remove("a")), "");
        EXPECT_FALSE(fs::exists(*labs.directoryOf("a")));
    }
}

TEST_F(SecuredLab, SurvivesRenamingCloningMovingAndWiping) {
    ASSERT_EQ(sentence(labs.create(secured("first"))), "");
    write("first", "/kept", "value");
    ASSERT_EQ(sentence(labs.rename("first", "second one")), "");
    ASSERT_EQ(sentence(labs.clone("second one", named("copy"))), "");
    ASSERT_EQ(sentence(labs.remove("second one")), "");
    EXPECT_EQ(read("copy", "/kept"), "value");
    fs::rename(*labs.directoryOf("copy"), *labs.directoryOf("moved"));
    EXPECT_EQ(read("moved", "/kept"), "value");
    ASSERT_EQ(sentence(labs.wipe("moved")), "");
    EXPECT_EQ(read("moved", "/kept"), "nothing");
    EXPECT_EQ(protectionOnDisk("moved"), (Protection{true, true}));
    EXPECT_EQ(labs.list()->at(0).foreign, std::vector<std::string>());
    expectProtected(*start("moved"));
}

TEST_F(SecuredLab, DeletingKeepsFilesThatTheUserAdded) {
    ASSERT_EQ(sentence(labs.create(secured("a"))), "");
    const std::string mine = credentialsDirectory(*labs.directoryOf("a")) + "/alice.pem";
    put(mine);
    ASSERT_EQ(sentence(labs.remove("a")), "");
    EXPECT_EQ(filesIn(*labs.directoryOf("a")).size(), 2U); // The file and its directory.
    EXPECT_EQ(textOf(mine), "mine");
}

TEST_F(SecuredLab, GrowsFromOneServerMovesItsPortsAndShrinks) {
    ASSERT_EQ(sentence(labs.create(secured("a"))), "");
    const auto ensemble = start("a");
    ASSERT_TRUE(serves(*ensemble, "/one"));
    ASSERT_EQ(added(*ensemble), "");
    EXPECT_EQ(protectionOnDisk("a"), (Protection{true, true}));
    const std::uint16_t first = freePort(2);
    ASSERT_EQ(outcome([&](auto done) { ensemble->act(Verb::MovePorts, first, done); }), "");
    EXPECT_EQ(ensemble->view().servers.at(1).clientPort, first + 1);
    expectProtected(*ensemble);
    ASSERT_EQ(outcome([&](auto done) { ensemble->act(Verb::RemoveServer, 1, done); }), "");
    expectProtected(*ensemble);
    BlockingSession session(local::clientOf(*ensemble));
    EXPECT_TRUE(get(session, "/one").has_value());
    EXPECT_EQ(loadConfig(*labs.directoryOf("a") + "/server2/zoo.cfg")->warnings, std::vector<Sentence>());
}

TEST_F(SecuredLab, ALabThatIsNotKeptDeletesItsCredentials) {
    for (const auto data : {ensemble::LabOptions::Data::Memory, ensemble::LabOptions::Data::Temporary}) {
        ensemble::LabOptions options = secured("");
        options.data = data;
        std::string credentials;
        {
            const auto opened = openLab(options);
            ASSERT_TRUE(opened.has_value()) << opened.error().message();
            ensemble::Ensemble& ensemble = *opened->ensemble;
            credentials = ensemble.view().credentialsDirectory;
            ASSERT_EQ(all(ensemble, Verb::Start), "");
            ASSERT_EQ(added(ensemble), "");
            expectProtected(ensemble);
            const bool hasData = fs::exists(storage::parentOf(credentials) + "/server1");
            EXPECT_EQ(hasData, data == ensemble::LabOptions::Data::Temporary);
        }
        EXPECT_FALSE(fs::exists(storage::parentOf(credentials)));
    }
}

TEST_F(SecuredLab, AnAttachedProcessGetsTheCredentials) {
    ASSERT_EQ(sentence(labs.create(secured("a"))), "");
    const auto ensemble = start("a");
    const auto attached = attachLab(*labs.directoryOf("a"));
    ASSERT_TRUE(attached.has_value()) << attached.error().message();
    const ensemble::EnsembleView view = ensemble->view();
    EXPECT_EQ((*attached)->view().clientTls, view.clientTls);
    EXPECT_EQ((*attached)->view().clientSasl, view.clientSasl);
    EXPECT_EQ((*attached)->view().credentialsDirectory, view.credentialsDirectory);
}

TEST_F(SecuredLab, AFeatureThatAnExistingLabLacksIsRefused) {
    ASSERT_EQ(sentence(labs.create(secured("a", 3, {true, false}))), "");
    ensemble::LabOptions options = secured("b");
    EXPECT_NE(sentence(labs.clone("a", options)).find("not secured with SASL"), std::string::npos);
    EXPECT_EQ(names(), std::vector<std::string>{"a"});

    options.directory = *labs.directoryOf("a");
    const auto refusal = [&] {
        const auto opened = openLab(options);
        return opened ? "" : opened.error().message();
    };
    EXPECT_NE(refusal().find("not secured with SASL"), std::string::npos);

    {
        const auto running = start("a");
        EXPECT_NE(refusal().find("not secured with SASL"), std::string::npos);
        options.sasl = false;
        EXPECT_EQ(refusal(), "");
    }

    std::ofstream(options.directory + "/server3/zoo.cfg", std::ios::app) << "portUnification=true\n";
    EXPECT_NE(refusal().find("not secured with TLS"), std::string::npos);
}

TEST_F(SecuredLab, MissingCredentialsAreAnErrorAndAreNotReplaced) {
    ASSERT_EQ(sentence(labs.create(secured("a"))), "");
    ensemble::LabOptions options = secured("a");
    options.directory = *labs.directoryOf("a");
    for (const std::string name : {"client.jaas", "server.jaas"}) {
        ASSERT_TRUE(fs::remove(credentialsDirectory(options.directory) + "/" + name));
        const auto opened = openLab(options);
        ASSERT_FALSE(opened.has_value());
        EXPECT_NE(opened.error().message().find(name), std::string::npos) << opened.error().message();
    }
    EXPECT_EQ(sentence(labs.remove("a")), "");
}

TEST_F(SecuredLab, TheCredentialsOfAnotherLabAreRefused) {
    ASSERT_EQ(sentence(labs.create(secured("a"))), "");
    ASSERT_EQ(sentence(labs.create(secured("b"))), "");
    const auto own = start("a"), other = start("b");
    ASSERT_TRUE(serves(*own, "/a"));
    client::Options certificate = local::clientOf(*own), password = certificate;
    certificate.tls->keyStore = other->view().clientTls->keyStore;
    password.sasl = other->view().clientSasl;
    EXPECT_TRUE(isRefused(certificate));
    EXPECT_TRUE(isRefused(password));
}

} // namespace
} // namespace zk::lab
