// The values that real applications have written, as the console shows them without any codec rule. See
// tests/vectors/applications/README.md.
#include "base/base64.h"
#include "ui/value/models/value_display.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <map>

namespace viv {
namespace {

class ApplicationValues : public testing::Test {
  protected:
    using Values = std::map<std::string, std::string>; // The key is the path.

    void SetUp() override {
        if (!isSupported(*zk::codecs::findCodec("protobuf"))) GTEST_SKIP() << "This build lacks protobuf.";
    }

    static QDir folder() { return {QStringLiteral(VIV_TESTS_DIR "/vectors/applications")}; }

    static Values valuesIn(const QString& name) {
        QFile file(folder().filePath(name));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << name.toStdString();

        Values values;
        for (const auto& each : QJsonDocument::fromJson(file.readAll())[u"znodes"].toArray()) {
            const auto field = [&](QStringView key) { return each.toObject()[key].toString().toStdString(); };
            values[field(u"path")] = field(u"data") + zk::fromBase64(field(u"dataBase64")).value();
        }
        return values;
    }

    // Opens the first znode of an export whose path contains `part` and that has a value.
    static ValueDocument opened(const char* name, std::string_view part) {
        for (const auto& [path, bytes] : valuesIn(QLatin1String(name)))
            if (path.find(part) != std::string::npos && !bytes.empty()) return documentOf(bytes, path, {});
        ADD_FAILURE() << name << " has no value at " << part;
        return {};
    }

    static void expectReadable(const std::string& path, const std::string& bytes) {
        const ValueDocument document = documentOf(bytes, path, {});
        const zk::codecs::Chain& codecs = document.reading().codecs;
        ASSERT_EQ(document.reading().face, Face::Text);
        EXPECT_EQ(document.reading().encoding, kUtf8);
        EXPECT_EQ(document.notice().toStdString(), "");
        EXPECT_NE(codecs.format, zk::codecs::findCodec("protobuf-raw")) << "unnamed: " << document.text();
        if (document.content().starts_with('{')) EXPECT_EQ(document.reading().syntax, Syntax::Json);
        const bool hasPassword = bytes.find("password=example") != std::string::npos;
        EXPECT_EQ(maskedText(document, document.text()) != document.text(), hasPassword) << document.text();

        // ofText() returns the stored bytes for an unedited text, so the encoders are called directly.
        if (codecs.format != nullptr && codecs.format->encode == nullptr) return;
        EXPECT_EQ(document.textLockedBecause().toStdString(), "");
        const std::string content = codecs.format != nullptr ? encodeText(document.text(), codecs).bytes
                                                             : document.storedText(document.text());
        EXPECT_EQ(content, document.content());
        if (codecs.compression == nullptr) EXPECT_EQ(encodeContent(content, bytes, codecs), bytes);
    }

    static std::string replaced(std::string text, const std::string& from, const std::string& to) {
        return text.replace(text.find(from), from.size(), to);
    }
};

TEST_F(ApplicationValues, AreAllReadableAndKeepTheirBytes) {
    const std::string placeholder = "\x12\x34"; // Apache's WriteLock stores these bytes, which mean nothing.
    const QStringList names = folder().entryList({QStringLiteral("*.json")});
    ASSERT_FALSE(names.isEmpty());

    for (const QString& name : names) {
        const Values values = valuesIn(name);
        EXPECT_FALSE(values.empty()) << name.toStdString();
        for (const auto& [path, bytes] : values) {
            SCOPED_TRACE(name.toStdString() + ": " + path);
            if (bytes != placeholder) expectReadable(path, bytes);
        }
    }
}

TEST_F(ApplicationValues, AnEditOfACompressedSolrStateChangesNothingElse) {
    const std::string path = "/solr/collections/orders/state.json";
    const ValueDocument state = opened("solr.json", path);
    EXPECT_EQ(state.words().toStdString(), "JSON · zlib");

    const zk::Buffer saved = state.ofText(replaced(state.text(), "\"shop\"", "\"store\"")).bytes;
    const ValueDocument reopened = documentOf(saved, path, {});
    EXPECT_EQ(reopened.content(), replaced(state.content(), "\"shop\"", "\"store\""));
    EXPECT_EQ(saved.value().substr(0, 2), state.raw().value().substr(0, 2)) << "Solr checks this header.";
}

TEST_F(ApplicationValues, AnEditOfAKafkaAssignmentChangesNothingElse) {
    const ValueDocument topic = opened("kafka.json", "/brokers/topics/orders");
    EXPECT_TRUE(topic.isLaidOut());
    EXPECT_EQ(topic.ofText(replaced(topic.text(), "1001", "7")).bytes,
              replaced(topic.raw().value(), "1001", "7"));
}

TEST_F(ApplicationValues, AnEditOfAnHbasePeerChangesNothingElse) {
    const ValueDocument state = opened("hbase.json", "/peer-state");
    EXPECT_EQ(state.text(), "state: DISABLED\n");
    std::string expected = state.raw().value();
    expected.back() = 0;
    EXPECT_EQ(state.ofText("state: ENABLED").bytes, expected);
}

TEST_F(ApplicationValues, SecretsThatAreAddedToThemAreMasked) {
    const auto expectMasked = [](const ValueDocument& original, const std::string& text) {
        const ValueDocument saved(original.ofText(text).bytes, original.reading());
        EXPECT_NE(saved.text().find("s3cret"), std::string::npos) << text;
        EXPECT_EQ(clipboardText(saved).indexOf(u"s3cret"), -1) << saved.text();
    };

    const ValueDocument ledger = opened("bookkeeper.json", "/L0");
    expectMasked(ledger, replaced(ledger.text(), R"(password: "")", R"(password: "s3cret")"));

    const ValueDocument peer = opened("hbase.json", "/peers/");
    expectMasked(peer, peer.text() + R"(configuration { name: "ssl.password" value: "s3cret" })");
    expectMasked(peer, peer.text() + R"(data { key: "token" value: "s3cret" })");

    const ValueDocument broker = opened("kafka.json", "/config/brokers/");
    expectMasked(broker, replaced(broker.text(), R"("log.)", R"("ssl.key.password":"s3cret","log.)"));
}

TEST_F(ApplicationValues, AnEditedCuratorQueueItemGetsItsNewLength) {
    const ValueDocument item = opened("curator.json", "/plain/queue-");
    EXPECT_EQ(item.text(), "first");
    EXPECT_EQ(item.ofText("1st").bytes, replaced(item.raw().value(), "\5first", std::string("\3") + "1st"));

    const std::string bytes = item.raw().value();
    for (std::size_t size = 0; size < bytes.size(); ++size)
        EXPECT_FALSE(decode(*item.reading().codecs.framing, bytes.substr(0, size))) << size;
}

} // namespace
} // namespace viv
