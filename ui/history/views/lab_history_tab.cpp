#include "ui/history/views/lab_history_tab.h"

#include "ui/bridge/text.h"
#include "ui/browser/views/browser.h"
#include "ui/history/views/versions_page.h"
#include "ui/labs/models/open_lab.h"
#include "ui/tree/views/node_tree.h"
#include "ui/znode/views/history_tab.h"
#include "ui/znode/views/node_page.h"

#include <QVBoxLayout>

#include <utility>

namespace viv {

static constexpr int kLabHistoryPauseMs = 500;

LabHistoryTab::LabHistoryTab(Browser& browser, OpenLab& lab)
    : QWidget(&browser.page()), browser_(browser), lab_(&lab), versions_(new VersionsPage(this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(versions_);
    versions_->setViewChoices(browser.page().viewChoices());
    pause_.setSingleShot(true);
    pause_.setInterval(kLabHistoryPauseMs);
    connect(&pause_, &QTimer::timeout, this, &LabHistoryTab::readFiles);
    connect(&browser.page(), &NodePage::statRead, this, &LabHistoryTab::follow);
    connect(versions_, &VersionsPage::treeRequested, this, [this](zk::Zxid zxid, const std::string& path) {
        if (lab_) Q_EMIT treeRequested(location(), zxid, path);
    });
    connect(versions_, &VersionsPage::editRequested, &browser.page(), &NodePage::editVersion);
    versions_->offerEditing();
    browser.page().historyTab().replaceWith(*this);
}

zk::inspect::Location LabHistoryTab::location() const {
    return {lab_->ensemble()->view().directory};
}

void LabHistoryTab::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    versions_->showMessage(tr("Reading the lab's transaction logs…"));
    outdated_ = true;
    readFiles();
}

void LabHistoryTab::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    task_.cancel();
    pause_.stop();
    versions_->showMessage({});
    BackgroundTask::release(std::move(directory_));
}

// A Stat has the zxid of the last change of the value, but not that of the ACL.
void LabHistoryTab::follow(const std::string& path, const zk::jute::Stat& stat) {
    if (!isVisible()) return;
    const std::pair acl(path, stat.aversion);
    const bool aclIsNew = std::exchange(knownAcl_, acl) != acl && stat.aversion != 0;
    outdated_ = outdated_ || aclIsNew || !directory_ || stat.mzxid > directory_->lastZxid();
    if (directory_) showZnode();
    readFiles();
}

void LabHistoryTab::readFiles() {
    if (!outdated_ || task_.isRunning() || pause_.isActive()) return;
    outdated_ = false;
    if (!lab_) return versions_->showMessage(tr("The lab has been closed."));

    task_.start(
        [where = location()](const zk::inspect::OnProgress& report)
            -> zk::Result<std::shared_ptr<const zk::inspect::DataDirectory>> {
            auto files = zk::inspect::findFiles(where);
            if (!files) return files.error();
            return zk::inspect::DataDirectory::open(std::move(*files), report);
        },
        [this](zk::Result<std::shared_ptr<const zk::inspect::DataDirectory>> read) {
            pause_.start();
            if (!read) return versions_->showMessage(fromCore(read.error().sentence()));
            BackgroundTask::release(std::exchange(directory_, std::move(*read)));
            showZnode();
        });
}

void LabHistoryTab::showZnode() {
    const std::string path = browser_.page().path();
    if (!path.empty()) versions_->showVersions(directory_, browser_.tree().wholePath(path));
}

} // namespace viv
