// Codec rules in the settings file, and their effect on a value's document.
#include "ui/value/models/codec_rules.h"

#include "tests/ui/support/patience.h"
#include "ui/common/models/settings.h"
#include "ui/value/models/timestamp_text.h"
#include "ui/value/models/view_choices.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>
#include <QTest>

namespace viv::test {
namespace {

class StoredCodecRules : public testing::Test {
  protected:
    QString write(const char* name, const QByteArray& text) {
        QFile file(directory.filePath(QLatin1String(name)));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        return file.fileName();
    }
    static CodecRule ruleOf(const char* pattern, const char* format) {
        return {QLatin1String(pattern), {kDetectCodec, kDetectCodec, QLatin1String(format)}};
    }

    QTemporaryDir directory;
};

TEST_F(StoredCodecRules, OlderSettingsOpenAndRulesSurviveARestart) {
    const QString file = write(
        "v.ini", "[General]\nschema=3\n[views]\n1\\pattern=/z\n1\\packing=2\n1\\encoding=GBK\nsize=1\n");
    const std::vector<CodecRule> rules{ruleOf("/a,b/*", "int32"), ruleOf("/**", "none")};
    {
        Settings settings(file);
        ViewChoices choices(settings.file());
        const ReadingChoice stored{{zk::codecs::findCodec("zlib"), nullptr, nullptr}, "GBK"};
        EXPECT_EQ(choices.choiceFor("/z"), stored);
        choices.remember("/other", {.encoding = "Big5"});
        EXPECT_EQ(ViewChoices(settings.file()).choiceFor("/z"), stored) << "the migration keeps it";
        EXPECT_TRUE(choices.rules().all().empty());
        EXPECT_FALSE(choices.rules().save({CodecRules::kMaxRules + 1, rules[0]}));
        EXPECT_TRUE(choices.rules().save(rules));
    }

    Settings settings(file);
    EXPECT_TRUE(settings.problem().isEmpty());
    const CodecRules again(settings.file());
    EXPECT_TRUE(again.all() == rules);

    const auto rule = again.ruleFor("/a,b/1");
    EXPECT_EQ(documentOf("abcd", "/a,b/1", ReadingChoice().withCodec(zk::codecs::Layer::Format, nullptr),
                         rule.get())
                  .text(),
              "1633837924");
    const ValueDocument unfit = documentOf("abc", "/a,b/1", {}, rule.get());
    EXPECT_EQ(unfit.text(), "abc");
    EXPECT_TRUE(unfit.notice().startsWith(QStringLiteral("The codec rule for /a,b/* was not applied.")));
}

TEST_F(StoredCodecRules, RulesOfANewerVersionAreKept) {
    Settings settings(write("v.ini", "[codecRules]\nversion=2\n1\\pattern=/a\n"));
    CodecRules rules(settings.file());
    EXPECT_FALSE(rules.ruleFor("/a"));
    EXPECT_FALSE(rules.save({}));
    EXPECT_TRUE(settings.file().contains(QStringLiteral("codecRules/1/pattern")));
}

TEST_F(StoredCodecRules, AChangedProtoFileIsLoadedAgain) {
    if (!isSupported(*zk::codecs::findCodec("protobuf"))) GTEST_SKIP() << "This build has no protobuf.";
    Settings settings(write("v.ini", ""));
    CodecRules rules(settings.file());
    CodecRule rule = ruleOf("/a", "protobuf");
    rule.protoFiles += write("m.proto", "message M { optional int32 old = 1; }");
    rule.messageType = QStringLiteral("M");
    const auto shows = [&](const char* text) {
        return QTest::qWaitFor(
            [&] { return documentOf("\x08\x01", "/a", {}, rules.ruleFor("/a").get()).text() == text; },
            kPatienceMs);
    };
    ASSERT_TRUE(rules.save({rule}));
    ASSERT_TRUE(shows("old: 1\n"));
    write("m.proto", "message M { optional int32 renamed = 1; }");
    EXPECT_TRUE(shows("renamed: 1\n"));
}

TEST(TimestampText, GivesLocalTimeAndUtc) {
    EXPECT_TRUE(timestampText("1700000000123", 3)
                    .endsWith(QStringLiteral(" local time\n2023-11-14 22:13:20.123 UTC")));
    EXPECT_TRUE(timestampText("1234", 1).isEmpty());
}

} // namespace
} // namespace viv::test
