#include "ui/labs/views/fault_bar.h"

#include "ui/bridge/text.h"
#include "ui/common/views/banner.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/icons.h"
#include "ui/faults/views/fault_menu.h"
#include "ui/labs/models/open_lab.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace viv {

FaultBar::FaultBar(QWidget* parent) : QFrame(parent), count_(new QLabel(this)), list_(new ElidedLabel(this)) {
    markAsBanner(*this);
    setAccessibleName(tr("Active faults"));

    count_->setObjectName(QStringLiteral("faultCount"));
    QFont bold = font();
    bold.setBold(true);
    count_->setFont(bold);
    list_->setObjectName(QStringLiteral("faultList"));

    auto* faultMenu = new FaultMenu([this](QMenu& menu) { fillMenu(menu); }, this);
    faultMenu->setTitle(tr("End a fault"));
    QWidget* const endOne = faultMenu->makeButton();
    endOne->setObjectName(QStringLiteral("endFault"));
    endOne->setToolTip({});

    auto* clearAll = new QPushButton(tr("Clear all faults"), this);
    clearAll->setObjectName(QStringLiteral("clearFaults"));
    connect(clearAll, &QPushButton::clicked, this, [this] {
        for (const QPointer<OpenLab>& lab : labs_)
            if (lab && !listFaults(lab->faults().view()).empty()) lab->faults().clear();
    });

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 4, 8, 4);
    row->setSpacing(8);
    row->addWidget(count_);
    row->addSpacing(4);
    row->addWidget(list_, 1);
    row->addWidget(endOne);
    row->addWidget(clearAll);
    hide();
}

void FaultBar::setLabs(const std::vector<OpenLab*>& labs) {
    for (const QPointer<OpenLab>& lab : labs_)
        if (lab) lab->faults().disconnect(this);
    labs_.assign(labs.begin(), labs.end());
    for (OpenLab* lab : labs) {
        connect(&lab->faults(), &LabFaults::changed, this, &FaultBar::refresh);
        connect(&lab->faults(), &LabFaults::succeeded, this, &FaultBar::succeeded);
        connect(&lab->faults(), &LabFaults::failed, this, &FaultBar::failed);
    }
    refresh();
}

std::vector<FaultBar::Entry> FaultBar::entries() const {
    std::vector<Entry> all;
    for (const QPointer<OpenLab>& lab : labs_) {
        if (!lab) continue;
        for (const ActiveFault& fault : listFaults(lab->faults().view()))
            all.push_back({labs_.size() > 1 ? tr("%1 (lab “%2”)").arg(fault.text, lab->name()) : fault.text,
                           [lab, fault] {
                               if (lab) lab->faults().end(fault);
                           }});
    }
    return all;
}

void FaultBar::fillMenu(QMenu& menu) {
    for (const Entry& entry : entries()) {
        if (menu.actions().size() == kMaxListed) break;
        menu.addAction(icon(QStringLiteral("close")), withoutKeys(entry.text), this, entry.end);
    }
}

void FaultBar::refresh() {
    const std::vector<Entry> all = entries();
    QStringList texts;
    for (const Entry& entry : all)
        if (texts.size() < kMaxListed) texts += entry.text;
    if (std::ssize(all) > kMaxListed) texts += tr("and %1 more").arg(countText(all.size() - kMaxListed));
    count_->setText(tr("%Ln active faults", nullptr, int(all.size())));
    list_->setText(texts.join(QStringLiteral("   \u00b7   ")));
    list_->setToolTip(texts.join(QLatin1Char('\n')));
    setAccessibleDescription(list_->text());
    setVisible(!all.empty());
}

} // namespace viv
