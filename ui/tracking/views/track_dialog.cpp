#include "ui/tracking/views/track_dialog.h"

#include "ui/bridge/subtree_reader.h"
#include "ui/common/models/name_display.h"
#include "ui/common/views/buttons.h"
#include "ui/common/views/elided_label.h"
#include "ui/common/views/style.h"
#include "ui/tracking/models/tracking_text.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace viv {

TrackDialog::TrackDialog(Tracking& tracking, const std::string& root, QWidget* parent)
    : QDialog(parent), tracking_(&tracking), text_(new QLabel(tr("Counting the znodes…"), this)),
      ephemerals_(new QCheckBox(tr("Include &ephemeral znodes"), this)) {
    setObjectName(QStringLiteral("trackDialog"));
    setWindowTitle(tr("Track changes"));
    setAttribute(Qt::WA_DeleteOnClose);

    auto* target = new ElidedLabel(tracking.session().describe(displayedName(root)), this);
    target->setFont(inBold(font()));
    text_->setObjectName(QStringLiteral("trackCost"));
    text_->setWordWrap(true);
    text_->setAlignment(Qt::AlignTop);
    text_->setMinimumSize(zoomed(480), 8 * fontMetrics().lineSpacing());
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    start_ = addAcceptButton(*buttons, tr("&Track changes"), "startTracking");
    start_->setEnabled(false);

    QVBoxLayout* const column = makeDialogColumn(*this);
    column->addWidget(target);
    column->addWidget(text_, 1);
    column->addWidget(ephemerals_);
    column->addWidget(buttons);

    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(&tracking, &QObject::destroyed, this, &QDialog::reject);
    connect(this, &QDialog::accepted, &tracking,
            [this, root] { tracking_->track(root, ephemerals_->isChecked()); });

    const auto measured = guarded(this, [this](const OrFailure<tracking::Cost>& cost) {
        if (!cost) {
            markAsProblem(*text_, true);
            return text_->setText(readingFailureText(cost.error()));
        }

        cost_ = *cost;
        connect(ephemerals_, &QCheckBox::toggled, this, &TrackDialog::showCost);
        start_->setEnabled(true);
        start_->setFocus();
        showCost();
    });
    tracking.session().use([root, flag = stopped_, measured](zk::client::Client& client) {
        tracking::measureCost(client, root, [flag] { return flag->load(); }, measured);
    });
}

void TrackDialog::showCost() {
    if (tracking_) text_->setText(trackingCostText(*tracking_, cost_, ephemerals_->isChecked()));
}

} // namespace viv
