#include "ui/znode/views/summary_tab.h"

#include "summary/dubbo_url.h"
#include "ui/common/views/style.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/history_tab.h"
#include "ui/znode/views/node_page.h"
#include "ui/znode/views/quota_page.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QPushButton>
#include <QTabWidget>

#include <algorithm>

namespace viv {

SummaryTab::SummaryTab(NodePage& page)
    : SummaryView(&page), page_(page), reveal_(new QPushButton(tr("Reveal secrets"), this)) {
    reveal_->setObjectName(QStringLiteral("revealSummarySecrets"));
    makeLink(*reveal_);
    addToTitle(reveal_);
    connect(reveal_, &QPushButton::clicked, this, [this] {
        revealed_ = true;
        showLoaded();
    });

    auto* edit = new QPushButton(tr("&Edit value"), this);
    edit->setObjectName(QStringLiteral("editValue"));
    makeLink(*edit);
    addToTitle(edit);
    connect(edit, &QPushButton::clicked, this, &SummaryTab::editValue);

    connect(this, &SummaryView::textEntered, this, [this](QKeyEvent* event) {
        editValue();
        QWidget* const target = window()->focusWidget();
        if (page_.editor().isAncestorOf(target)) QCoreApplication::sendEvent(target, event);
    });

    connect(this, &SummaryView::openRequested, &page, &NodePage::openAsked);
    connect(this, &SummaryView::sessionRequested, &page, &NodePage::sessionRequested);
    connect(&loader_, &SummaryLoader::changed, this, &SummaryTab::showLoaded);
    connect(&page, &NodePage::statRead, this, &SummaryTab::follow);

    // An edit that starts elsewhere, such as loading a file, must not stay hidden.
    connect(&page, &NodePage::unsavedChanged, this, [this] {
        const bool wasModified = std::exchange(modified_, page_.editor().modified());
        const QWidget* const current = page_.tabs().currentWidget();
        if (modified_ && !wasModified && (current == this || current == &page_.childrenPage()))
            page_.tabs().setCurrentWidget(&page_.valuePage());
    });

    page.tabs().insertTab(page.tabs().indexOf(&page.historyTab()), this, tr("Summary"));
    connect(&page.tabs(), &QTabWidget::currentChanged, this, &SummaryTab::showSubtreeTabs);
    showLoaded();
}

void SummaryTab::select(const std::string& path) {
    if (path != loader_.path()) loader_.open({});
}

// Returns the tab to show for a znode that was just opened, or null if the user's choice stays in front.
QWidget* SummaryTab::tabFor(const zk::jute::Stat& stat) {
    const QWidget* const current = page_.tabs().currentWidget();
    const bool isParent = stat.numChildren > 0;
    if (current == &page_.childrenPage()) {
        const bool wasSelectedByUser = autoSelection_ == AutoSelection::None;
        if (wasSelectedByUser && isParent) return nullptr;
    } else if (current != this && current != &page_.valuePage()) {
        return nullptr;
    }
    if (hasUrl_ && !page_.edit()->modified()) return this;
    if (isParent && stat.dataLength == 0 && !page_.edit()->modified()) return &page_.childrenPage();
    return &page_.valuePage();
}

// A leaf has no tabs about its descendants, unless a command selects one of them.
void SummaryTab::showSubtreeTabs() {
    QTabWidget& tabs = page_.tabs();
    for (QWidget* tab :
         std::initializer_list<QWidget*>{&page_.childrenPage(), page_.findChild<QuotaPage*>(), this}) {
        const bool isShown = !isLeaf_ || tab == tabs.currentWidget() || (hasUrl_ && tab == this);
        if (tabs.isTabVisible(tabs.indexOf(tab)) != isShown) tabs.setTabVisible(tabs.indexOf(tab), isShown);
    }
}

// The tab is chosen once per znode, so that it does not change while the user is working with it.
void SummaryTab::follow(const std::string& path, const zk::jute::Stat& stat) {
    isLeaf_ = stat.numChildren == 0 && stat.dataLength > 0; // An empty znode is usually meant to be a parent.
    hasUrl_ = zk::summary::isDubboUrlZnode(path);
    showSubtreeTabs();

    if (path == loader_.path()) return loader_.refresh();
    QWidget* const tab = tabFor(stat);
    autoSelection_ = AutoSelection::None;
    if (tab != nullptr) page_.tabs().setCurrentWidget(tab);
    revealed_ = false;
    loader_.open(path);
    if (tab == &page_.childrenPage()) autoSelection_ = AutoSelection::AwaitingSummary;
    loader_.setActive(autoSelection_ == AutoSelection::AwaitingSummary || isVisible());
}

// Switches from Children to this tab if there is a summary, unless the user has left Children or edits a
// child.
void SummaryTab::finishAutoSelection() {
    const ChildrenPage& children = page_.childrenPage();
    const bool isUntouched = page_.tabs().currentWidget() == &children && children.edit() == nullptr;
    if (loader_.summary() != nullptr && isUntouched) {
        autoSelection_ = AutoSelection::None;
        page_.tabs().setCurrentWidget(this);
    } else {
        autoSelection_ = AutoSelection::Children;
    }
    loader_.setActive(isVisible());
}

void SummaryTab::showLoaded() {
    if (autoSelection_ == AutoSelection::AwaitingSummary) finishAutoSelection();
    if (loader_.summary() == nullptr) {
        reveal_->hide();
        return showMessage(loader_.problem().isEmpty() ? tr("Reading the summary\u2026") : loader_.problem());
    }

    zk::summary::Summary summary = *loader_.summary();
    bool hasSecrets = false;
    const auto check = [&](zk::summary::Cell& cell) {
        hasSecrets = hasSecrets || !cell.revealed.empty();
        if (revealed_ && cell.revealed) cell.text = cell.revealed;
    };
    std::ranges::for_each(summary.facts, check, &zk::summary::Fact::value);
    for (zk::summary::Table& table : summary.tables)
        for (zk::summary::Row& row : table.rows)
            std::ranges::for_each(row.cells, check);

    reveal_->setVisible(hasSecrets && !revealed_);
    showSummary(summary);
}

void SummaryTab::editValue() {
    page_.tabs().setCurrentWidget(&page_.valuePage());
    page_.editor().focusValue();
}

void SummaryTab::showEvent(QShowEvent* event) {
    SummaryView::showEvent(event);
    loader_.setActive(true);
}

void SummaryTab::hideEvent(QHideEvent* event) {
    SummaryView::hideEvent(event);
    loader_.setActive(false);
}

} // namespace viv
