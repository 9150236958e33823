#include "ui/labs/views/ttl_offer.h"

#include "ui/common/views/buttons.h"
#include "ui/common/views/style.h"
#include "ui/labs/models/open_lab.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace viv {

static constexpr const char* kTtlKey = "extendedTypesEnabled";

TtlOffer::TtlOffer(const Session& session, QWidget* parent)
    : QWidget(parent), lab_(OpenLab::ownerOf(session)),
      text_(
          new QLabel(tr("TTL znodes are disabled in this lab. Enabling them restarts its servers."), this)) {
    text_->setWordWrap(true);
    auto* row = makeInnerRow(this, 8);
    row->addWidget(text_, 1);
    button_ = appendButton(*row, tr("Enable TTL znodes"), "enableTtl");
    connect(button_, &QPushButton::clicked, this, &TtlOffer::enable);
    refresh();
}

void TtlOffer::setNeeded(bool needed) {
    needed_ = needed;
    refresh();
}

// The offer remains while the servers restart, although the lab already has the setting.
void TtlOffer::refresh() {
    const bool isDisabled =
        lab_ && lab_->ensemble() != nullptr && !lab_->ensemble()->view().setup.settings.contains(kTtlKey);
    setVisible(needed_ && (isDisabled || !button_->isEnabled()));
}

void TtlOffer::enable() {
    if (!lab_) return;
    button_->setEnabled(false);
    markAsProblem(*text_, false);
    text_->setText(tr("Restarting the lab's servers…"));
    zk::ensemble::LabChange change;
    change.settings[kTtlKey] = "true";
    lab_->ensemble()->configure(change, [self = QPointer(this)](const QString& problem) {
        if (!self) return;
        self->button_->setEnabled(true);
        self->text_->setText(problem);
        markAsProblem(*self->text_, true);
        self->refresh();
    });
}

} // namespace viv
