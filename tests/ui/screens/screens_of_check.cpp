// The Check page of a data directory with a gap in its log, and its two dialogs.
#include "tests/ui/screens/tour.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "ui/bridge/text.h"
#include "ui/history/views/check_members_dialog.h"
#include "ui/history/views/check_page.h"
#include "ui/history/views/check_repair_dialog.h"
#include "ui/operate/views/directory_pages.h"

#include <QDir>
#include <QPlainTextEdit>

namespace viv::test {

void checkScreens(Tour& tour) {
    zk::inspect::DirectoryBuilder files;
    for (const char* path : {"/app", "/app/flags", "/app/queue", "/app/flags/search"}) {
        files.setLogging(std::string_view(path) != "/app/queue");
        files.create(tour.word(path));
    }
    const std::string renamed = files.folder() + "/" + tour.word("backup");
    ASSERT_TRUE(QDir().rename(fromUtf8(files.path()), fromUtf8(renamed)));
    DirectoryPages& pages = tour.window().openDirectory({renamed});
    pages.showPage(DirectoryPages::Page::Check);
    ASSERT_TRUE(tour.wait([&] {
        const CheckPage* const page = pages.findChild<CheckPage*>();
        return page != nullptr && page->report() != nullptr && !pages.directory().progress();
    }));
    tour.look("directory-check", tour.window());

    tour.press("repairCopy", &pages);
    auto* repair = tour.dialog<CheckRepairDialog>();
    ASSERT_TRUE(tour.wait([&] { return !repair->findChild<QPlainTextEdit*>()->toPlainText().isEmpty(); }));
    tour.look("directory-repair", *repair);
    tour.closeDialogs();

    tour.press("compareMembers", &pages);
    auto* members = tour.dialog<CheckMembersDialog>();
    ASSERT_TRUE(tour.wait([&] { return !tour.child<QPushButton>("cancelCheck", members)->isVisible(); }));
    tour.look("directory-members", *members);
    tour.closeDialogs();
    tour.window().showWorkspace(nullptr);
}

} // namespace viv::test
