#include "sasl/digest_md5.h"

#include "exchanges.h"

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/provider.h>

namespace zk::sasl {

namespace {

SaslLogin withPassword(const std::string& user, const std::string& password) {
    SaslLogin login;
    login.user = user;
    login.password = password;
    login.users = {{user, password}};
    return login;
}

// Returns a server that has sent its challenge, with the nonce "N".
std::unique_ptr<Exchange> challengingServer(const SaslLogin& login = withPassword("bob", "hunter2")) {
    auto server = acceptDigest(login, {}, "N");
    EXPECT_TRUE(succeeds(server->step("")));
    return server;
}

// Returns a client that awaits a challenge, and whose nonce is "C".
std::unique_ptr<Exchange> startedClient(const SaslLogin& login = withPassword("bob", "hunter2")) {
    auto client = initiateDigest(login, {}, "C");
    EXPECT_EQ(client->step("").value(), "");
    return client;
}

const std::string kChallenge = R"(realm="zk-sasl-md5",nonce="N",charset=utf-8,algorithm=md5-sess)";

std::string withReplaced(std::string text, const std::string& from, const std::string& to) {
    return text.replace(text.find(from), from.size(), to);
}

TEST(DigestMd5, BothSidesFollowTheExampleOfRfc2831) {
    Target imap;
    imap.protocol = "imap";
    imap.realm = "elwood.innosoft.com";
    const std::string response =
        R"(charset=utf-8,username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",nc=00000001,)"
        R"(cnonce="OA6MHXh6VqTrRk",digest-uri="imap/elwood.innosoft.com",)"
        R"(response=d388dad90d4bbd760a152321f2143af7,qop=auth)";
    const std::string proof = "rspauth=ea40f60335c427b5527b84dbabcdfffd";

    const auto client = initiateDigest(withPassword("chris", "secret"), imap, "OA6MHXh6VqTrRk");
    EXPECT_EQ(client->step("").value(), "");
    const std::string challenge =
        R"(realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",qop="auth",algorithm=md5-sess,charset=utf-8)";
    EXPECT_EQ(client->step(challenge).value(), response);
    EXPECT_FALSE(client->isComplete());
    EXPECT_FALSE(client->step(proof).value().has_value());
    EXPECT_TRUE(client->isComplete());

    const auto server = acceptDigest(withPassword("chris", "secret"), imap, "OA6MG9tEQGm2hh");
    EXPECT_TRUE(succeeds(server->step("")));
    EXPECT_EQ(server->step(response).value(), proof);
    EXPECT_EQ(server->authenticatedName(), "chris");
    EXPECT_EQ(server->requestedName(), "");
}

TEST(DigestMd5, NamesAndPasswordsMayContainAnyCharacter) {
    for (const std::string text :
         {"a\"b\\c,d=e", " two words ", "jürgen", "张三", "tab\tand\nline", "a@b/c"}) {
        const SaslLogin login = withPassword(text, text + "!");
        const auto client = initiate(login, {}), server = accept(login);
        EXPECT_FALSE(client->mayBlock() || server->mayBlock());
        EXPECT_TRUE(succeeds(runExchange(*client, *server))) << text;
        EXPECT_EQ(server->authenticatedName(), text);
    }
}

// The hashes were computed with Python's hashlib.
TEST(DigestMd5, TheServerAcceptsTheDialectsOfJavaKazooAndCyrus) {
    const SaslLogin login = withPassword("jürgen", "pässword");
    const std::string common =
        R"(realm="zk-sasl-md5",nonce="N",cnonce="C",digest-uri="zookeeper/zk-sasl-md5",)";

    const auto java = challengingServer(login);
    EXPECT_EQ(java->step(common + R"(charset=utf-8,username="jürgen",nc=00000001,maxbuf=65536,qop=auth,)"
                                  R"(response=ea78dd6d1277ab496e6ba1e7d9f07bd6,authzid="admin")")
                  .value(),
              "rspauth=6fcc4bd41aec73eef521f840a2ea04ff");
    EXPECT_EQ(java->authenticatedName(), "jürgen");
    EXPECT_EQ(java->requestedName(), "admin");

    EXPECT_EQ(challengingServer(login)
                  ->step(common + R"(username="jürgen",response=e02e794a57a736e39573e428ccaaa44b)")
                  .value(),
              "rspauth=5a61fdb95033073d0f0f7ee5c4ed0144");

    const auto latin1 = challengingServer(login);
    EXPECT_EQ(
        latin1->step(common + " ,UserName = \"j\xFCrgen\" , response=\"5d9afe66d94645993f8fcf1734190e7a\"")
            .value(),
        "rspauth=f824fff9c101ddae0c980152be9df94b");
    EXPECT_EQ(latin1->authenticatedName(), "jürgen");

    const std::string ours = *startedClient(login)->step(kChallenge).value();
    EXPECT_NE(ours.find("response=5d9afe66d94645993f8fcf1734190e7a"), std::string::npos);
}

TEST(DigestMd5, AWrongPasswordAndAnUnknownUserGetNoIdentity) {
    // The last one has the password that the server uses in place of an unknown user's.
    for (const SaslLogin& login : {withPassword("bob", "hunter3"), withPassword("bob", ""),
                                   withPassword("eve", ""), withPassword("eve\nforged", "N")}) {
        const auto server = challengingServer();
        const auto reply = server->step(*startedClient(login)->step(kChallenge).value());
        ASSERT_TRUE(failsWith(reply, Errc::WrongPassword));
        EXPECT_EQ(reply.error().message().find("hunter"), std::string::npos);
        EXPECT_EQ(reply.error().message().find('\n'), std::string::npos);
        // There is no second attempt in the same exchange.
        EXPECT_TRUE(failsWith(server->step(*startedClient()->step(kChallenge).value()), Errc::Malformed));
        EXPECT_FALSE(server->isComplete());
        EXPECT_EQ(server->authenticatedName(), "");
    }
}

TEST(DigestMd5, AResponseIsValidOnlyForItsChallengeAndService) {
    const SaslLogin login = withPassword("bob", "hunter2");
    const auto first = accept(login), second = accept(login);
    const std::string recorded = *startedClient()->step(*first->step("").value()).value();
    EXPECT_TRUE(succeeds(first->step(recorded)));
    EXPECT_TRUE(failsWith(first->step(recorded), Errc::Malformed));
    // As a first token, it only causes a new challenge.
    EXPECT_TRUE(second->step(recorded).value()->starts_with("realm="));
    EXPECT_TRUE(failsWith(second->step(recorded), Errc::Malformed, "\"nonce\""));

    Target quorum;
    quorum.protocol = "zookeeper-quorum";
    quorum.realm = "zk-quorum-sasl-md5";
    EXPECT_TRUE(succeeds(runExchange(*initiate(login, quorum), *accept(login, quorum))));
    EXPECT_TRUE(
        failsWith(runExchange(*initiate(login, {}), *accept(login, quorum)), Errc::Malformed, "digest-uri"));
}

TEST(DigestMd5, TheServerRefusesInvalidResponses) {
    const std::string valid = *startedClient()->step(kChallenge).value();
    for (const std::string& invalid :
         {std::string(), valid + ",username=\"root\"", valid + ",x=\"open", valid + " junk",
          withReplaced(valid, "nc=00000001", "nc=00000002"), withReplaced(valid, "qop=auth", "qop=auth-int"),
          withReplaced(valid, "realm=\"zk", "realm=\"xx"), withReplaced(valid, "cnonce=\"C\",", ""),
          withReplaced(valid, "utf-8", "utf-16"), withReplaced(valid, "response=", "x=")})
        EXPECT_TRUE(failsWith(challengingServer()->step(invalid), Errc::Malformed)) << invalid;
    EXPECT_TRUE(failsWith(challengingServer()->step(valid + ",authzid=\"root\""), Errc::WrongPassword));
    EXPECT_TRUE(failsWith(challengingServer()->step(withReplaced(valid, "response=", "response=,x=")),
                          Errc::WrongPassword));

    const std::string largest = valid + std::string(kDigestTokenLimit - valid.size(), ' ');
    EXPECT_TRUE(succeeds(challengingServer()->step(largest)));
    EXPECT_TRUE(failsWith(challengingServer()->step(largest + ' '), Errc::Malformed, "4096"));
    EXPECT_TRUE(succeeds(accept({})->step(std::string(kTokenLimit, 'x'))));
    EXPECT_TRUE(failsWith(accept({})->step(std::string(kTokenLimit + 1, 'x')), Errc::Malformed, "65536"));
}

TEST(DigestMd5, TheClientRefusesAServerThatDoesNotKnowThePassword) {
    for (const std::string proof : {"", "rspauth=", "rspauth=00000000000000000000000000000000", "\x01"}) {
        const auto client = startedClient();
        EXPECT_TRUE(succeeds(client->step(kChallenge)));
        EXPECT_TRUE(failsWith(client->step(proof), Errc::ServerNotProven));
        EXPECT_FALSE(client->isComplete());
    }
    for (const std::string& challenge :
         {std::string(), std::string("rspauth=0"), kChallenge + ",qop=\"auth-conf\"",
          kChallenge + ",nonce=\"2\"", withReplaced(kChallenge, "-sess", "")})
        EXPECT_TRUE(failsWith(startedClient()->step(challenge), Errc::Malformed)) << challenge;
    EXPECT_TRUE(succeeds(startedClient()->step(kChallenge + ",realm=\"b\",qop=\"auth-int, auth\"")));
    EXPECT_TRUE(failsWith(initiate({}, {})->step(""), Errc::WrongPassword, "username"));
}

TEST(DigestMd5, ASystemWithoutMd5IsReported) {
    OSSL_LIB_CTX* const restricted = OSSL_LIB_CTX_new();
    OSSL_PROVIDER* const nothing = OSSL_PROVIDER_load(restricted, "null");
    OSSL_LIB_CTX* const usual = OSSL_LIB_CTX_set0_default(restricted);
    const SaslLogin login = withPassword("bob", "hunter2");
    EXPECT_TRUE(failsWith(checkAcceptor(login), Errc::Unavailable, "FIPS"));
    EXPECT_TRUE(failsWith(accept(login)->step(""), Errc::Unavailable, "FIPS"));
    EXPECT_TRUE(failsWith(initiate(login, {})->step(""), Errc::Unavailable, "FIPS"));
    EXPECT_EQ(ERR_peek_error(), 0U);
    OSSL_LIB_CTX_set0_default(usual);
    OSSL_PROVIDER_unload(nothing);
    OSSL_LIB_CTX_free(restricted);
    EXPECT_TRUE(succeeds(checkAcceptor(login)));
}

} // namespace

} // namespace zk::sasl
