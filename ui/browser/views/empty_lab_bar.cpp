#include "ui/browser/views/empty_lab_bar.h"

#include "ui/common/views/banner.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace viv {

EmptyLabBar::EmptyLabBar(QWidget* parent)
    : QFrame(parent), settings_(new QPushButton(tr("Client settings\u2026"), this)) {
    setObjectName(QStringLiteral("labHint"));
    announceAsBanner(*this);
    auto* samples = new QPushButton(tr("Add sample znodes"), this);
    samples->setObjectName(QStringLiteral("addSamples"));
    connect(samples, &QPushButton::clicked, this, &EmptyLabBar::samplesRequested);
    connect(settings_, &QPushButton::clicked, this, &EmptyLabBar::clientSettingsRequested);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 4, 12, 4);
    row->setSpacing(6);
    row->addWidget(new QLabel(tr("This lab is empty."), this));
    row->addStretch(1);
    row->addWidget(settings_);
    row->addWidget(samples);
    hide();
}

void EmptyLabBar::follow(OpenLab* lab, TreeModel& tree) {
    if (lab_) lab_->disconnect(this);
    if (tree_) tree_->disconnect(this);
    lab_ = lab;
    tree_ = &tree;
    if (lab != nullptr) {
        connect(lab, &OpenLab::changed, this, &EmptyLabBar::refresh);
        connect(&tree, &TreeModel::dataChanged, this, &EmptyLabBar::refresh);
    }
    refresh();
}

void EmptyLabBar::refresh() {
    const bool empty = lab_ && lab_->ensemble() != nullptr && tree_ && tree_->isListed("/") &&
                       tree_->childrenOf(tree_->index(0, 0)) <= 1;
    if (empty) {
        const zk::ensemble::EnsembleView& view = lab_->ensemble()->view();
        settings_->setVisible(view.clientTls || view.clientSasl); // The connect string is then not enough.
    }
    if (empty == isHidden()) setVisible(empty);
}

} // namespace viv
