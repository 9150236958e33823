// The connections that the Compare window proposes, and the room that it gives their names and paths.
#include "tests/ui/support/reviews.h"
#include "tests/ui/support/tree_window.h"
#include "ui/browser/views/browser.h"
#include "ui/browser/views/compare_dialog.h"
#include "ui/browser/views/connection_tabs.h"
#include "ui/changes/models/review_model.h"

#include <QComboBox>
#include <QTreeView>

namespace viv::test {
namespace {

class ComparedEnds : public TreeWindow {
  protected:
    ConnectionTabs& tabs() { return console->window().connections(); }
    void connectAs(const char* name, const char* chroot = "") {
        Connection connection;
        connection.name = QLatin1String(name);
        zk::client::Options below = options();
        below.connect.chroot = chroot;
        console->connectTo(below, connection);
        ASSERT_TRUE(connected());
    }
    void open(const char* path = "/") {
        CompareDialog::showFor(tabs(), {.session = console->session(), .path = path});
    }
    static QComboBox& sources() { return reviewPart<QComboBox>("compareFrom"); }
    static QComboBox& destinations() { return reviewPart<QComboBox>("compareTo"); }
};

TEST_F(ComparedEnds, TheProposedDestinationIsTheConnectionThatWasUsedLast) {
    for (const char* name : {"test", "prod", "staging"})
        connectAs(name);
    open();
    EXPECT_EQ(destinations().currentText(), u"prod");

    destinations().setCurrentIndex(destinations().findText(QStringLiteral("test")));
    settledReview().close();
    open();
    EXPECT_EQ(destinations().currentText(), u"test");

    settledReview().close();
    console->closeSession(tabs().browsers().at(1)->session());
    open();
    EXPECT_EQ(destinations().currentText(), u"prod");
}

TEST_F(ComparedEnds, ALongConnectionNameIsNotCutOff) {
    const char* const name = "orders-staging-europe-west-1";
    connectAs(name);
    open();
    settledReview().resize(1000, 600); // The offscreen platform has a screen of only 800 pixels.

    ASSERT_EQ(sources().currentText(), QLatin1String(name));
    const int needed = sources().fontMetrics().horizontalAdvance(QLatin1String(name)) + 30;
    EXPECT_TRUE(wait([&] { return sources().width() > needed; })) << sources().width();
}

TEST_F(ComparedEnds, ANamedConnectionShowsItsChroot) {
    connectAs("eu/app", "/app");
    open();
    EXPECT_EQ(sources().currentText().toStdString(), "eu/app (chroot /app)");
}

TEST_F(ComparedEnds, TheTableGrowsForLongPaths) {
    for (const char* path : {"/a", "/b", "/a/payment-service.properties"})
        make(path);
    open("/a");
    settledReview().resize(1200, 600);
    comparePaths("/a", "/b");
    ASSERT_TRUE(wait([] { return reviewRows() == "(Create /b/payment-service.properties)"; }))
        << reviewRows();

    const auto& table = reviewPart<QTreeView>("first");
    const int needed = table.sizeHintForIndex(table.model()->index(0, ReviewModel::PathColumn)).width();
    EXPECT_TRUE(wait([&] {
        return table.columnWidth(ReviewModel::PathColumn) >= needed &&
               table.columnWidth(ReviewModel::ValueColumn) >= 190;
    })) << table.columnWidth(ReviewModel::PathColumn)
        << ' ' << table.columnWidth(ReviewModel::ValueColumn);
}

} // namespace
} // namespace viv::test
