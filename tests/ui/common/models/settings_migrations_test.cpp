// Settings files of earlier versions. tests/vectors/README.md describes how they were written.
#include "ui/common/models/settings.h"
#include "ui/common/models/settings_file.h"
#include "ui/connections/models/connections.h"
#include "ui/tree/models/bookmarks.h"
#include "ui/value/models/view_choices.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace viv {
namespace {

class EarlierSettings : public testing::Test {
  protected:
    void open(const char* commit) {
        ASSERT_TRUE(QFile::copy(
            QStringLiteral(VIV_TESTS_DIR "/vectors/settings/%1.ini").arg(QLatin1String(commit)), path));
        EXPECT_FALSE(readSettingsFile(path).isConverted) << "QSettings reads it as it is";

        settings = std::make_unique<Settings>(path);
        saved = std::make_unique<Connections>(settings->file());
        EXPECT_EQ(settings->problem().toStdString(), "");
        EXPECT_EQ(settings->file().value(QStringLiteral("schema")).toInt(), Settings::kSchema);
    }
    std::string ids() const {
        QStringList all;
        for (int row = 0; row < saved->rowCount(); ++row)
            all += saved->at(row).id;
        return all.join(u' ').toStdString();
    }
    // Returns the ID of the saved connection that protects a port forward to an ensemble.
    std::string protectorOf(const QStringList& fingerprints) const {
        Connection forward;
        forward.hosts = QStringLiteral("localhost:9");
        forward.learned = {{forward.hosts}, fingerprints};
        const Connection* const found = saved->sharingServers(forward);
        return found != nullptr ? found->id.toStdString() : "";
    }

    QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("vivarium.ini"));
    std::unique_ptr<Settings> settings;
    std::unique_ptr<Connections> saved;
};

TEST_F(EarlierSettings, Schema3KeepsConnectionsViewsAndBookmarks) {
    ASSERT_NO_FATAL_FAILURE(open("86397de"));
    ASSERT_EQ(ids(), "bank shop");
    EXPECT_EQ(saved->at(0).route().key(), "zk:2181 through jo@jump port 2201");
    EXPECT_EQ(saved->at(1).hosts, u"zk2:2181,zk1:2181/app");
    EXPECT_EQ(saved->at(1).users, QStringList(QStringLiteral("jo")));
    EXPECT_TRUE(saved->at(1).readOnly && saved->at(1).keepSecrets);
    EXPECT_EQ(settings->value(Choice::Theme), QStringLiteral("dark"));

    const ReadingChoice view = ViewChoices(settings->file()).choiceFor("/z").value();
    EXPECT_EQ(view.codecs, (decltype(view.codecs){zk::codecs::findCodec("zlib"), nullptr, nullptr}));
    EXPECT_EQ(view.encoding, "GBK");
    EXPECT_TRUE(Bookmarks(settings->file()).has(QStringLiteral("lab"), "/app"));
    EXPECT_TRUE(Bookmarks(settings->file()).has(QStringLiteral("shop"), "/orders"));
}

TEST_F(EarlierSettings, Schema4KeepsTheFingerprintsOfATunnel) {
    ASSERT_NO_FATAL_FAILURE(open("7857c40a"));
    ASSERT_EQ(ids(), "bank shop");
    EXPECT_EQ(saved->at(1).sasl.user, u"ann");
    EXPECT_EQ(protectorOf({QStringLiteral("of bank")}), "bank");
    EXPECT_EQ(protectorOf({QStringLiteral("of shop")}), "shop");
    EXPECT_EQ(protectorOf({QStringLiteral("other")}), "");
}

TEST_F(EarlierSettings, Schema5KeepsFingerprintsAndEveryOtherKey) {
    const QSettings before(QStringLiteral(VIV_TESTS_DIR "/vectors/settings/e6f74d6f.ini"),
                           QSettings::IniFormat);
    ASSERT_NO_FATAL_FAILURE(open("e6f74d6f"));
    ASSERT_EQ(ids(), "bank shop");

    EXPECT_TRUE(saved->at(1).readOnly);
    EXPECT_EQ(saved->at(0).route().key(), "zk1:2181,zk2:2181 through jump port 2201");

    int fingerprints = 0;
    for (const QString& key : before.allKeys()) {
        if (key.startsWith(u"fingerprints/")) {
            ++fingerprints;
            EXPECT_EQ(protectorOf(before.value(key).toStringList()), "shop");
        } else if (key != u"schema" && !key.startsWith(u"connections/")) {
            EXPECT_EQ(settings->file().value(key).toString(), before.value(key).toString())
                << key.toStdString();
        }
    }
    EXPECT_EQ(fingerprints, 1);
}

TEST_F(EarlierSettings, APreviousTabGetsTheIdOfItsConnection) {
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("schema=4\n[connections]\n1\\name=shop\n1\\hosts=zk:2181\n[previousTabs]\nv1\\size=2\n"
               "v1\\1\\name=shop\nv1\\1\\servers=zk:2181\nv1\\2\\name=shop\nv1\\2\\servers=other:2181\n");
    file.close();

    const Settings upgraded(path);
    EXPECT_EQ(upgraded.file().value(QStringLiteral("previousTabs/v1/1/id")).toString(), u"shop");
    EXPECT_FALSE(upgraded.file().contains(QStringLiteral("previousTabs/v1/2/id")));
}

TEST_F(EarlierSettings, TheTreeKeepsOnlyAnOrderThatTheUserSelected) {
    const QString order = QStringLiteral("order"), tree = QStringLiteral("tree");
    const auto upgraded = [&](const QVariantMap& look) {
        QSettings(path, QSettings::IniFormat).setValue(QStringLiteral("schema"), 5);
        QSettings(path, QSettings::IniFormat).setValue(tree, look);
        return Settings(path).file().value(tree).toMap();
    };

    EXPECT_EQ(upgraded({{order, 0}}), QVariantMap());
    EXPECT_EQ(upgraded({{order, 1}}), (QVariantMap{{order, 1}}));
    EXPECT_EQ(upgraded({{order, 0}, {QStringLiteral("orderVersion"), 2}}), (QVariantMap{{order, 0}}));
}

} // namespace
} // namespace viv
