// Tests finding znodes with the address bar.
#include "tests/ui/support/keyboard_window.h"

#include "tests/ui/support/changes.h"
#include "ui/tree/models/znode_finder.h"
#include "ui/tree/views/match_popup.h"
#include "ui/tree/views/search_panel.h"

#include <QListWidget>

namespace viv::test {
namespace {

class Finding : public KeyboardWindow {
  protected:
    static constexpr const char* kService = "/dubbo/com.shop.PaymentQueryService";

    void SetUp() override {
        KeyboardWindow::SetUp();
        for (const char* path :
             {"/dubbo", kService, "/config", "/config/payment", "/config/payment/query.ms"})
            make(path);
        ASSERT_TRUE(go("/config"));
    }
    void find(const char* text) {
        send("Ctrl+L");
        type(text);
    }
    MatchPopup& popup() { return *console->window().findChild<MatchPopup*>(); }
    QString status() { return child<QLabel>("matchStatus")->text(); }
    bool lists(const std::string& expected) {
        return wait([&] {
            const QListWidget& list = *popup().findChild<QListWidget*>();
            QStringList paths;
            for (int row = 0; row < list.count(); ++row)
                paths += list.item(row)->data(Qt::AccessibleTextRole).toString();
            return popup().isVisible() && paths.join(u' ').toStdString() == expected;
        });
    }
    bool isListed() {
        return wait([this] { return status().contains(u", listed "); });
    }
    bool opens(const std::string& path) {
        return wait([&] { return tree().currentPath() == path && !popup().isVisible(); });
    }
};

TEST_F(Finding, WordsAndEnterOpenAZnodeThatWasNotLoaded) {
    find("payment query");
    send("Return");
    EXPECT_TRUE(opens(kService));
    EXPECT_TRUE(tree().view().hasFocus());

    find("payment query");
    ASSERT_TRUE(lists(std::string(kService) + " /config/payment/query.ms"));
    send("Down");
    send("Return");
    EXPECT_TRUE(opens("/config/payment/query.ms"));
}

TEST_F(Finding, APathIsCompletedWithoutListingTheTree) {
    find("/config/pay");
    ASSERT_TRUE(lists("/config/payment"));
    send("Tab");
    type("/");
    EXPECT_TRUE(lists("/config/payment /config/payment/query.ms"));
    EXPECT_EQ(tree().finder()->state(), ZnodeFinder::State::Unlisted);

    send("Esc");
    EXPECT_FALSE(popup().isVisible());
    EXPECT_EQ(child<QLineEdit>("address")->text(), u"/config");
}

TEST_F(Finding, AMissingPathIsReportedAndOnlyTheUserChoosesASimilarOne) {
    for (const char* missing : {"/config/pay", "/config/query.ms", "/dubbo/payment"}) {
        find(missing);
        ASSERT_TRUE(wait([this] { return popup().hasMatches(); }));
        for (int attempt = 0; attempt < 2; ++attempt) {
            send("Return");
            ASSERT_TRUE(wait([this] { return child<QLabel>("matchProblem")->isVisible(); })) << missing;
            EXPECT_TRUE(child<QLabel>("matchProblem")->text().contains(u"does not exist"));
            EXPECT_EQ(popup().currentPath(), "");
        }
    }

    ASSERT_TRUE(lists(kService));
    EXPECT_NE(tree().currentPath(), kService);
    send("Down");
    send("Return");
    EXPECT_TRUE(opens(kService));
}

TEST_F(Finding, EnterOpensAZnodeThatWasCreatedAfterTheListing) {
    find("retry");
    ASSERT_TRUE(isListed());
    make("/config/payment/query.ms/retry");
    send("Return");
    ASSERT_TRUE(opens("/config/payment/query.ms/retry"));
}

TEST_F(Finding, AnExistingPathOpensEvenIfOnlyOthersAreListed) {
    find("/config/payment/ms");
    ASSERT_TRUE(lists("/config/payment/query.ms") && isListed());
    make("/config/payment/ms");
    send("Return");
    EXPECT_TRUE(opens("/config/payment/ms"));
}

TEST_F(Finding, TheNamesAreListedOnceButOwnChangesAreCurrent) {
    find("retry");
    ASSERT_TRUE(isListed());
    send("Esc");
    make("/config/payment/query.ms/retry-by-other");

    focus(tree().view());
    ASSERT_TRUE(go("/zookeeper"));
    Journal::of(*console->session()).add(creationChange("/config/payment/retry"));
    make("/config/payment/retry");
    find("retry");
    EXPECT_TRUE(lists("/config/payment/retry"));

    send("F5");
    EXPECT_TRUE(lists("/config/payment/retry /config/payment/query.ms/retry-by-other"));
}

TEST_F(Finding, LoadedZnodesAreCurrent) {
    ASSERT_TRUE(go(kService));
    find("service");
    ASSERT_TRUE(lists(kService) && isListed());
    make("/dubbo/OrderService");
    deleteByOther(kService);
    EXPECT_TRUE(lists("/dubbo/OrderService"));
}

TEST_F(Finding, ProductionIsListedOnlyOnRequest) {
    console->session()->setLabel(QStringLiteral("Shop"), true);
    find("dubbo");
    EXPECT_TRUE(lists("/dubbo"));
    EXPECT_TRUE(status().contains(u"loaded names"));
    EXPECT_EQ(tree().finder()->state(), ZnodeFinder::State::Unlisted);

    send("F5");
    EXPECT_TRUE(lists(std::string("/dubbo ") + kService));
}

TEST_F(Finding, TheLastLineCountsProtectedSubtrees) {
    const std::vector<zk::jute::Acl> others{{zk::jute::kPermAdmin, {"world", "anyone"}}};
    ASSERT_TRUE(ask<zk::jute::Stat>(
        [&](auto& client, auto done) { client.setAcl("/config/payment", others, -1, done); }));
    find("query");
    ASSERT_TRUE(lists(kService) && isListed());
    EXPECT_TRUE(status().endsWith(u"1 protected subtree was not searched.")) << status().toStdString();
}

TEST_F(Finding, CtrlEnterSearchesTheValuesOfTheWholeTree) {
    setByOther(kService, "read[timeout]=3000");
    find("[timeout]=3000");
    send("Ctrl+Return");
    const auto* panel = console->window().findChild<SearchPanel*>();
    ASSERT_NE(panel, nullptr);
    EXPECT_TRUE(wait([&] { return panel->hasResult(kService); }));
}

} // namespace
} // namespace viv::test
