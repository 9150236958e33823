// Tests how long names are shortened for display.
#include "ui/common/models/name_display.h"

#include "ui/common/models/table_model.h"

#include <QStandardItemModel>

#include <gtest/gtest.h>

#include <random>
#include <set>

namespace viv::test {
namespace {

TEST(DisplayedName, MasksOnlyTheSecretsOfAUrl) {
    const std::string name =
        "dubbo%3A%2F%2Fann%3Ahunter2%40host%3A20880%2Fshop%3Fpassword%3Dhunter3%26pid%3D7";
    EXPECT_EQ(displayedName("/providers/" + name + "/child").toStdString(),
              "/providers/dubbo://ann:***@host:20880/shop?password=***&pid=7/child");
    EXPECT_EQ(displayedName(name, false).toStdString(),
              "dubbo%3A%2F%2Fann%3A***%40host%3A20880%2Fshop%3Fpassword%3D***%26pid%3D7");

    for (const std::string other : {"", "/", "/locks/token=7", "x%3A%2F%2Fhost%3Ftoken%3Dtrue"})
        EXPECT_EQ(displayedName(other, false).toStdString(), other);
}

TEST(ElidedPath, NeighboursWithLongPathsLookDifferent) {
    const QFontMetrics metrics{QFont()};
    for (unsigned seed = 0; seed < 200; ++seed) {
        std::mt19937 random(seed);
        const auto pattern =
            seed % 2 == 0
                ? QStringLiteral("dubbo://10.0.0.%1:20880/com.shop.Service?timeout=%2&side=provider")
                : QStringLiteral("a-very-long-name-of-partition-%1-with-replica-%2-of-this-topic");
        std::set<std::pair<QString, QString>> znodes;
        while (znodes.size() < 6)
            znodes.emplace(QStringLiteral("/dubbo/com.shop.orders.Service%1/providers/").arg(random() % 3),
                           pattern.arg(random() % 2).arg(random() % 2));

        QStandardItemModel model;
        for (const auto& [parent, name] : znodes) {
            auto* const item = new QStandardItem(parent + name);
            item->setData(name, kZnodeNameRole);
            model.appendRow(item);
        }

        const int width = metrics.horizontalAdvance(QString(30 + int(random() % 40), u'0'));
        QString above;
        for (int row = 0; row < model.rowCount(); ++row) {
            const QString text = elidedPath(model.index(row, 0), metrics, width);
            ASSERT_NE(text.toStdString(), above.toStdString()) << "seed " << seed;
            ASSERT_LE(metrics.horizontalAdvance(text), width + 1) << "seed " << seed;
            above = text;
        }
    }
}

TEST(ElidedPath, TheSameSettingOfSeveralProfilesLooksDifferent) {
    QStandardItemModel model;
    for (const char* service : {"billing-service", "card-service"})
        for (const char* profile : {"", ",eu", ",us"})
            for (const QString& name : {QStringLiteral("maximum-pool-size"), QStringLiteral("password")}) {
                auto* const item = new QStandardItem(
                    QString::asprintf("%s%s/spring/datasource/hikari/", service, profile) + name);
                item->setData(name, kZnodeNameRole);
                model.appendRow(item);
            }

    const QFontMetrics metrics{QFont()};
    for (int characters = 24; characters < 70; ++characters) {
        const int width = metrics.horizontalAdvance(QString(characters, u'0'));
        std::set<QString> texts;
        for (int row = 0; row < model.rowCount(); ++row) {
            const QString text = elidedPath(model.index(row, 0), metrics, width);
            ASSERT_TRUE(texts.insert(text).second) << characters << ": " << text.toStdString();
            ASSERT_LE(metrics.horizontalAdvance(text), width + 1);
        }
    }
}

TEST(KeepingMatch, AShortenedPathContainsItsMatch) {
    const QFontMetrics metrics{QFont()};
    const QString whole =
        QStringLiteral("/dubbo/com.shop.AuditService/providers/dubbo://10.0.2.12:20880/com.shop");
    for (unsigned seed = 0; seed < 200; ++seed) {
        std::mt19937 random(seed);
        const QString match = whole.mid(qsizetype(random() % 60), 1 + qsizetype(random() % 10));
        const int width = metrics.horizontalAdvance(QString(20 + int(random() % 40), u'0'));
        const QString text =
            keepingMatch(metrics.elidedText(whole, Qt::ElideMiddle, width), whole, match, metrics, width);
        ASSERT_TRUE(text.contains(match)) << "seed " << seed;
        ASSERT_LE(metrics.horizontalAdvance(text), width + 3) << "seed " << seed;
    }
}

TEST(DisplayedName, ShowsTheCodesOfInvisibleCharacters) {
    EXPECT_EQ(displayedName("d\u200bb\u00a0a\u3000甲").toStdString(), "d<U+200B>b<U+00A0>a\u3000甲");
}

TEST(DistinctSuffix, OmitsTheWordsThatBothNeighboursShare) {
    constexpr std::string_view kSeventh = "dubbo://10.0.3.7:20880/shop",
                               kEighth = "dubbo://10.0.3.8:20880/shop";
    EXPECT_EQ(distinctSuffix(kSeventh, {}, kEighth), "10.0.3.7:20880/shop");
    EXPECT_EQ(distinctSuffix(kEighth, kSeventh, "zipkin"), kEighth) << "one neighbour has another prefix";
    EXPECT_EQ(distinctSuffix(kSeventh, {}, {}), kSeventh);
    EXPECT_EQ(distinctSuffix("服务/甲", "服务/乙", {}), "甲") << "no character is split";
}

TEST(DisplayedName, ShowsSpacesAtTheEndsOfEachName) {
    EXPECT_EQ(displayedName("db ").toStdString(), "db␣");
    EXPECT_EQ(displayedName("/  a b /c\u00a0").toStdString(), "/␣␣a b␣/c␣");
    EXPECT_EQ(displayedName("db%20").toStdString(), "db␣");
    EXPECT_EQ(displayedName(" ").toStdString(), "␣");
}

} // namespace
} // namespace viv::test
