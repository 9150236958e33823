#include "ui/znode/views/summary_tab.h"

#include "ui/common/views/style.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/node_page.h"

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
            page_.tabs().setCurrentWidget(&page_.editor());
    });
    page.tabs().addTab(this, tr("Summary"));
    showLoaded();
}

void SummaryTab::select(const std::string& path) {
    if (path != loader_.path()) loader_.open({});
}

// The page is chosen once per znode, so that it does not change while the user is working with it.
void SummaryTab::follow(const std::string& path, const zk::jute::Stat& stat) {
    if (path == loader_.path()) return loader_.refresh();
    QTabWidget& tabs = page_.tabs();
    QWidget* const editor = &page_.editor();
    const bool replacesValue = stat.dataLength == 0 && stat.numChildren > 0 && !page_.edit()->modified();
    QWidget *const list = &page_.childrenPage(), *const current = tabs.currentWidget();
    // If the user has selected Children, it stays in front for every parent.
    const bool chooses = current == this || current == editor ||
                         (current == list && (chosen_ == list || stat.numChildren == 0));
    chosen_ = !chooses ? nullptr : replacesValue ? list : editor;
    if (chooses) tabs.setCurrentWidget(chosen_);
    revealed_ = false;
    loader_.open(path);
    recognising_ = chosen_ == list;
    loader_.setActive(recognising_ || isVisible());
}

void SummaryTab::showLoaded() {
    if (std::exchange(recognising_, false)) {
        if (loader_.summary() != nullptr && page_.tabs().currentWidget() == chosen_ &&
            page_.childrenPage().edit() == nullptr)
            page_.tabs().setCurrentWidget(chosen_ = this);
        loader_.setActive(isVisible());
    }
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
    page_.tabs().setCurrentWidget(&page_.editor());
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
