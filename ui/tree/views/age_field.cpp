#include "ui/tree/views/age_field.h"

#include "ui/common/views/style.h"

#include <QComboBox>
#include <QDateTime>
#include <QHBoxLayout>
#include <QSpinBox>

namespace viv {

AgeField::AgeField(QWidget* parent)
    : QWidget(parent), rule_(new QComboBox(this)), amount_(new QSpinBox(this)), unit_(new QComboBox(this)) {
    rule_->setObjectName(QStringLiteral("ageRule"));
    rule_->setAccessibleName(tr("Time since the value was last modified"));
    rule_->setToolTip(rule_->accessibleName());
    rule_->addItems({tr("Any age"), tr("Older than"), tr("Newer than")});

    amount_->setAccessibleName(tr("Age"));
    amount_->setRange(1, 9999);
    amount_->setValue(7);
    amount_->setButtonSymbols(QSpinBox::NoButtons);

    constexpr int kMinuteMs = 60'000;
    unit_->setAccessibleName(tr("Unit of the age"));
    unit_->addItem(tr("days"), 24 * 60 * kMinuteMs);
    unit_->addItem(tr("hours"), 60 * kMinuteMs);
    unit_->addItem(tr("minutes"), kMinuteMs);

    auto* row = makeInnerRow(this, 4);
    row->addWidget(rule_);
    for (QWidget* each : std::initializer_list<QWidget*>{amount_, unit_}) {
        row->addWidget(each);
        each->setEnabled(false);
        connect(rule_, &QComboBox::currentIndexChanged, each,
                [each](int rule) { each->setEnabled(rule != AnyAge); });
    }
    setFocusPolicy(Qt::TabFocus);
    setFocusProxy(rule_);
    setAccessibleName(rule_->accessibleName());
}

bool AgeField::isSet() const {
    return rule_->currentIndex() != AnyAge;
}

void AgeField::applyTo(zk::queries::Search::Query& query) const {
    const qint64 limitMs =
        QDateTime::currentMSecsSinceEpoch() - amount_->value() * unit_->currentData().toLongLong();
    if (rule_->currentIndex() == OlderThan) query.modifiedBeforeMs = limitMs;
    if (rule_->currentIndex() == NewerThan) query.modifiedSinceMs = limitMs;
}

} // namespace viv
