// The pages of an open data directory, and the dialogs that open one and get data back from it.
#include "tests/ui/screens/tour.h"

#include "tests/core/tools/inspect/directory_builder.h"
#include "tests/ui/support/reviews.h"
#include "tests/ui/support/shown_child.h"
#include "ui/bridge/text.h"
#include "ui/common/views/file_field.h"
#include "ui/history/views/download_dialog.h"
#include "ui/history/views/history_page.h"
#include "ui/history/views/lab_from_dialog.h"
#include "ui/history/views/open_directory_dialog.h"
#include "ui/history/views/restore_dialog.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/operate/views/logs_page.h"

#include <QDir>

namespace viv::test {

static void logScreens(Tour& tour) {
    LogAnalysis& analysis = tour.window().operate()->showLogs().analysis();
    tour.look("logs-empty", tour.window());

    analysis.addText(
        QStringLiteral("2026-03-01 10:02:11,204 [myid:1] - INFO - LOOKING\n"
                       "2026-03-01 10:02:36,820 [myid:1] - INFO - Notification time out: 25600\n"));
    ASSERT_TRUE(tour.wait([&] { return analysis.explanation() != nullptr; }));
    tour.look("logs", tour.window());
    tour.window().operate()->perform(Workspace::Request::Close);
}

void directoryScreens(Tour& tour) {
    logScreens(tour);

    tour.window().operate()->askForDirectory();
    tour.look("directory-open", *tour.dialog<OpenDirectoryDialog>());
    tour.closeDialogs();
    tour.window().operate()->askForSnapshot();
    auto* download = tour.dialog<DownloadDialog>();
    tour.child<FileField>("snapshotFolder", download)->setPath(tour.text("/home/ana/Downloads"));
    tour.look("directory-download", *download);
    tour.closeDialogs();

    zk::inspect::DirectoryBuilder files;
    files.createSession();
    for (const char* path : {"/app", "/app/flags", "/app/flags/search", "/app/flags/wallet"})
        files.create(tour.word(path), tour.word("on"));
    files.remove(tour.word("/app/flags/wallet")); // The restore warns about this.
    const zk::Zxid intact = files.createEphemeral(tour.word("/app/flags/editor"));
    files.remove(tour.word("/app/flags/search"));
    const std::string renamed = files.folder() + "/" + tour.word("backup");
    ASSERT_TRUE(QDir().rename(fromUtf8(files.path()), fromUtf8(renamed)));
    DirectoryPages& pages = tour.window().openDirectory({renamed});
    pages.showPage(DirectoryPages::Page::Space);
    pages.directory().goTo(intact);
    ASSERT_TRUE(tour.wait([&] { return pages.directory().tree() != nullptr; }));
    tour.look("directory-space", tour.window());
    tour.press("comparePastTree", &pages);
    auto* comparison = tour.dialog<ReviewDialog>();
    ASSERT_TRUE(tour.wait([&] { return comparison->review().stage() == Review::Stage::Ready; }));
    tour.look("directory-compare", *comparison);
    tour.closeDialogs();

    tour.press("startLabFromPoint", &pages);
    tour.look("directory-lab", *tour.dialog<LabFromDialog>());
    tour.closeDialogs();
    Q_EMIT pages.restoreRequested(tour.word("/app/flags"));
    auto* restore = tour.dialog<RestoreDialog>();
    ASSERT_TRUE(tour.wait([&] { return tour.child<QPushButton>("submitForm", restore)->isEnabled(); }));
    tour.look("directory-restore", *restore);
    tour.press("submitForm", restore);
    auto* plan = tour.dialog<ReviewDialog>();
    ASSERT_TRUE(tour.wait([&] { return tour.child<QPushButton>("write", plan)->isEnabled(); }));
    tour.look("directory-restore-plan", *plan);
    tour.closeDialogs();
    tour.window().closeConnection();
    tour.window().showWorkspace(nullptr);
}

} // namespace viv::test
