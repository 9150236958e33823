// Settings files that were edited by hand or damaged.
#include "ui/common/models/settings_file.h"

#include "tests/ui/support/patience.h"
#include "ui/common/models/settings.h"
#include "ui/common/models/shared_file.h"
#include "ui/connections/models/connections.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QSaveFile>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

namespace viv {
namespace {

class EditedSettings : public testing::Test {
  protected:
    static QByteArray contentsOf(const QString& path) {
        QFile all(path);
        EXPECT_TRUE(all.open(QIODevice::ReadOnly)) << path.toStdString();
        return all.readAll();
    }
    void write(const QByteArray& text) const {
        QSaveFile all(file);
        EXPECT_TRUE(all.open(QIODevice::WriteOnly) && all.write(text) == text.size() && all.commit());
    }
    // Writes the text to a new file and opens it.
    void open(const QByteArray& text) {
        close();
        file = folder.filePath(QStringLiteral("%1.ini").arg(++opened));
        write(text);
        settings = std::make_unique<Settings>(file);
        saved = std::make_unique<Connections>(settings->file());
    }
    void close() {
        saved.reset();
        settings.reset();
    }
    // Changes a preference and a connection, and closes the settings.
    void changeAndClose() {
        settings->set(Choice::LargeValue, 64);
        saved->put(typed("added:2181", "added"));
        close();
    }
    static Connection typed(const char* hosts, const char* name = "") {
        Connection one;
        one.hosts = QString::fromUtf8(hosts);
        one.name = QString::fromUtf8(name);
        return one;
    }
    bool isLocked(const char* hosts) const {
        const Connection one = saved->recognised(typed(hosts));
        return one.kind == Connection::Kind::Production && one.readOnly;
    }
    testing::AssertionResult reports(const std::string& part) const {
        const std::string problem = settings->problem().toStdString();
        return testing::AssertionResult(problem.find(part) != std::string::npos) << problem;
    }

    const QByteArray head = "[General]\nschema=4\n[connections]\n";
    const QByteArray shop = head + "1\\name=shop\n1\\hosts=zk1:2181\n1\\kind=production\nsize=1\n";
    QTemporaryDir folder;
    QString file;
    int opened = 0;
    std::unique_ptr<Settings> settings;
    std::unique_ptr<Connections> saved;
};

TEST_F(EditedSettings, TheConversionChangesNothingThatQSettingsWrote) {
    QByteArray bytes;
    for (int each = 0; each < 256; ++each)
        bytes.append(char(each)).append('a');
    QSettings::SettingsMap values;
    QStringList texts;
    for (const char* text : {"", " a ", "a,b;c=d", "\"q\" 'r'", "C:\\new\\x1", "@home", "@Invalid()",
                             "节点😀\u3000", "1\n2\r\t", "\001a # b", "%1"})
        texts += QString::fromUtf8(text);
    values[QStringLiteral("list")] = texts;
    texts += QString::fromLatin1("a\0b", 3);
    for (const QString& text : texts)
        values[QStringLiteral("texts/%1/value").arg(values.size())] = text;
    values[QStringLiteral("bytes")] = bytes;
    values[QStringLiteral("none")] = QVariant();
    values[QStringLiteral("map")] = QVariantMap{{QStringLiteral("order"), 1}};
    values[QStringLiteral("a b/100% 节=")] = QStringLiteral("key");

    values[QStringLiteral("lastUse/v1/tls")] = QStringLiteral("1");

    QSettings original(folder.filePath(QStringLiteral("original.ini")), QSettings::IniFormat);
    for (const auto& [key, value] : values.asKeyValueRange())
        original.setValue(key, value);
    original.sync();
    EXPECT_FALSE(readSettingsFile(original.fileName()).isConverted);

    open("# This comment makes the conversion necessary.\n" + contentsOf(original.fileName()));
    EXPECT_EQ(settings->problem().toStdString(), "");
    EXPECT_FALSE(contentsOf(file).contains("# This"));
    EXPECT_EQ(settings->file().allKeys().size(), values.size() + 1) << "only the schema is added";
    for (const auto& [key, value] : values.asKeyValueRange())
        EXPECT_TRUE(settings->file().value(key) == value) << key.toStdString();
}

TEST_F(EditedSettings, TheExampleOfTheManualIsConvertedOnce) {
    const QByteArray manual = contentsOf(QStringLiteral(VIV_TESTS_DIR "/../resources/help/files.md"));
    const QByteArray example = manual.mid(manual.indexOf("```ini\n") + 7);
    open(example.left(example.indexOf("```")));
    EXPECT_EQ(settings->problem().toStdString(), "");
    EXPECT_EQ(settings->value(Choice::Theme), QStringLiteral("dark"));
    ASSERT_EQ(saved->rowCount(), 1);
    EXPECT_EQ(saved->at(0).hosts, u"zk1:2181,zk2:2181");
    EXPECT_TRUE(isLocked("zk2:2181"));

    EXPECT_TRUE(contentsOf(file).contains("hosts=\"zk1:2181,zk2:2181\""));
    EXPECT_FALSE(readSettingsFile(file).isConverted);
}

TEST_F(EditedSettings, AnEditWhileTheFileIsOpenIsConvertedBeforeTheNextWrite) {
    open(shop);
    write(shop + "2\\hosts=a:2181,b:2181\n2\\tlsTrust=C:\\new\\trust.pem\n2\\keepSecrets=no\n");
    saved->put(typed("added:2181", "added"));

    ASSERT_EQ(saved->rowCount(), 3);
    EXPECT_EQ(saved->at(1).tls.trust, u"C:\\new\\trust.pem");
    EXPECT_FALSE(saved->at(1).keepSecrets);
    EXPECT_TRUE(isLocked("b:2181"));
}

TEST_F(EditedSettings, ReadOnlyAccessLeavesTheFileAlone) {
    file = folder.filePath(QStringLiteral("read-only.ini"));
    EXPECT_TRUE(Settings(file, Settings::Access::ReadOnly).isUsual(Choice::Zoom));
    EXPECT_FALSE(QFile::exists(file));

    write("[Choices]\nZoom=120\n");
    EXPECT_EQ(Settings(file, Settings::Access::ReadOnly).value(Choice::Zoom), 120);
    EXPECT_EQ(contentsOf(file), "[Choices]\nZoom=120\n");
}

// Each variant lacks one character, or has one more.
TEST_F(EditedSettings, NoTypoSilentlyMakesAProductionConnectionWritable) {
    const QByteArray text = "[General]\nschema=6\n[connections]\n1\\name=shop\n1\\hosts=zk1:2181,zk2:2181\n"
                            "1\\kind=production\n1\\readOnly=true\n2\\hosts=dev:2181\n2\\kind=development\n";
    const auto check = [this](const QByteArray& variant) {
        open(variant);
        bool hasProduction = false;
        for (int row = 0; row < saved->rowCount(); ++row) {
            const Connection& one = saved->at(row);
            if (!one.hosts.contains(u"k1") && !one.hosts.contains(u"k2")) continue;
            hasProduction = true;
            EXPECT_TRUE(one.readOnly) << variant.toStdString();
        }

        const bool isReported = settings->file().contains(kSettingsProblemKey);
        EXPECT_TRUE(isReported ? isLocked("zk1:2181") : hasProduction) << variant.toStdString();
    };

    for (qsizetype at = 0; at < text.size(); ++at) {
        check(QByteArray(text).remove(at, 1));
        for (const char added : {'"', ';'})
            check(QByteArray(text).insert(at, added));
    }
}

TEST_F(EditedSettings, CommasCaseCommentsAndWindowsPathsAreAccepted) {
    open("# Mine\n[general]\nSchema = 3\n[Choices]\nTheme=Dark ; at night\nmotion=Off # it "
         "distracts\n[Connections]\nsize=1\n"
         "1/name=other\n1/hosts=dev:2181\n1/kind=development\n"
         "  7\\Name=shop, EU\n7\\HOSTS=zk1:2181,zk2:2181\n7\\kind=Production\n7\\notes=Ask Ann; then, Jo\n"
         "7\\users=jo, ann\n7\\tlsTrust=C:\\new\\trust.pem\n7\\tunnel_host=jump\n7\\keep-history=no\n");
    EXPECT_EQ(settings->problem().toStdString(), "");
    EXPECT_EQ(settings->value(Choice::Theme), QStringLiteral("dark"));
    EXPECT_EQ(settings->value(Choice::Motion), false);

    Connection expected = typed("zk1:2181,zk2:2181", "shop, EU");
    expected.id = expected.name; // An entry without an ID keeps its name as its key.
    expected.kind = Connection::Kind::Production;
    expected.readOnly = true;
    expected.keepHistory = false;
    expected.notes = QStringLiteral("Ask Ann; then, Jo");
    expected.users = QStringList{QStringLiteral("jo"), QStringLiteral("ann")};
    expected.tls = {true, QStringLiteral("C:\\new\\trust.pem"), {}, {}, true};
    expected.tunnel = {true, QStringLiteral("jump"), {}, {}, 0};

    ASSERT_EQ(saved->rowCount(), 2);
    EXPECT_EQ(saved->at(1), expected);
    EXPECT_TRUE(isLocked("zk2:2181"));
    EXPECT_FALSE(isLocked("dev:2181"));

    changeAndClose();
    open(contentsOf(file));
    ASSERT_EQ(saved->rowCount(), 3);
    EXPECT_EQ(saved->at(1), expected);
}

TEST_F(EditedSettings, OtherEncodingsAreConvertedAfterABackup) {
    const QString text = QString::fromUtf8(shop + "1\\notes=生产\n").replace(u'\n', QStringLiteral("\r\n"));
    for (const auto encoding : {QStringEncoder::Utf8, QStringEncoder::Utf16LE, QStringEncoder::Utf16BE}) {
        const QByteArray original = QStringEncoder(encoding, QStringEncoder::Flag::WriteBom)(text);
        open(original);
        EXPECT_EQ(settings->problem().toStdString(), "");
        EXPECT_TRUE(isLocked("zk1:2181"));
        changeAndClose();
        EXPECT_EQ(contentsOf(file + QStringLiteral(".bak")), original);
        EXPECT_FALSE(QFile::permissions(file + QStringLiteral(".bak")) & QFile::ReadOther);
        EXPECT_FALSE(QFile::exists(file + QStringLiteral(".bak2")));
        EXPECT_TRUE(contentsOf(file).contains("notes=生产\n"));
        EXPECT_TRUE(contentsOf(file).contains("name=added\n"));
    }
}

TEST_F(EditedSettings, AFileThatMayHideAConnectionLocksAllAndIsNotOverwritten) {
    const std::pair<QByteArray, const char*> cases[] = {
        {head + "1\\name=shop\n1\\hosts zk1:2181\n", "line 5: expected key=value"},
        {head + "1\\name=shop\n1\\hosts＝zk1:2181\n", "line 5: ＝ is a full-width character"},
        {head + "1\\name=shop\n1\\hosts=\"zk1:2181\n", "line 5: a quotation mark is not closed"},
        {head + "1\\name=shop\n1\\hosts=a:2181;zk1:2181\n", "separate servers with commas"},
        {head + "1\\name=shop\n", "line 4: this connection has no \"hosts\" key"},
        {head + "1\\name=shop\n1\\servers=zk1:2181\n", "line 5: unknown key \"servers\""},
        {head + "hosts=zk1:2181\n", "line 4: connection keys must be in"},
        {"[conections]\n1\\hosts=zk1:2181\n", "line 2: connection keys must be in"},
        {"[connections\n", "line 1: expected a section name"},
        {shop + "1\\hosts=zk2:2181\n", "line 8: hosts is set twice"},
        {"schema=three\n", "line 1: schema is \"three\""},
        {"schema=7\n", "newer version"},
        {QByteArray(100, '\0'), "is not a text file"},
    };

    for (const auto& [text, message] : cases) {
        open(text);
        EXPECT_TRUE(reports(message));
        EXPECT_TRUE(reports(file.toStdString()));
        EXPECT_TRUE(reports("connections open read-only"));
        EXPECT_TRUE(isLocked("zk1:2181") && isLocked("other:2181")) << message;
        EXPECT_TRUE(saved->recognised(typed("other:2181")).name.isEmpty());

        changeAndClose();
        EXPECT_EQ(contentsOf(file), text) << message;
    }
}

TEST_F(EditedSettings, AGbkFileKeepsItsNamesAndItsProductionConnections) {
    const QByteArray text = shop + "1\\group=\xC9\xFA\xB2\xFA\n";
    open(text);
    EXPECT_TRUE(reports("line 8: the text is not valid UTF-8"));
    EXPECT_NE(saved->find(QStringLiteral("shop")), nullptr);
    EXPECT_TRUE(isLocked("zk1:2181"));
    changeAndClose();
    EXPECT_EQ(contentsOf(file), text);
}

TEST_F(EditedSettings, AConnectionWithAnInvalidLineCannotBeOpenedAndTheOthersAreLocked) {
    for (const char* line :
         {"1\\tls=required", "1\\useSSL=true", "1\\tls: true", "1\\ssl=false", "1\\tunnel=ja",
          "1\\sshHost=jump", "1\\readOnly=ture", "1\\locked=true", "1\\tlsVerifyHost="}) {
        const QByteArray text =
            head + "1\\hosts=zk1:2181\n1\\kind=test\n" + line + "\n2\\hosts=zk2:2181\n2\\kind=test\n";
        open(text);
        EXPECT_TRUE(reports("line 6: "));
        ASSERT_EQ(saved->rowCount(), 1) << line;
        EXPECT_EQ(saved->at(0).hosts, u"zk2:2181");
        EXPECT_TRUE(saved->at(0).readOnly && isLocked("zk1:2181")) << line;

        changeAndClose();
        EXPECT_EQ(contentsOf(file), text) << line;
    }
}

TEST_F(EditedSettings, AnInvalidPreferenceIsReportedAndKept) {
    open("schema=6\n[choices]\ntheme=pink\nreview=maybe\n");
    EXPECT_EQ(settings->value(Choice::Review), false);
    EXPECT_TRUE(reports("line 3: theme is \"pink\", but must be one of: light, dark, contrast."));
    EXPECT_FALSE(isLocked("zk1:2181"));
    changeAndClose();
    EXPECT_TRUE(contentsOf(file).contains("theme=pink\n"));
    EXPECT_TRUE(contentsOf(file).contains("name=added\n"));
}

TEST_F(EditedSettings, AFileThatIsDamagedWhileItIsOpenIsNotOverwritten) {
    open(shop);
    settings->set(Choice::TypedName, QStringLiteral("always"));
    int reported = 0;
    QObject::connect(settings.get(), &Settings::changedElsewhere, saved.get(), &Connections::readAgain);
    QObject::connect(settings.get(), &Settings::notKept, [&reported] { ++reported; });
    const QByteArray damaged = head + "1\\name shop\n";
    write(damaged);
    EXPECT_FALSE(
        setShared(settings->file(), QStringLiteral("lab"), 1)); // The watcher has not reported it yet.
    EXPECT_EQ(contentsOf(file), damaged);
    ASSERT_TRUE(QTest::qWaitFor([&] { return reported > 0; }, test::kPatienceMs));
    EXPECT_TRUE(settings->notKeptSentence().contains(QStringLiteral("line 4")));
    EXPECT_EQ(settings->value(Choice::TypedName), QStringLiteral("always"));
    EXPECT_NE(saved->find(QStringLiteral("shop")), nullptr);
    EXPECT_TRUE(isLocked("other:2181"));

    saved->remove(QStringLiteral("shop"));
    write(shop);
    EXPECT_TRUE(reports("Restart Vivarium"));
    changeAndClose();
    EXPECT_EQ(contentsOf(file), shop) << "changes to the damaged file must not reach the corrected one";
}

} // namespace
} // namespace viv
