// The History page of a data directory, with its dialogs and menus.
#include "tests/ui/screens/tour.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "ui/history/models/open_directory.h"
#include "ui/history/models/past_tree_model.h"
#include "ui/history/views/deleted_dialog.h"
#include "ui/history/views/history_page.h"

#include <QLabel>
#include <QTabBar>
#include <QToolButton>

namespace viv::test {

void historyScreens(Tour& tour) {
    zk::inspect::DirectoryBuilder files;
    std::vector<std::string> paths;
    for (const char* path : {"/app", "/app/flags", "/app/flags/cart", "/app/flags/pay", "/app/flags/search",
                             "/app/flags/wallet"})
        files.create(paths.emplace_back(tour.word(path)), tour.word("on"));
    files.setData(paths[1], tour.word("off"));
    files.advance(60'000).every(100);
    for (; paths.size() > 1; paths.pop_back())
        files.remove(paths.back());

    OpenDirectory directory(files.location());
    HistoryPage page(directory);
    page.resize(1060, 560);
    page.show();
    const auto* const tree = page.findChild<PastTreeModel*>();
    ASSERT_TRUE(tour.wait([&] { return tree->isAttached(); }));
    page.findDeleted();
    ASSERT_TRUE(tour.wait([&] { return tour.child<QPushButton>("showBeforeDeletion", &page)->isEnabled(); }));
    tour.look("history-deleted", *page.findChild<DeletedDialog*>());
    page.findChild<DeletedDialog*>()->accept();
    ASSERT_TRUE(tour.wait(
        [&] { return !tree->isFindingChanges() && tree->indexOf(tour.word("/app/flags/pay")).isValid(); }));
    tour.look("history-value", page);
    tour.child<QTabBar>("pastTabs", &page)->setCurrentIndex(3);
    ASSERT_TRUE(tour.wait([&] { return !tour.child<QLabel>("versionSummary", &page)->text().isEmpty(); }));
    tour.look("history-versions", page);
    tour.lookAtContextMenu("history-tree-menu", *tour.child<QWidget>("pastTree", &page));
    tour.look("history-filter-menu", *tour.child<QToolButton>("transactionFilterHelp", &page)->menu());
}

} // namespace viv::test
