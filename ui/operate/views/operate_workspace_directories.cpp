// The data directories in Operate: their rows in the list, their pages, and restoring from them.
#include "ui/operate/views/operate_workspace.h"

#include "ui/history/models/open_directories.h"
#include "ui/operate/views/directory_pages.h"
#include "ui/history/views/restore_dialog.h"

#include <QStackedWidget>

namespace viv {

DirectoryPages& OperateWorkspace::openDirectory(const zk::inspect::Location& location) {
    return showDirectory(directories_.open(location));
}

DirectoryPages& OperateWorkspace::showDirectory(OpenDirectory& directory) {
    DirectoryPages*& pages = directoryPages_[&directory];
    if (pages == nullptr) {
        pages = new DirectoryPages(directory, tabs_, stack_);
        stack_->addWidget(pages);
        connect(pages, &DirectoryPages::restoreRequested, this,
                [this, &directory](const std::string& path) { askToRestore(directory, path); });
        connect(pages, &DirectoryPages::labRequested, this,
                [this, &directory] { Q_EMIT labFromTreeRequested(directory.tree()); });
        connect(pages, &DirectoryPages::openRequested, this,
                [this](const zk::inspect::Location& location) { openDirectory(location); });
        connect(pages, &DirectoryPages::closeRequested, this, &OperateWorkspace::closeDirectory);
        connect(pages, &DirectoryPages::znodeRequested, this, &OperateWorkspace::znodeRequested);
    }
    directory_ = pages;
    refresh();
    return *pages;
}

void OperateWorkspace::leaveDirectory() {
    if (restore_ && restore_->isVisible()) return; // The user has opened a connection to restore to.
    directory_ = nullptr;
    refresh();
}

void OperateWorkspace::closeDirectory() {
    if (directory_ == nullptr) return;
    list_->setFocus();
    directories_.close(directory_->directory());
    if (current() == nullptr && !directories_.all().empty()) showDirectory(*directories_.all().back());
}

void OperateWorkspace::removeDirectory(const OpenDirectory* directory) {
    const auto removed = directoryPages_.extract(directory);
    if (!removed) return;
    if (directory_ == removed.mapped()) directory_ = nullptr;
    delete removed.mapped();
}

void OperateWorkspace::askToRestore(const OpenDirectory& directory, const std::string& path) {
    if (!directory.tree()) return;
    auto* dialog = new RestoreDialog(
        directory.tree(), path, tabs_, saved_,
        [this](Session* session, const std::string& target) { Q_EMIT znodeRequested(session, target); },
        this);
    restore_ = dialog;
    connect(dialog, &RestoreDialog::openRequested, this, &OperateWorkspace::openRequested);
    connect(dialog, &RestoreDialog::connectRequested, this, &OperateWorkspace::connectRequested);
    dialog->open();
}

void OperateWorkspace::addDirectoryRows(std::vector<EnsembleList::Row>& rows) {
    using Kind = EnsembleList::Row::Kind;
    if (rows.empty() && directories_.all().empty()) return; // The empty state has its own button.
    rows.push_back({Kind::Heading, tr("DATA DIRECTORIES")});
    for (const auto& each : directories_.all()) {
        const bool unread = !each->directory() && !each->progress();
        rows.push_back({Kind::Open, each->name(),
                        each->progress() ? tr("reading…")
                        : unread         ? tr("not read")
                                         : tr("read-only"),
                        unread ? HealthLevel::Warning : HealthLevel::Unknown,
                        directory_ != nullptr && &directory_->directory() == each.get(),
                        [this, chosen = QPointer<OpenDirectory>(each.get())] {
                            if (chosen) showDirectory(*chosen);
                        }});
    }
    rows.push_back({Kind::Action, tr("Open data directory…"), {}, HealthLevel::Unknown, false, [this] {
                        askForDirectory();
                    }});
}

} // namespace viv
