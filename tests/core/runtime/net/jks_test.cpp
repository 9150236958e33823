// Tests reading the stores that keytool wrote. stores/generate.py creates them.
#include "tests/core/runtime/host/fixture.h"
#include "tests/core/runtime/net/certificates.h"

#include "base/bytes.h"
#include "base/text_file.h"
#include "net/jks.h"
#include "net/tls_impl.h"
#include "net/tls_store.h"

#include <algorithm>
#include <fstream>

namespace zk::net {
namespace {

class Jks : public testing::Test {
  protected:
    using Side = TlsContext::Side;
    using Subjects = std::vector<std::string>;

    static KeyStore stored(const std::string& name, const std::string& password = "changeit") {
        return {std::string(VIV_TESTS_DIR) + "/core/runtime/net/stores/" + name, password, "", ""};
    }
    static KeyStore several() { return stored("several.jks", "pässwörd-密码-🔑"); }
    static std::string bytesOf(const KeyStore& store) { return *readBytes(store.location, kJksLimit); }
    KeyStore written(const std::string& name, const std::string& bytes) const {
        std::ofstream(directory / name, std::ios::binary) << bytes;
        return {directory / name, "changeit", "", ""};
    }
    // Returns the subjects of the certificates, or the error. It checks that a key matches the first one.
    static Subjects subjects(const KeyStore& from, const std::string& purpose, Side side = Side::Server) {
        const auto store = readStore(from, purpose, side);
        if (!store) return {store.error().message()};
        if (purpose.ends_with("keyStore")) {
            EXPECT_TRUE(store->key &&
                        X509_check_private_key(store->certificates[0].get(), store->key.get()) == 1);
        }
        Subjects all;
        for (const auto& certificate : store->certificates)
            all.push_back(subjectName(certificate.get()));
        return all;
    }
    static Subjects trusted(const KeyStore& from) {
        Subjects all = subjects(from, "ssl.trustStore");
        std::ranges::sort(all);
        return all;
    }
    static void expectError(const KeyStore& from, const std::string& purpose, const std::string& part) {
        const auto store = readStore(from, purpose);
        ASSERT_FALSE(store.has_value()) << part;
        const std::string message = store.error().message();
        EXPECT_NE(message.find(part), std::string::npos) << message;
        EXPECT_NE(message.find(from.location), std::string::npos) << message;
        EXPECT_TRUE(from.password.empty() || message.find(from.password) == std::string::npos) << message;
    }
    static std::string number(std::size_t value) {
        std::string bytes(4, '\0');
        storeBigEndian(bytes.data(), static_cast<std::uint32_t>(value));
        return bytes;
    }
    // Returns a file of version 1 that has the same trusted certificate `count` times, and no valid checksum.
    static std::string versionOne(std::string_view certificate, std::size_t count) {
        std::string bytes = std::string(kJksMagic) + number(1) + number(count);
        for (std::size_t index = 0; index < count; ++index)
            bytes +=
                number(2) + std::string(2 + 8, '\0') + number(certificate.size()) + std::string(certificate);
        return bytes + std::string(20, '\0');
    }

    host::Directory directory;
};

TEST_F(Jks, EachSideGetsTheValidKeyThatWasIssuedForIt) {
    EXPECT_EQ(subjects(several(), "ssl.keyStore", Side::Server), (Subjects{"CN=server", "CN=authority"}));
    EXPECT_EQ(subjects(several(), "ssl.quorum.keyStore", Side::Client),
              (Subjects{"CN=client", "CN=authority"}));
}

TEST_F(Jks, AContextUsesTheKeyForItsSide) {
    TlsOptions options;
    options.keyStore = several();
    options.trustStore = stored("trust.jks");
    for (const auto& [side, subject] :
         {std::pair(Side::Server, "CN=server"), std::pair(Side::Client, "CN=client")}) {
        const auto made = TlsContext::make(options, side);
        ASSERT_TRUE(made.has_value()) << made.error().message();
        EXPECT_EQ(subjectName(SSL_CTX_get0_certificate((*made)->impl().context.get())), subject);
    }
}

TEST_F(Jks, TheAuthorityInTheChainOfAKeyIsNotTrusted) {
    EXPECT_EQ(trusted(several()), (Subjects{"CN=client", "CN=expired", "CN=self-signed", "CN=server"}));
    EXPECT_EQ(subjects(several(), "").size(), 7U);
}

TEST_F(Jks, APkcs12FileIsReadLikeAJksFile) {
    const KeyStore store = stored("several.p12");
    EXPECT_EQ(subjects(store, "ssl.keyStore", Side::Server), (Subjects{"CN=server", "CN=authority"}));
    EXPECT_EQ(subjects(store, "ssl.keyStore", Side::Client), (Subjects{"CN=client", "CN=authority"}));
    EXPECT_EQ(trusted(store),
              (Subjects{"CN=client", "CN=expired", "CN=modern", "CN=self-signed", "CN=server"}));
}

TEST_F(Jks, APkcs12FileWithOnlyUnmarkedCertificatesIsTrustedWithAWarning) {
    const KeyStore store = written("unmarked.p12", pkcs12({"", Authority().certificate()}, "changeit"));
    EXPECT_EQ(trusted(store), Subjects{"CN=Test authority"});
    TlsOptions options;
    options.trustStore = store;
    const auto source = TlsSource::open(options, Side::Client).value();
    Sentence first, second, news;
    source->context(first, news);
    source->context(second, news);
    EXPECT_TRUE(first.english().starts_with("Java would ignore the certificates in the trust store " +
                                            store.location));
    EXPECT_FALSE(second);
    EXPECT_FALSE(readStore(stored("several.p12"), "ssl.trustStore").value().warning);
    EXPECT_EQ(subjects(store, ""), Subjects{"CN=Test authority"});
}

TEST_F(Jks, ATrustStoreNeedsNoPasswordButRefusesAWrongOne) {
    const Subjects both{"CN=authority", "CN=self-signed"};
    EXPECT_EQ(trusted(stored("trust.jks")), both);
    EXPECT_EQ(trusted(stored("trust.jks", "")), both);
    expectError(stored("trust.jks", "hunter2"), "ssl.trustStore", "wrong; check ssl.trustStore.password");
    for (const std::string password : {"", "changeit"})
        EXPECT_EQ(trusted(stored("no-password.p12", password)), Subjects{"CN=self-signed"});
}

TEST_F(Jks, PasswordErrorsNameTheCause) {
    expectError(stored("several.jks", "hunter2"), "ssl.keyStore", "the password is wrong");
    expectError(stored("several.jks", ""), "ssl.keyStore", "requires a password; set ssl.keyStore.password");
    expectError(stored("key-password.jks"), "ssl.keyStore", "the key \"locked\" has a different password");
    EXPECT_EQ(trusted(stored("key-password.jks")), Subjects{"CN=locked"});
}

TEST_F(Jks, ThePasswordMayBeInAFile) {
    KeyStore store = several();
    store.passwordPath = written("password", store.password + "\r\n").location;
    store.password.clear();
    EXPECT_EQ(subjects(store, "ssl.keyStore").front(), "CN=server");
    written("password", several().password + "\n\n");
    expectError(store, "ssl.keyStore", "ends with a space or an empty line");
    written("password", "\xEF\xBB\xBF" + several().password);
    expectError(store, "ssl.keyStore", "byte order mark");
    written("password", "\xFF\xFE" + several().password);
    EXPECT_NE(readStore(store, "ssl.keyStore").error().message().find("save it as UTF-8"), std::string::npos);
}

TEST_F(Jks, TheContentOverridesTheTypeAndTheExtension) {
    KeyStore modern = stored("pkcs12.jks"), old = written("old.p12", bytesOf(stored("trust.jks")) + "\n");
    for (const std::string type : {"", "JKS", "PKCS12"}) {
        modern.type = old.type = type;
        EXPECT_EQ(subjects(modern, "ssl.keyStore"), Subjects{"CN=modern"}) << type;
        EXPECT_EQ(trusted(old).size(), 2U) << type;
    }
}

TEST_F(Jks, OtherFormatsAreNamed) {
    expectError(written("a.jks", bytesOf(stored("trust.jceks"))), "ssl.trustStore",
                "JCEKS files are not supported");
    expectError(written("b.jks", bytesOf(stored("trust.bcfks"))), "ssl.trustStore",
                "BCFKS files are not supported");
    expectError(written("c.jks", "/u3+7QAAAAIAAAAB\n"), "ssl.trustStore", "encoded in Base64");
    expectError(written("d.jks", "\xEF\xBF\xBD\xEF\xBF\xBD"), "ssl.trustStore", "treated it as text");
    expectError(written("e.jks", ""), "ssl.trustStore", "not in PEM, PKCS12 or JKS format");
    expectError(written("f.jks", std::string(kJksMagic) + number(3) + number(0)), "ssl.trustStore",
                "version 3");
}

TEST_F(Jks, VersionOneIsRead) {
    const std::string bytes = bytesOf(stored("key-password.jks"));
    KeyStore store = written("one.jks", versionOne(parseJks(bytes)->entries.at(0).certificates.at(0), 1));
    store.password.clear();
    EXPECT_EQ(trusted(store), Subjects{"CN=locked"});
}

TEST_F(Jks, EveryTruncationAndEveryChangedByteIsDetected) {
    const std::string bytes = bytesOf(stored("key-password.jks"));
    for (std::size_t at = 0; at < bytes.size(); ++at) {
        EXPECT_FALSE(parseJks(std::string_view(bytes).substr(0, at)).has_value()) << at;
        std::string changed = bytes;
        changed[at] = static_cast<char>(changed[at] ^ 1);
        const auto file = parseJks(changed);
        EXPECT_FALSE(file && jksChecksumMatches(*file, "changeit")) << at;
    }
    std::string key(*parseJks(bytes)->entries.at(0).encryptedKey);
    EXPECT_TRUE(decryptJksKey(key, "another").has_value());
    key[key.size() / 2] = static_cast<char>(key[key.size() / 2] ^ 1);
    EXPECT_FALSE(decryptJksKey(key, "another").has_value());
}

TEST_F(Jks, SizesAreLimited) {
    EXPECT_TRUE(parseJks(versionOne("x", kJksItemLimit)).has_value());
    EXPECT_FALSE(parseJks(versionOne("x", kJksItemLimit + 1)).has_value());
    const auto withKeyOf = [](std::size_t size) {
        return std::string(kJksMagic) + number(2) + number(1) + number(1) + std::string(2 + 8, '\0') +
               number(size) + std::string(size + 4 + 20, '\0');
    };
    EXPECT_TRUE(parseJks(withKeyOf(kJksKeyLimit)).has_value());
    EXPECT_FALSE(parseJks(withKeyOf(kJksKeyLimit + 1)).has_value());
    std::string padded = versionOne("x", 1);
    padded.resize(kJksLimit);
    EXPECT_TRUE(parseJks(padded).has_value());
    EXPECT_FALSE(parseJks(padded + "x").has_value());
}

} // namespace
} // namespace zk::net
