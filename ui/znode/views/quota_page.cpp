#include "ui/znode/views/quota_page.h"

#include "base/parse.h"
#include "tree/path.h"
#include "ui/bridge/text.h"
#include "ui/changes/models/journal.h"
#include "ui/changes/models/recording_client.h"
#include "ui/changes/views/write_confirmation.h"
#include "ui/common/views/page_layout.h"
#include "ui/common/views/style.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace viv {
namespace {

QString shown(std::int64_t limit) {
    return limit < 0 ? QString() : QString::number(limit);
}

} // namespace

QuotaPage::QuotaPage(QWidget* parent)
    : QWidget(parent), what_(new QLabel(this)), count_(new QLabel(this)), bytes_(new QLabel(this)),
      excess_(new QLabel(this)), apply_(new QPushButton(tr("&Set the quota"), this)),
      remove_(new QPushButton(tr("&Remove the quota"), this)) {
    what_->setWordWrap(true);
    makeQuiet(*what_);
    what_->setObjectName(QStringLiteral("quotaHelp"));
    count_->setObjectName(QStringLiteral("quotaCount"));
    excess_->setObjectName(QStringLiteral("quotaExcess"));
    makeProblemText(*excess_);
    QGridLayout* grid = makeGrid();
    poll_.setInterval(std::chrono::seconds(1));
    connect(&poll_, &QTimer::timeout, this, &QuotaPage::pollUsage);
    apply_->setObjectName(QStringLiteral("quotaApply"));
    remove_->setObjectName(QStringLiteral("quotaRemove"));
    makePrimary(*apply_);
    connect(apply_, &QPushButton::clicked, this, &QuotaPage::apply);
    connect(remove_, &QPushButton::clicked, this, &QuotaPage::remove);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(remove_);
    buttons->addWidget(apply_);
    auto* column = makeScrollingColumn(*this);
    column->setContentsMargins(12, 12, 12, 12);
    column->setSpacing(12);
    column->addWidget(what_);
    column->addLayout(grid);
    column->addWidget(excess_);
    column->addLayout(buttons);
    column->addStretch(1);
    show();
}

QGridLayout* QuotaPage::makeGrid() {
    const auto field = [this](const QString& name, const char* object) {
        auto* made = new QLineEdit(this);
        made->setPlaceholderText(tr("no limit"));
        connect(made, &QLineEdit::returnPressed, this, &QuotaPage::apply);
        made->setAccessibleName(name);
        made->setObjectName(QString::fromLatin1(object));
        made->setMinimumWidth(90);
        return made;
    };
    softCount_ = field(tr("Soft limit on the number of znodes"), "softCount");
    hardCount_ = field(tr("Hard limit on the number of znodes"), "hardCount");
    softBytes_ = field(tr("Soft limit on the number of bytes"), "softBytes");
    hardBytes_ = field(tr("Hard limit on the number of bytes"), "hardBytes");
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(8);
    const QString heads[] = {QString(), tr("Used"), tr("Soft limit"), tr("Hard limit")};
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
    return grid;
}

void QuotaPage::setSession(Session* session) {
    if (session_) session_->disconnect(this);
    session_ = session;
    if (session != nullptr)
        connect(session, &Session::lockChanged, this, [this] {
            if (!edited()) show();
        });
    path_.clear();
    read_ = polling_ = false;
}

void QuotaPage::open(const std::string& path) {
    if (path == path_ && edited()) return;
    path_ = path;
    readAnew();
}

bool QuotaPage::edited() const {
    const QuotaLimits& limits = quota_.limits;
    return softCount_->text() != shown(limits.count) || hardCount_->text() != shown(limits.hardCount) ||
           softBytes_->text() != shown(limits.bytes) || hardBytes_->text() != shown(limits.hardBytes);
}

void QuotaPage::readAnew() {
    read_ = false;
    quota_ = {};
    show();
    if (!session_ || path_.empty()) return;
    readQuota(*session_, path_, this, [this, path = path_](const auto& quota) {
        if (path != path_) return;
        if (!quota) {
            what_->setText(failureSentence(OperationType::Read, path, quota.error()));
            return;
        }
        quota_ = *quota;
        read_ = true;
        show();
    });
}

void QuotaPage::pollUsage() {
    if (path_.empty() || !session_ || !session_->connected() || std::exchange(polling_, true)) return;
    readQuota(*session_, path_, this, [this, path = path_](const zk::Result<Quota>& now) {
        polling_ = false;
        if (!now || path != path_) return;

        // If the first read has failed, for example because the session ended, this one replaces it.
        const bool hasChanged = now->set != quota_.set || !isSameValue(now->stat, quota_.stat);
        if (!read_ || (hasChanged && !edited())) {
            quota_ = *now;
            read_ = true;
            return show();
        }
        // Edited limits stay based on the version that the user saw.
        quota_.count = now->count;
        quota_.bytes = now->bytes;
        showUsage();
    });
}

void QuotaPage::showUsage() {
    const auto number = [](std::int64_t value) { return QLocale().toString(qlonglong(value)); };
    const QString none = QStringLiteral("\u2013");
    count_->setText(quota_.set && quota_.count >= 0 ? number(quota_.count) : none);
    bytes_->setText(quota_.set && quota_.bytes >= 0 ? sizeText(quota_.bytes) : none);
    QStringList excess;
    const auto check = [&](std::int64_t used, std::int64_t limit, const QString& sentence) {
        const bool over = limit >= 0 && used > limit;
        if (over) excess += sentence.arg(number(used), number(limit));
        return over;
    };
    const QuotaLimits& limits = quota_.limits;
    if (!check(quota_.count, limits.hardCount, tr("The number of znodes (%1) exceeds the hard limit of %2.")))
        check(quota_.count, limits.count, tr("The number of znodes (%1) exceeds the soft limit of %2."));
    if (!check(quota_.bytes, limits.hardBytes, tr("The number of bytes (%1) exceeds the hard limit of %2.")))
        check(quota_.bytes, limits.bytes, tr("The number of bytes (%1) exceeds the soft limit of %2."));
    excess_->setText(oneAfterTheOther(excess));
    excess_->setVisible(!excess.isEmpty());
}

void QuotaPage::show() {
    const bool place = path_ != "/" && !path_.empty() && !zk::tree::isReserved(path_);
    const bool writable = read_ && place && session_ && !session_->readOnly();
    softCount_->setText(shown(quota_.limits.count));
    hardCount_->setText(shown(quota_.limits.hardCount));
    softBytes_->setText(shown(quota_.limits.bytes));
    hardBytes_->setText(shown(quota_.limits.hardBytes));
    for (QLineEdit* each : {softCount_, hardCount_, softBytes_, hardBytes_})
        each->setEnabled(writable);
    apply_->setEnabled(writable);
    remove_->setEnabled(writable && quota_.set);
    showUsage();
    const QString why = session_ && session_->readOnly() ? tr("Read-only connection.") : QString();
    apply_->setToolTip(why);
    remove_->setToolTip(why);
    if (!place)
        what_->setText(tr("The root and ZooKeeper's own znodes cannot have a quota."));
    else if (!read_)
        what_->setText(tr("Reading the quota\u2026"));
    else
        what_->setText(
            oneAfterTheOther({(quota_.set ? tr("%1 has a quota.")
                                          : tr("%1 has no quota. A quota limits the number of znodes in a "
                                               "subtree and the size of their values."))
                                  .arg(fromUtf8(path_)),
                              tr("Limits take effect only on servers with enforceQuota=true, which is off by "
                                 "default. Those servers log a warning when a soft limit is exceeded, and "
                                 "refuse writes that would exceed a hard limit."),
                              why}));
}

std::optional<QuotaLimits> QuotaPage::checkedLimits() {
    QuotaLimits limits;
    for (const auto& [field, limit] :
         {std::pair(softCount_, &limits.count), std::pair(hardCount_, &limits.hardCount),
          std::pair(softBytes_, &limits.bytes), std::pair(hardBytes_, &limits.hardBytes)}) {
        const QString text = field->text().trimmed();
        if (text.isEmpty()) continue;

        const auto number = zk::parseInteger(text.toStdString());
        if (!number || *number < -1) {
            field->setFocus();
            field->selectAll();
            Q_EMIT said(tr("The quota was not changed, because “%1” is not a valid limit. Enter a whole "
                           "number without a unit, or leave the field empty for no limit.")
                            .arg(text));
            return {};
        }
        *limit = *number;
    }
    return limits;
}

void QuotaPage::apply() {
    if (!apply_->isEnabled() || !session_->admits(Need::Write, tr("The quota was not changed."))) return;
    const std::optional<QuotaLimits> typed = checkedLimits();
    if (!typed) return;

    const QuotaLimits limits = *typed;
    const auto write = [this, path = path_, known = quota_, limits] {
        if (!session_ || !session_->admits(Need::Write, tr("The quota was not changed."))) return;
        apply_->setEnabled(false);
        saveQuota(*session_, path, limits, known, this,
                  [this, path, before = known.limitsIfSet(), limits](const auto& result) {
                      if (!session_) return; // its tab has been closed
                      if (result) Journal::of(*session_).add(zk::undo::changeOf(path, {before, limits}));
                      written(path, result);
                  });
    };
    confirmZnodeWrite(*this, *session_, path_, tr("Set the quota of this subtree?"), tr("Set quota"), write,
                      TextChange{quota_.limitsText, toText(limits)});
}

void QuotaPage::remove() {
    if (!remove_->isEnabled() || !session_->admits(Need::Write, tr("The quota was not changed."))) return;
    const auto write = [this, path = path_, known = quota_] {
        if (!session_) return;
        remove_->setEnabled(false);
        saveQuota(*session_, path, {}, known, this,
                  [this, path, before = known.limitsIfSet()](const auto& result) {
                      if (!session_) return;
                      if (result) Journal::of(*session_).add(zk::undo::changeOf(path, {before, {}}));
                      written(path, result);
                  });
    };
    confirmZnodeWrite(*this, *session_, path_, tr("Remove the quota of this subtree?"), tr("Remove quota"),
                      write, TextChange{quota_.limitsText, {}});
}

void QuotaPage::written(const std::string& path, const zk::Result<void>& result) {
    if (!result)
        Q_EMIT said(
            failureSentence(tr("The quota was not changed."), {OperationType::Write, path, result.error()}));
    if (path == path_) readAnew();
}

} // namespace viv
