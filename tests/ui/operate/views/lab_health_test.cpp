// Tests what Operate reports about a lab whose server the user has crashed.
#include "tests/ui/support/lab_window.h"

#include "tests/ui/support/shown_child.h"
#include "ui/monitoring/views/finding_cards.h"

#include <QPushButton>

namespace viv::test {
namespace {

using LabHealth = OwnLabWindow;

TEST_F(LabHealth, NamesTheUsersCrashAndOffersToStartTheServer) {
    MonitorSettings settings = health().settings();
    settings.intervalSeconds = 1;
    health().setSettings(settings);

    const QWidget& healthPage = showOperatePage(OperatePage::Health);
    const auto cardOfCrash = [&]() -> const FindingCard* {
        for (const FindingCard* card : healthPage.findChildren<FindingCard*>())
            if (card->isVisible() && card->accessibleName().endsWith(u"You crashed server 1")) return card;
        return nullptr;
    };

    console->ensemble()->act(zk::ensemble::Verb::Crash, 1);
    ASSERT_TRUE(wait([&] {
        return cardOfCrash() != nullptr && health().report()->members.at(0).state == zk::health::State::Down;
    }));
    for (const zk::health::Finding& finding : health().report()->findings)
        EXPECT_EQ(finding.evidence.english().find("refused"), std::string::npos) << finding.id;
    EXPECT_EQ(health().report()->members.at(0).problem.english(), "You crashed server 1");

    auto* const start = shownChild<QPushButton>(*cardOfCrash(), "showPage");
    ASSERT_NE(start, nullptr);
    EXPECT_EQ(start->text(), u"Start server");
    start->click();
    EXPECT_TRUE(wait([&] { return console->lab()->leader() != nullptr && cardOfCrash() == nullptr; }));
}

} // namespace
} // namespace viv::test
