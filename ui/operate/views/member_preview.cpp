#include "ui/operate/views/member_preview.h"

#include "ui/bridge/text.h"
#include "ui/common/views/label_announcer.h"
#include "ui/common/views/style.h"
#include "ui/monitoring/models/health_summary.h"

#include <QGridLayout>
#include <QLabel>
#include <QVBoxLayout>

namespace viv {

static QString previewedIdsText(const std::set<zk::Sid>& ids) {
    QStringList all;
    for (const zk::Sid id : ids)
        all += QString::number(id);
    return all.isEmpty() ? MemberPreview::tr("none") : listed(all);
}

MemberPreview::MemberPreview(QWidget* parent) : QWidget(parent), warnings_(new QLabel(this)) {
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(16);
    grid->setVerticalSpacing(6);
    const auto addCell = [this, grid](const QString& text, int row, int column) {
        auto* label = new QLabel(text, this);
        label->setWordWrap(column > 0 && row > 0);
        grid->addWidget(label, row, column);
        return label;
    };

    makeCaption(*addCell(tr("NOW"), 0, 1));
    makeCaption(*addCell(tr("AFTER THE CHANGE"), 0, 2));
    const std::array<std::pair<const char*, QString>, kRows> rows{{{"voters", tr("Voters")},
                                                                   {"observers", tr("Observers")},
                                                                   {"quorum", tr("Quorum")},
                                                                   {"tolerated", tr("Failures tolerated")},
                                                                   {"running", tr("Running voters")}}};

    for (std::size_t row = 0; row < kRows; ++row) {
        makeQuiet(*addCell(rows[row].second, int(row) + 1, 0));
        before_[row] = addCell({}, int(row) + 1, 1);
        before_[row]->setObjectName(QLatin1String(rows[row].first) + QLatin1String("Before"));
        after_[row] = addCell({}, int(row) + 1, 2);
        after_[row]->setObjectName(QLatin1String(rows[row].first) + QLatin1String("After"));
    }
    grid->setColumnStretch(1, 1);
    grid->setColumnStretch(2, 1);

    warnings_->setObjectName(QStringLiteral("memberWarnings"));
    warnings_->setWordWrap(true);
    setAnnounced(*warnings_, true);
    auto* column = makeInnerColumn(this, 12);
    column->addLayout(grid);
    column->addWidget(warnings_);
    column->addStretch(1);
    setPreview(std::nullopt);
}

std::array<QString, MemberPreview::kRows> MemberPreview::cellsOf(const zk::ensemble::QuorumSummary& summary) {
    QString running = previewedIdsText(summary.running);
    if (!summary.unknown.empty())
        running = summary.running.empty()
                      ? tr("unknown")
                      : tr("%1 (unknown: %2)").arg(running, previewedIdsText(summary.unknown));

    return {previewedIdsText(summary.voters), previewedIdsText(summary.observers),
            tr("%1 of %2").arg(summary.quorum()).arg(summary.voters.size()),
            QString::number(summary.tolerated()), running};
}

void MemberPreview::setPreview(const std::optional<zk::ensemble::QuorumPreview>& preview) {
    std::array<QString, kRows> before, after;
    before.fill(QStringLiteral("\u2013"));
    after = before;
    QStringList warnings;
    HealthLevel level = HealthLevel::Warning;
    if (preview) {
        before = cellsOf(preview->before);
        after = cellsOf(preview->after);
        for (const zk::ensemble::QuorumWarning& warning : preview->warnings) {
            warnings += fromCore(warning.text);
            if (warning.kind == zk::ensemble::QuorumWarning::Kind::QuorumLost) level = HealthLevel::Critical;
        }
    }

    for (std::size_t row = 0; row < kRows; ++row) {
        before_[row]->setText(before[row]);
        after_[row]->setText(after[row]);
        QFont emphasis = font();
        emphasis.setBold(before[row] != after[row]);
        after_[row]->setFont(emphasis);
    }

    warnings_->setText(warnings.join(QStringLiteral("\n\n")));
    warnings_->setVisible(!warnings.isEmpty());
    setTextColour(*warnings_, healthColour(level, themeOf(*this)));
}

} // namespace viv
