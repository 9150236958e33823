// Measures the longest pauses of the review dialog for a large import into a lab, which is never applied.
#include "local/lab.h"
#include "net/dialer.h"
#include "tests/ui/bench/program.h"
#include "tests/ui/support/heartbeat.h"
#include "ui/tree/views/node_tree.h"
#include "ui/tree/views/transfer.h"
#include "vivarium/console.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeView>

namespace viv::test {
namespace {

ReviewRequest largeImport(int rows) {
    Images znodes;
    for (int row = 0; row < rows; ++row)
        znodes.push_back(
            {"/services/provider-" + std::to_string(row), "weight=" + std::to_string(row), {}, {}});

    ReviewRequest request = writingRequest(Review::Kind::Import, {"/services"});
    request.produce =
        producerOf({std::make_shared<const plan::WantedZnodes>(plan::writesOf(std::move(znodes)))});
    return request;
}

std::vector<Figure> measureReview(const ReviewDialog& dialog) {
    constexpr int kTimeoutMs = 120'000, kStepMs = 50, kLimitMs = 100;
    const Review& review = dialog.review();
    const auto isListed = [&] {
        return review.stage() == Review::Stage::Ready && !review.model().isFiltering();
    };

    std::vector<Figure> figures;
    const auto measure = [&](const char* what, int steps, const std::function<void(int)>& step) {
        Heartbeat heartbeat;
        for (int number = 0; number < steps; ++number) {
            step(number);
            if (!QTest::qWaitFor(isListed, kTimeoutMs)) qFatal("The review did not list its rows.");
            QTest::qWait(kStepMs);
        }
        figures.push_back({what, heartbeat.longestMs(), kLimitMs, "ms"});
    };

    QScrollBar* const bar = dialog.findChild<QTreeView*>()->verticalScrollBar();
    auto* const filter = dialog.findChild<QLineEdit*>(QStringLiteral("reviewFilter"));
    auto* const all = dialog.findChild<QCheckBox*>(QStringLiteral("selectAll"));
    const QString text = QStringLiteral("r-1234");
    measure("Longest pause while filling", 1, [](int) {});
    measure("Longest pause while scrolling", 50,
            [&](int step) { bar->setValue(bar->maximum() / 49 * step); });
    measure("Longest pause while filtering", 13,
            [&](int step) { filter->setText(text.chopped(std::abs(6 - step))); });
    measure("Longest pause while selecting", 4, [&](int) { all->click(); });
    return figures;
}

} // namespace
} // namespace viv::test

int main(int argc, char** argv) {
    using namespace viv;
    test::Program program(argc, argv, {"rows", "The number of rows.", "200000"});
    const int rows = program.begin();

    const QTemporaryDir folder;
    const auto stage = zk::local::makeStage();
    const auto dialer = zk::net::makeDialer();
    Console::Choices choices;
    choices.settingsFile = folder.filePath(QStringLiteral("vivarium.ini"));

    Console console(*stage, *dialer, choices);
    console.open();

    zk::ensemble::LabOptions lab;
    lab.data = zk::ensemble::LabOptions::Data::Memory;
    lab.servers = 1;
    lab.clientPort = 0;
    console.openLabs().open(lab);
    if (!QTest::qWaitFor([&] { return console.session() != nullptr && console.session()->connected(); },
                         30'000))
        return 2;

    ReviewDialog* dialog = openReview(console.window().tree(), test::largeImport(rows));
    const std::vector<test::Figure> figures = test::measureReview(*dialog);
    dialog->reject();
    console.close();
    if (!QTest::qWaitFor([&] { return !console.window().isVisible(); }, 30'000)) return 2;
    return program.print(figures, QStringLiteral("A review of %1 rows").arg(rows));
}
