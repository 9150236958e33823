// How PreviewDialog presents the plan of an operation before the user confirms it.
#include "ui/changes/views/preview_dialog.h"

#include "acts/forecast.h"
#include "ui/bridge/text.h"
#include "ui/common/views/table.h"
#include "ui/value/models/acl_model.h"

#include <QCheckBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScreen>
#include <QStandardItemModel>

#include <algorithm>
#include <unordered_map>

namespace viv {

static QString previewNoteOf(const Subtree::Found& one) {
    QStringList words;
    if (one.session != 0 && one.obstacle == Subtree::Obstacle::None) words += PreviewDialog::tr("ephemeral");
    if (one.isProtected) words += PreviewDialog::tr("protected: children unknown");
    switch (one.obstacle) {
    case Subtree::Obstacle::None: break;
    case Subtree::Obstacle::Recreated: words += PreviewDialog::tr("skipped: already recreated"); break;
    case Subtree::Obstacle::Changed: words += PreviewDialog::tr("skipped: modified in the meantime"); break;
    case Subtree::Obstacle::Deleted: words += PreviewDialog::tr("no longer exists"); break;
    case Subtree::Obstacle::OfAnotherSession:
        words += PreviewDialog::tr("ephemeral: cannot be restored");
        break;
    case Subtree::Obstacle::Itself: words += PreviewDialog::tr("skipped: same znode as the source"); break;
    case Subtree::Obstacle::Same: words += PreviewDialog::tr("already up to date"); break;
    case Subtree::Obstacle::OtherValue: words += PreviewDialog::tr("exists with a different value"); break;
    case Subtree::Obstacle::OtherAcl: words += PreviewDialog::tr("exists with a different ACL"); break;
    case Subtree::Obstacle::OtherValueAndAcl:
        words += PreviewDialog::tr("exists with a different value and ACL");
        break;
    case Subtree::Obstacle::Unreadable:
        words += PreviewDialog::tr("skipped: exists but cannot be read");
        break;
    case Subtree::Obstacle::HiddenAcl:
        words += PreviewDialog::tr("skipped: the ACL cannot be compared");
        break;
    case Subtree::Obstacle::KeptAcl: words += PreviewDialog::tr("skipped: only the ACL differs"); break;
    }
    if (one.risk != Subtree::Risk::None)
        words += PreviewDialog::tr("will fail: %1").arg(fromCore(expectedError(one.risk).sentence()));
    return listed(words);
}

void PreviewDialog::showSurvey() {
    progress_->setVisible(busy_);
    const Subtree::Survey survey = subtree_->survey();
    const std::size_t count = touched(survey);
    perform_->setText(act_.buttonText(int(count)));
    const std::size_t counters = counters_->isChecked() ? survey.notes.counters : 0;
    if (act_.writing && count + counters == 0 && !act_.dangerous) perform_->setEnabled(false);
    if (act_.careful && several()) // The name of one znode would not confirm the others.
        askFor({countText(count), QString::number(count)}, tr("Type the number of znodes, %1, to confirm"));
    QStringList sentences;
    const std::size_t below = survey.znodes - std::min(survey.znodes, roots().size());
    if (known_.images)
        sentences += tr("Znodes: %1.").arg(countText(survey.znodes));
    else if (roots().size() == 1)
        sentences +=
            below == 0 ? tr("It has no children.") : tr("It has %Ln descendants.", nullptr, int(below));
    else
        sentences +=
            tr("Selected znodes: %1. Descendants: %2.").arg(countText(roots().size()), countText(below));
    sentences += tr("Total size: %1.").arg(sizeText(survey.bytes));
    if (survey.ephemerals > 0) sentences += tr("Ephemeral znodes: %1.").arg(countText(survey.ephemerals));
    if (survey.protectedOnes > 0)
        sentences += tr("%Ln znodes are protected, so their children could not be counted.", nullptr,
                        int(survey.protectedOnes));
    const std::vector<Subtree::Found> rows = rowsOf(survey);
    if (survey.znodes > rows.size())
        sentences += tr("Only %Ln znodes are listed.", nullptr, int(rows.size()));
    sentences = {oneAfterTheOther(sentences)}; // The totals share a line, and each warning has its own.
    if (act_.writing)
        sentences += offerToOverwrite(survey);
    else if (survey.obstacles > 0 && act_.operation && act_.operation->kind == Operation::Kind::Delete)
        sentences += tr("%Ln znodes are skipped, because they were modified or deleted in the meantime.",
                        nullptr, int(survey.obstacles));
    else if (survey.obstacles > 0)
        sentences += tr("%Ln znodes cannot be fully restored.", nullptr, int(survey.obstacles));
    sentences += forecastText(survey);
    sentences += offerToAdvanceCounters(survey);
    if (act_.note) sentences += act_.note(survey);
    if (act_.memory) sentences += offerToKeep(survey);
    sentences += status_;
    sentences.removeAll(QString());
    detail_->setText(sentences.join(u'\n'));
    constexpr int kHeightWithoutText = 400; // The warnings must leave room for the list.
    const int wanted = kHeightWithoutText + detail_->heightForWidth(width());
    resize(width(), std::max(height(), std::min(wanted, screen()->availableSize().height() * 4 / 5)));
    if (rows_->rowCount() == 0) showRows(rows);
}

QString PreviewDialog::forecastText(const Subtree::Survey& survey) const {
    const bool overwrites = act_.writing && act_.writing->overwrites;
    QStringList sentences;
    if (const std::size_t failing = survey.atRisk + (overwrites ? survey.differingAtRisk : 0); failing > 0)
        sentences +=
            tr("%Ln znodes are expected to fail, for the reasons in the list.", nullptr, int(failing));
    if (overwrites && survey.otherAcls > 0)
        sentences +=
            tr("Overwriting replaces the ACL of %Ln existing znodes, which changes who can access them.",
               nullptr, int(survey.otherAcls));
    if (act_.writing && survey.changed > 0)
        sentences +=
            tr("%Ln znodes have changed at the destination since the comparison, and are not written. "
               "Compare again to review them.",
               nullptr, int(survey.changed));
    sentences += fromCore(survey.notes.warning);
    for (const zk::Sentence& detail : survey.notes.details)
        sentences += fromCore(detail);
    sentences.removeAll(QString());
    return sentences.join(u'\n');
}

// Returns the number of znodes that the operation will change.
std::size_t PreviewDialog::touched(const Subtree::Survey& survey) const {
    const bool overwrites = act_.writing && act_.writing->overwrites;
    return survey.znodes - survey.obstacles + (overwrites ? survey.differing : 0);
}

// Every plan first lists the znodes that are expected to fail. A plan for writing then lists those that
// differ, the new ones, and those that need no change.
std::vector<Subtree::Found> PreviewDialog::rowsOf(const Subtree::Survey& survey) const {
    std::vector<Subtree::Found> rows = survey.firstAtRisk;
    if (!act_.writing) {
        std::ranges::copy_if(survey.first, std::back_inserter(rows),
                             [](const Subtree::Found& one) { return one.risk == Subtree::Risk::None; });
        return rows;
    }
    rows.insert(rows.end(), survey.firstDiffering.begin(), survey.firstDiffering.end());
    rows.insert(rows.end(), survey.firstUnobstructed.begin(), survey.firstUnobstructed.end());
    for (const Subtree::Found& one : survey.first)
        if (rows.size() < Subtree::kFirst && one.obstacle != Subtree::Obstacle::None &&
            !Subtree::differs(one.obstacle))
            rows.push_back(one);
    return rows;
}

void PreviewDialog::showRows(const std::vector<Subtree::Found>& rows) {
    std::unordered_map<std::string_view, int> changedRows;
    for (const Subtree::Found& one : rows) {
        const bool unobstructed = one.obstacle == Subtree::Obstacle::None;
        if (unobstructed || Subtree::differs(one.obstacle)) changedRows[one.path] = rows_->rowCount();
        const bool isNew = act_.writing && unobstructed && one.risk == Subtree::Risk::None;
        auto* special = new QStandardItem(isNew ? tr("new") : previewNoteOf(one));
        special->setData(Subtree::differs(one.obstacle), Qt::UserRole);
        rows_->appendRow(
            {new QStandardItem(fromUtf8(one.path)), new QStandardItem(sizeText(one.bytes)), special});
    }
    if (act_.showsAcls)
        for (const Image& image : *known_.images)
            if (const auto row = changedRows.find(image.path); row != changedRows.end()) {
                const Subtree::Obstacle obstacle = rows[std::size_t(row->second)].obstacle;
                // A znode from a zkui file has no ACL.
                const auto acl = act_.writing && image.acl.empty() ? zk::jute::openAcl() : image.acl;
                const bool keeps = obstacle == Subtree::Obstacle::OtherValue;
                auto* item = new QStandardItem(keeps ? tr("keeps its ACL") : briefAclText(acl));
                if (!keeps) item->setToolTip(fromUtf8(aclLines(acl)).trimmed());
                rows_->setItem(row->second, AppliedAcl, item);
            }
    list_->setCurrentIndex(rows_->index(0, 0));
}

// Offers to overwrite the znodes that differ. Returns a sentence about the skipped ones, if there are any.
QString PreviewDialog::offerToOverwrite(const Subtree::Survey& survey) {
    overwrite_->setText(tr("Over&write %Ln changed znodes", nullptr, int(survey.differing)));
    overwrite_->setVisible(survey.differing > 0);
    compare_->setVisible(survey.differing > 0 && act_.compare != nullptr);
    const std::size_t same = survey.obstacles - survey.differing;
    return same == 0 ? QString()
                     : tr("%Ln znodes are skipped, for the reasons in the list.", nullptr, int(same));
}

// Offers to advance the sequence counters. Returns the cost of doing so, or the risk of not doing so.
QString PreviewDialog::offerToAdvanceCounters(const Subtree::Survey& survey) {
    const std::size_t count = survey.notes.counters;
    counters_->setText(tr("Advance %Ln se&quence counters", nullptr, int(count)));
    counters_->setVisible(count > 0);
    if (count == 0) return {};
    if (!counters_->isChecked()) return fromCore(skippedCountersWarning(count));
    return tr("Advancing the sequence counters takes %1 additional writes, which trigger watches.")
        .arg(countText(std::size_t(2 * survey.notes.counterSteps)));
}

// Offers to keep a copy for undo. Returns a warning if no copy will be kept.
QString PreviewDialog::offerToKeep(const Subtree::Survey& survey) {
    const std::size_t takes = act_.memory(survey);
    const QString size = sizeText(qint64(takes));
    if (takes > act_.budget) {
        keep_->setChecked(false);
        return tr("This operation is too large to undo: the undo data would need %1 of memory, and the limit "
                  "is %2. Before you continue, back up any data that you need.")
            .arg(size, sizeText(qint64(act_.budget)));
    }
    keep_->setText(tr("&Keep a copy for undo (uses %1 of memory)").arg(size));
    keep_->show();
    return keep_->isChecked() ? QString() : tr("This cannot be undone.");
}

} // namespace viv
