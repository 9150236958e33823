#include "ui/common/models/settings.h"

#include "tests/ui/support/patience.h"
#include "ui/connections/models/connections.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

namespace viv {
namespace {

class SettingsTest : public testing::Test {
  protected:
    QByteArray bytes() const {
        QFile all(file);
        EXPECT_TRUE(all.open(QIODevice::ReadOnly));
        return all.readAll();
    }
    void write(const QByteArray& text) const {
        QFile all(file);
        EXPECT_TRUE(all.open(QIODevice::WriteOnly) && all.write(text) == text.size());
    }

    QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("vivarium.ini"));
};

TEST_F(SettingsTest, AChoiceIsKeptToldAndPutBack) {
    QList<Choice> told;
    {
        Settings settings(file);
        QObject::connect(&settings, &Settings::changed, [&](Choice choice) { told += choice; });
        for (const ChoiceRule& rule : Settings::rules())
            EXPECT_TRUE(settings.isUsual(rule.choice)) << rule.key.toStdString();
        settings.set(Choice::Theme, QStringLiteral("dark"));
        settings.set(Choice::Theme, QStringLiteral("dark"));
        settings.set(Choice::LargeValue, 64);
        EXPECT_EQ(told, (QList<Choice>{Choice::Theme, Choice::LargeValue}));
        EXPECT_EQ(settings.problem(), QString());
    }
    Settings settings(file);
    EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("dark"));
    EXPECT_EQ(settings.place(Choice::Theme), 1);
    EXPECT_EQ(settings.value(Choice::LargeValue), 64);
    settings.reset(Choice::Theme);
    EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("light"));
}

TEST_F(SettingsTest, WhatAnotherWindowChoosesHoldsHereToo) {
    Settings settings(file);
    settings.set(Choice::LargeValue, 64);
    QList<Choice> told;
    bool elsewhere = false;
    QObject::connect(&settings, &Settings::changed, [&](Choice choice) { told += choice; });
    QObject::connect(&settings, &Settings::changedElsewhere, [&] { elsewhere = true; });
    write("[General]\nschema=5\n\n[choices]\nlargeValue=64\ntheme=dark\n");
    EXPECT_TRUE(QTest::qWaitFor([&] { return elsewhere && !told.isEmpty(); }, test::kPatienceMs));
    EXPECT_EQ(told, QList<Choice>{Choice::Theme});
    EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("dark"));
}

TEST_F(SettingsTest, AnotherWindowsChangeIsReportedAlthoughThisWindowWritesFirst) {
    Settings settings(file);
    QList<Choice> changes;
    QObject::connect(&settings, &Settings::changed, [&](Choice choice) { changes += choice; });

    write("[General]\nschema=6\n\n[choices]\ntheme=contrast\n");
    settings.set(Choice::LargeValue, 64);
    EXPECT_TRUE(QTest::qWaitFor([&] { return changes.contains(Choice::Theme); }, test::kPatienceMs));
}

TEST_F(SettingsTest, TheFileIsItsUsersAlone) {
    const QString within = folder.filePath(QStringLiteral("new/vivarium.ini"));
    Settings settings(within);
    settings.set(Choice::Theme, QStringLiteral("dark"));
    const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup | QFile::ReadOther |
                        QFile::WriteOther | QFile::ExeOther;
    EXPECT_FALSE(QFile::permissions(within) & others);
    EXPECT_FALSE(QFile::permissions(folder.filePath(QStringLiteral("new"))) & others);
}

TEST_F(SettingsTest, WhatCannotBeChosenIsNotTaken) {
    write("[choices]\ntheme=pink\nlargeValue=99999999\nsessionTimeout=soon\n");
    const Settings settings(file);
    EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("light"));
    EXPECT_EQ(settings.value(Choice::LargeValue), Settings::ruleOf(Choice::LargeValue).most);
    EXPECT_EQ(settings.value(Choice::SessionTimeout), 30);
}

// As the first two schemas wrote them.
TEST_F(SettingsTest, OlderSchemasAreBroughtUpToDate) {
    write("[General]\nconnectionsSchema=1\ntheme=contrast\n\n"
          "[connections]\n1\\name=old\n1\\hosts=zk:2181\n1\\user=jo\nsize=1\n");
    {
        Settings settings(file);
        EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("contrast"));
        const Connections connections(settings.file());
        ASSERT_EQ(connections.rowCount(), 1);
        EXPECT_EQ(connections.at(0).users, QStringList{QStringLiteral("jo")});
        EXPECT_TRUE(connections.at(0).tls.verifyHost)
            << "what an older version did not know is on the safe side";
    }
    EXPECT_TRUE(bytes().contains("schema=6"));
    EXPECT_FALSE(bytes().contains("connectionsSchema"));
    {
        QSettings second(file, QSettings::IniFormat);
        second.clear();
        second.setValue(QStringLiteral("connectionsSchema"), 2);
        second.setValue(QStringLiteral("tree"),
                        QVariantMap{{QStringLiteral("live"), 2}, {QStringLiteral("order"), 1}});
    }
    Settings settings(file);
    EXPECT_EQ(settings.value(Choice::Live), QStringLiteral("pinned"));
    EXPECT_EQ(settings.file().value(QStringLiteral("tree")).toMap(),
              (QVariantMap{{QStringLiteral("order"), 1}}));
}

TEST_F(SettingsTest, ANewerSchemaIsReadAndNeverWrittenOver) {
    write("[General]\nschema=7\nunheard=of\n\n[choices]\ntheme=dark\n\n"
          "[connections]\n1\\name=kept\n1\\hosts=zk:2181\nsize=1\n");
    const QByteArray before = bytes();
    {
        Settings settings(file);
        EXPECT_TRUE(settings.problem().contains(QStringLiteral("newer version")))
            << settings.problem().toStdString();
        EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("dark"));
        settings.set(Choice::Theme, QStringLiteral("light"));
        EXPECT_EQ(settings.value(Choice::Theme), QStringLiteral("light"))
            << "until the end it is as it was chosen";
        Connections connections(settings.file());
        ASSERT_EQ(connections.rowCount(), 1);
        connections.remove(QStringLiteral("kept"));
    }
    EXPECT_EQ(bytes(), before);
}

} // namespace
} // namespace viv
