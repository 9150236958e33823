#include "ui/znode/views/quota_page.h"

#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/style.h"
#include "ui/znode/models/stat_model.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>
#include <limits>

namespace viv {
namespace {

int shown(std::int64_t limit) {
    return int(std::clamp<std::int64_t>(limit, -1, std::numeric_limits<int>::max()));
}

} // namespace

QuotaPage::QuotaPage(QWidget* parent)
    : QWidget(parent), what_(new QLabel(this)), count_(new QLabel(this)), bytes_(new QLabel(this)),
      apply_(new QPushButton(tr("&Set the quota"), this)),
      remove_(new QPushButton(tr("&Remove the quota"), this)) {
    what_->setWordWrap(true);
    makeQuiet(*what_);
    const auto spin = [this](const QString& name, const char* object) {
        auto* made = new QSpinBox(this);
        made->setButtonSymbols(QAbstractSpinBox::NoButtons);
        made->setRange(-1, std::numeric_limits<int>::max());
        made->setSpecialValueText(tr("no limit"));
        made->setAccessibleName(name);
        made->setObjectName(QString::fromLatin1(object));
        made->setMinimumWidth(140);
        return made;
    };
    softCount_ = spin(tr("Soft limit of znodes"), "softCount");
    hardCount_ = spin(tr("Hard limit of znodes"), "hardCount");
    softBytes_ = spin(tr("Soft limit of bytes"), "softBytes");
    hardBytes_ = spin(tr("Hard limit of bytes"), "hardBytes");
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(8);
    const QString heads[] = {QString(), tr("Now"), tr("Soft limit"), tr("Hard limit")};
    for (int column = 1; column < 4; ++column) {
        auto* head = new QLabel(heads[column], this);
        makeCaption(*head);
        grid->addWidget(head, 0, column);
    }
    grid->addWidget(new QLabel(tr("Znodes"), this), 1, 0);
    grid->addWidget(count_, 1, 1);
    grid->addWidget(softCount_, 1, 2);
    grid->addWidget(hardCount_, 1, 3);
    grid->addWidget(new QLabel(tr("Bytes"), this), 2, 0);
    grid->addWidget(bytes_, 2, 1);
    grid->addWidget(softBytes_, 2, 2);
    grid->addWidget(hardBytes_, 2, 3);
    grid->setColumnStretch(4, 1);
    apply_->setObjectName(QStringLiteral("quotaApply"));
    remove_->setObjectName(QStringLiteral("quotaRemove"));
    makePrimary(*apply_);
    connect(apply_, &QPushButton::clicked, this, &QuotaPage::apply);
    connect(remove_, &QPushButton::clicked, this, &QuotaPage::remove);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(remove_);
    buttons->addWidget(apply_);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 12, 12, 12);
    column->setSpacing(12);
    column->addWidget(what_);
    column->addLayout(grid);
    column->addLayout(buttons);
    column->addStretch(1);
    show();
}

void QuotaPage::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    if (session != nullptr)
        connect(session, &Session::lockChanged, this, [this] {
            if (!edited()) show();
        });
    path_.clear();
    read_ = false;
}

void QuotaPage::open(const std::string& path) {
    if (path == path_ && edited()) return;
    path_ = path;
    readAnew();
}

bool QuotaPage::edited() const {
    const QuotaLimits& limits = quota_.limits;
    return softCount_->value() != shown(limits.count) || hardCount_->value() != shown(limits.hardCount) ||
           softBytes_->value() != shown(limits.bytes) || hardBytes_->value() != shown(limits.hardBytes);
}

void QuotaPage::readAnew() {
    read_ = false;
    quota_ = {};
    show();
    if (!session_ || path_.empty()) return;
    readQuota(*session_, path_, this, [this, path = path_](const auto& quota) {
        if (path != path_) return;
        if (!quota) {
            what_->setText(failureSentence(Deed::Read, path, quota.error()));
            return;
        }
        quota_ = *quota;
        read_ = true;
        show();
    });
}

void QuotaPage::show() {
    const bool place = path_ != "/" && !path_.empty() && !zk::tree::isReserved(path_);
    const bool writable = read_ && place && session_ && !session_->readOnly();
    softCount_->setValue(shown(quota_.limits.count));
    hardCount_->setValue(shown(quota_.limits.hardCount));
    softBytes_->setValue(shown(quota_.limits.bytes));
    hardBytes_->setValue(shown(quota_.limits.hardBytes));
    for (QSpinBox* each : {softCount_, hardCount_, softBytes_, hardBytes_})
        each->setEnabled(writable);
    apply_->setEnabled(writable);
    remove_->setEnabled(writable && quota_.set);
    count_->setText(quota_.set ? QLocale().toString(qlonglong(quota_.count)) : QStringLiteral("\u2013"));
    bytes_->setText(quota_.set ? sizeText(quota_.bytes) : QStringLiteral("\u2013"));
    const QString why = session_ && session_->readOnly() ? tr("Read-only connection.") : QString();
    apply_->setToolTip(why);
    remove_->setToolTip(why);
    if (!place)
        what_->setText(tr("The root and ZooKeeper's own znodes cannot have a quota."));
    else if (!read_)
        what_->setText(tr("Reading the quota\u2026"));
    else
        what_->setText((quota_.set ? tr("%1 has a quota.")
                                   : tr("%1 has no quota. A quota limits the znodes from here down, and the "
                                        "bytes of their values: "
                                        "servers warn beyond a soft limit, and refuse beyond a hard one."))
                           .arg(fromUtf8(path_)) +
                       (why.isEmpty() ? QString() : QLatin1Char(' ') + why));
}

void QuotaPage::apply() {
    if (!apply_->isEnabled()) return;
    // A limit beyond what the field can hold stays as it is, unless the field was changed.
    const auto limit = [](const QSpinBox* field, std::int64_t before) {
        return field->value() == shown(before) ? before : std::int64_t(field->value());
    };
    const QuotaLimits& now = quota_.limits;
    const QuotaLimits limits{limit(softCount_, now.count), limit(softBytes_, now.bytes),
                             limit(hardCount_, now.hardCount), limit(hardBytes_, now.hardBytes)};
    apply_->setEnabled(false);
    writeQuota(*session_, path_, limits, quota_, this,
               [this, path = path_, before = quota_.limitsIfSet(), limits](const auto& result) {
                   if (!session_) return; // its tab has been closed
                   if (result) Journal::of(*session_).changedQuota(path, before, limits);
                   written(path, result);
               });
}

void QuotaPage::remove() {
    if (!remove_->isEnabled()) return;
    remove_->setEnabled(false);
    removeQuota(*session_, path_, quota_, this,
                [this, path = path_, before = quota_.limitsIfSet()](const auto& result) {
                    if (!session_) return;
                    if (result) Journal::of(*session_).changedQuota(path, before, {});
                    written(path, result);
                });
}

void QuotaPage::written(const std::string& path, const zk::Result<void>& result) {
    if (!result)
        Q_EMIT said(
            tr("The quota was not changed. %1").arg(failureSentence(Deed::Write, path, result.error())));
    if (path == path_) readAnew();
}

} // namespace viv
