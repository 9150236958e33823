#include "ui/bridge/text.h"

#include "client/client.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QMap>
#include <QTranslator>

namespace viv {
namespace {

using zk::Core;

// A catalogue of core's texts.
class Catalogue : public QTranslator {
  public:
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* text, const char*, int) const override {
        return QLatin1String(context) == QLatin1String("Core") ? all.value(QString::fromUtf8(text))
                                                               : QString();
    }
    QMap<QString, QString> all;
};

class FromCore : public testing::Test {
  protected:
    FromCore() { QCoreApplication::installTranslator(&catalogue); }
    ~FromCore() override { QCoreApplication::removeTranslator(&catalogue); }
    Catalogue catalogue;
};

TEST_F(FromCore, ASentenceOfTheCoreIsTranslatedAndKeepsItsData) {
    catalogue.all = {
        {QStringLiteral("connected"), QStringLiteral("verbunden")},
        {QStringLiteral("session %1 on %2, timeout %3 ms"), QStringLiteral("%2: Sitzung %1, Frist %3 ms")},
        {QStringLiteral("%1: the other side reset the connection"), QStringLiteral("%1: getrennt")},
        {QStringLiteral("there is no znode %1 (NoNode)"), QStringLiteral("Kein Znode %1")}};
    EXPECT_EQ(fromCore(Core::tr("connected")), QStringLiteral("verbunden"));
    EXPECT_EQ(fromCore(Core::tr("session %1 on %2, timeout %3 ms", std::string("0x10a"),
                                std::string("zk1.example:2181"), 30000)),
              QStringLiteral("zk1.example:2181: Sitzung 0x10a, Frist 30000 ms"));
    EXPECT_EQ(fromCore(Core::tr("there is no znode %1 (NoNode)", std::string("/app/%2"))),
              QStringLiteral("Kein Znode /app/%2"));
}

TEST_F(FromCore, ASentenceWithinASentenceIsTranslatedToo) {
    catalogue.all = {{QStringLiteral("%1: %2"), QStringLiteral("%2 (%1)")},
                     {QStringLiteral("the other side reset the connection"), QStringLiteral("getrennt")}};
    EXPECT_EQ(fromCore(Core::tr("%1: %2", std::string("10.0.0.7:2181"),
                                Core::tr("the other side reset the connection"))),
              QStringLiteral("getrennt (10.0.0.7:2181)"));
}

TEST_F(FromCore, DataIsNotTranslatedWhateverItSays) {
    catalogue.all = {{QStringLiteral("connected"), QStringLiteral("verbunden")}};
    EXPECT_EQ(fromCore(Core::tr("the lab %1", std::string("connected"))),
              QStringLiteral("the lab connected"));
}

TEST_F(FromCore, WhatNoCatalogueHasStaysAsItWas) {
    EXPECT_EQ(fromCore({}), QString());
    EXPECT_EQ(fromCore(Core::tr("no answer in time")), QStringLiteral("no answer in time"));
    for (const char* each : {"100% of /a and \"/b/c\", at 10.0.0.7: %1 (x=3).", "Käse 3"})
        EXPECT_EQ(fromCore(zk::Sentence::data(each)), QString::fromUtf8(each));
}

// The client reports a server's error as "PATH: generic description".
TEST(FailureSentence, GivesAdviceIfTheDetailIsOnlyThePathAndTheGenericDescription) {
    const std::string path = "/app";
    const auto code = zk::jute::ErrorCode::NotEmpty;
    const zk::Error error{zk::client::toErrorCode(code), Core::tr("%1: %2", path, zk::jute::describe(code))};
    EXPECT_EQ(failureSentence(OperationType::Delete, path, error).toStdString(),
              "/app was not deleted: it has children. Delete them first.");
    // A detail that names another path adds information, so it is kept.
    EXPECT_EQ(failureSentence(OperationType::Delete, "/other", error).toStdString(),
              "/other was not deleted: /app: the znode has children");
}

TEST(FailureSentence, ReportsAnUnverifiableWriteAsUnknown) {
    for (const OperationType type : {OperationType::Create, OperationType::Write, OperationType::Delete})
        EXPECT_TRUE(failureSentence(type, "/app", zk::acts::unverifiableWrite())
                        .startsWith(u"The result of the change to /app is unknown"));
}

// The tests' main() calls installEnglishPlurals().
TEST(EnglishPlurals, UseTheSingularOnlyForOne) {
    const auto bytes = [](int count) {
        return QCoreApplication::translate("Java", "%Ln bytes of custom data", nullptr, count).toStdString();
    };
    EXPECT_EQ(bytes(0), "0 bytes of custom data");
    EXPECT_EQ(bytes(1), "1 byte of custom data");
    EXPECT_EQ(bytes(2), "2 bytes of custom data");
}

TEST(Labels, AreToldWithoutTheirKeys) {
    EXPECT_EQ(withoutItsKey(QStringLiteral("&Save")), QStringLiteral("Save"));
    EXPECT_EQ(withoutItsKey(QStringLiteral("编辑(&E)…")), QStringLiteral("编辑…"));
}

} // namespace
} // namespace viv
