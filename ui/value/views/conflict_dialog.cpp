#include "ui/value/views/conflict_dialog.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/moving_bar.h"
#include "ui/common/views/style.h"
#include "ui/value/views/diff_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <map>

namespace viv {

// The changes that each side has made to the original, and the result of merging them.
struct ComparedSides {
    Differences mine, theirs;
    std::optional<ValueMerge> merge; // of texts with as many conflicts as somebody would go through
    Differences merged;              // The merged text, compared with the base or with theirs.
    std::function<Differences(const ValueMerge&)> listMerge;
};

namespace {

constexpr std::size_t kAskedAtMost = 50; // conflicts; with more of them somebody chooses a side

// Returns the rows of a listing that show the merged text, by their line in that text, counted from 0.
std::map<int, int> rowsOfMergedLines(const Differences& merged) {
    std::vector<int> numbers = merged.numbers;
    for (const auto& [row, mark] : merged.marks)
        if (mark == CodeEditor::Mark::Removed) numbers[std::size_t(row)] = 0;

    std::map<int, int> rows;
    for (std::size_t row = 0; row < numbers.size(); ++row)
        if (numbers[row] > 0) rows[numbers[row] - 1] = int(row);
    return rows;
}

Differences withConflictsMarked(Differences merged, const ValueMerge& merge) {
    const std::map<int, int> rows = rowsOfMergedLines(merged);
    for (const int line : merge.conflictLines())
        if (rows.contains(line)) merged.marks.emplace_back(rows.at(line), CodeEditor::Mark::Conflict);
    return merged;
}

// On any thread.
ComparedSides compared(ConflictDialog::Sides sides) {
    std::optional<ValueMerge> merge;
    if (sides.isText) {
        merge.emplace(sides.base, sides.mine, sides.theirs);
        for (std::string* text : {&sides.base, &sides.mine, &sides.theirs})
            *text = merge->displayed(*text);
        if (merge->conflicts() > kAskedAtMost) merge.reset();
    }

    // An ACL has no secrets that its table does not show.
    const bool hidesAll = sides.isWhollySecret && sides.isWhollySecret();
    const auto masked = [hidesAll, isAcl = sides.isAcl](const std::string& text) {
        if (isAcl) return DisplayText(text, text);
        return hidesAll ? DisplayText(text, std::string(zk::summary::kMask)) : DisplayText(text);
    };
    const auto base = std::make_shared<const DisplayText>(masked(sides.base));
    // A choice can revert the other client's change, which only a comparison with its value shows.
    const bool hasChoices = merge && merge->conflicts() > 0;
    const auto previous = hasChoices ? std::make_shared<const DisplayText>(masked(sides.theirs)) : base;
    const auto listMerge = [previous, masked](const ValueMerge& now) {
        return withConflictsMarked(differencesOf(*previous, masked(now.displayed(now.text()))), now);
    };

    Differences merged = merge ? listMerge(*merge) : Differences();
    const TextChange theirs{*base, masked(sides.theirs),
                            sides.theirStorageChanges ? sides.theirStorageChanges() : QStringList()};
    return {differencesOf(*base, masked(sides.mine)), differencesOf(theirs), std::move(merge),
            std::move(merged), listMerge};
}

} // namespace

ConflictDialog::ConflictDialog(const QString& path, Sides sides, const zk::jute::Stat& read,
                               const zk::jute::Stat& theirs, QWidget* parent)
    : QDialog(parent), column_(makeDialogColumn(*this)), buttons_(new QHBoxLayout), isAcl_(sides.isAcl),
      isLocked_(sides.isLocked) {
    setWindowTitle(tr("%1 was changed by another client").arg(path));
    setAttribute(Qt::WA_DeleteOnClose);
    resize(QSize(900, 620).boundedTo(screen()->availableSize() - QSize(20, 40)));
    const auto versionOf = [&sides](const zk::jute::Stat& stat) {
        return QString::number(sides.isAcl ? stat.aversion : stat.version);
    };
    const QString mine = versionOf(read), version = versionOf(theirs);
    const bool anew = theirs.czxid != read.czxid;
    auto* what = new QLabel(
        anew ? tr("%1 was deleted and recreated after you read it, so its version has restarted at 0. Your "
                  "changes have not been saved.")
                   .arg(path)
        : sides.isAcl
            ? tr("You edited version %1 of the ACL of %2, but the server now has version %3. Your changes "
                 "have not been saved.")
                  .arg(mine, path, version)
            : tr("You edited version %1 of %2, but the server now has version %3, written at %4. Your "
                 "changes have not been saved.")
                  .arg(mine, path, version,
                       QDateTime::fromMSecsSinceEpoch(theirs.mtime).toString(QStringLiteral("HH:mm:ss"))),
        this);
    what->setWordWrap(true);
    what->setMinimumWidth(200); // A long name must not widen the dialog.
    what->setObjectName(QStringLiteral("what"));
    column_->addWidget(what);
    column_->addWidget(makeSides(version), 1);
    buttons_->setSpacing(8);
    discard_ = makeButton(tr("&Discard mine, take theirs"), Choice::Discard, QStringLiteral("discard"));
    buttons_->addStretch(1);
    overwrite_ =
        makeButton(tr("&Overwrite version %1").arg(version), Choice::Overwrite, QStringLiteral("overwrite"));
    keep_ = makeButton(tr("&Keep editing"), {}, QStringLiteral("keep"));
    keep_->setToolTip(tr("Close without saving. This dialog opens again when you save."));
    column_->addLayout(buttons_);
    // It may come while somebody types: what is typed on chooses nothing.
    theirs_->setFocus();
    // Nothing is chosen before it is in sight.
    discard_->setEnabled(false);
    overwrite_->setEnabled(false);

    auto* const progress = new MovingBar(this);
    progress->setRange(0, 0);
    progress->setTextVisible(false);
    progress->setAccessibleName(DiffDialog::tr("Comparing\u2026"));
    column_->insertWidget(column_->count() - 1, progress);

    textBytes_ = sides.base.size() + sides.mine.size() + sides.theirs.size();
    BackgroundTask::run(
        comparisonCostOf(textBytes_), this, [sides = std::move(sides)] { return compared(sides); },
        [this, progress](ComparedSides found) {
            delete progress;
            display(std::move(found));
        });
}

// No choice: goes on as it was.
QPushButton* ConflictDialog::makeButton(const QString& text, std::optional<Choice> choice,
                                        const QString& name) {
    auto* made = new QPushButton(text, this);
    made->setObjectName(name);
    made->setAutoDefault(false);
    buttons_->addWidget(made);
    connect(made, &QPushButton::clicked, this, [this, choice] { choice ? choose(*choice) : reject(); });
    return made;
}

void ConflictDialog::addAnyVersionOption() {
    if (isAcl_ || isLocked_) return;

    anyVersion_ = new QCheckBox(tr("Overwrite &even if it changes again"), this);
    anyVersion_->setObjectName(QStringLiteral("anyVersion"));
    column_->insertWidget(column_->count() - 1, anyVersion_);
    connect(anyVersion_, &QCheckBox::toggled, this, [this, usual = overwrite_->text()](bool isChecked) {
        overwrite_->setText(isChecked ? tr("&Overwrite any version") : usual);
    });
    chainTabOrder({anyVersion_, discard_, overwrite_, keep_});
}

bool ConflictDialog::overwritesAnyVersion() const {
    return anyVersion_ != nullptr && anyVersion_->isChecked();
}

void ConflictDialog::display(ComparedSides found) {
    showDifferences(*mine_, found.mine);
    showDifferences(*theirs_, found.theirs);
    myCount_->setText(differenceCountText(found.mine));
    theirCount_->setText(differenceCountText(found.theirs));
    discard_->setEnabled(true);
    overwrite_->setEnabled(true);
    merge_ = std::move(found.merge);
    listMerge_ = std::move(found.listMerge);
    if (!merge_) {
        addAnyVersionOption();
        return makePrimary(*keep_);
    }
    decided_.assign(merge_->conflicts(), false);
    column_->insertWidget(column_->count() - 1, makeMerge(), 1);
    addAnyVersionOption();
    take_ = makeButton(tr("Edit the &merged text"), Choice::TakeMerged, QStringLiteral("merge"));
    chainTabOrder({take_, discard_, overwrite_, keep_, take_}); // All buttons now follow the merged text.
    if (isAcl_ || isLocked_) {
        take_->setDefault(true);
    } else {
        // This is not the default button: the dialog can open while the user is typing, and Enter must not
        // write.
        save_ = makeButton(tr("Merge and &save"), Choice::SaveMerged, QStringLiteral("mergeAndSave"));
        save_->setToolTip(tr("Save the merged value. If the znode changes again, merge and retry "
                             "automatically unless there is a conflict."));
    }
    showMerge(found.merged);
    enableMerging();
    makePrimary(save_ != nullptr ? *save_ : *take_);
}

QWidget* ConflictDialog::makeSides(const QString& theirVersion) {
    auto* place = new QWidget(this);
    auto* row = makeInnerRow(place, 12);
    const auto side = [&](const QString& title, const QString& name, QLabel* count) {
        auto* label = new QLabel(title, place);
        makeCaption(*label);
        auto* box = new CodeEditor(title, place);
        box->setReadOnly(true);
        box->setObjectName(name);
        connect(box, &CodeEditor::secretsRevealed, this, &ConflictDialog::revealSecrets);
        auto* column = new QVBoxLayout;
        column->setSpacing(4);
        column->addWidget(label);
        column->addWidget(box, 1);
        column->addWidget(count);
        row->addLayout(column);
        return box;
    };
    myCount_ = new QLabel(place);
    theirCount_ = new QLabel(place);
    mine_ = side(tr("My changes"), QStringLiteral("mine"), myCount_);
    theirs_ = side(tr("Their changes, version %1").arg(theirVersion), QStringLiteral("theirs"), theirCount_);
    return place;
}

QWidget* ConflictDialog::makeMerge() {
    auto* place = new QWidget(this);
    auto* label = new QLabel(place);
    makeCaption(*label);
    label->setText(
        merge_->conflicts() == 0 ? tr("Merged without conflicts")
        : merge_->isByKey()
            ? tr("The merge has conflicts: choose a value for each key that both sides changed")
            : tr("The merge has conflicts: choose a version for the lines that both sides changed"));
    result_ = new CodeEditor(tr("Merged text"), place);
    result_->setReadOnly(true);
    result_->setObjectName(QStringLiteral("merged"));
    connect(result_, &CodeEditor::secretsRevealed, this, &ConflictDialog::revealSecrets);
    auto* scroll = new QScrollArea(place);
    scroll->setWidget(makeChoices(scroll));
    makeSeamless(*scroll);
    scroll->setVisible(merge_->conflicts() > 0);
    scroll->setMaximumWidth(300);
    auto* row = new QHBoxLayout;
    row->setSpacing(12);
    row->addWidget(result_, 1);
    row->addWidget(scroll);
    auto* column = makeInnerColumn(place, 4);
    column->addWidget(label);
    column->addLayout(row, 1);
    return place;
}

QWidget* ConflictDialog::makeChoices(QWidget* parent) {
    constexpr int kWidestKey = 130; // pixels
    auto* choices = new QWidget(parent);
    auto* form = new QFormLayout(choices);
    form->setContentsMargins(0, 0, 0, 0);
    for (std::size_t i = 0; i < merge_->conflicts(); ++i) {
        auto* side = new QComboBox(choices);
        side->setObjectName(QStringLiteral("conflict%1").arg(i));
        side->addItem(tr("Choose\u2026"));
        side->addItem(tr("Mine"), int(Side::Mine));
        side->addItem(tr("Theirs"), int(Side::Theirs));
        if (!merge_->isByKey()) side->addItem(tr("Mine, then theirs"), int(Side::MineThenTheirs));
        side->addItem(tr("Original"), int(Side::Base));
        const QString key = merge_->isByKey() ? fromUtf8(merge_->keyOf(i)) : QString();
        side->setToolTip(key);
        side->setAccessibleName(
            tr("Resolution of conflict %1").arg(key.isEmpty() ? QString::number(i + 1) : key));
        connect(side, &QComboBox::currentIndexChanged, this, [this, side, i](int index) {
            decided_[i] = index > 0;
            if (index > 0) merge_->choose(i, static_cast<Side>(side->currentData().toInt()));
            enableMerging();
            showChoice(i);
        });
        form->addRow(key.isEmpty() ? tr("Conflict &%1").arg(i + 1)
                                   : withoutKeys(fontMetrics().elidedText(key, Qt::ElideLeft, kWidestKey)),
                     side);
    }
    return choices;
}

void ConflictDialog::showMerge(const Differences& merged) {
    showDifferences(*result_, merged);
    if (isRevealed_) result_->revealSecrets();
}

void ConflictDialog::showChoice(std::size_t conflict) {
    BackgroundTask::run(
        comparisonCostOf(textBytes_), this,
        [list = listMerge_, merge = *merge_, conflict] {
            return std::pair(list(merge), merge.lineOf(conflict));
        },
        [this, choice = ++choicesMade_](const std::pair<Differences, int>& listed) {
            if (choice != choicesMade_) return;
            const auto& [merged, line] = listed;
            showMerge(merged);

            constexpr int kRowsAbove = 2;
            const std::map<int, int> rows = rowsOfMergedLines(merged);
            if (const auto row = rows.lower_bound(line); row != rows.end())
                result_->setPlace({.line = row->second, .topLine = std::max(0, row->second - kRowsAbove)});
        });
}

void ConflictDialog::revealSecrets() {
    isRevealed_ = true;
    for (CodeEditor* view : findChildren<CodeEditor*>())
        view->revealSecrets();
}

void ConflictDialog::enableMerging() {
    const auto open = std::count(decided_.begin(), decided_.end(), false);
    take_->setEnabled(open == 0);
    if (save_ != nullptr) save_->setEnabled(open == 0);
    take_->setToolTip(open == 0 ? QString() : tr("Unresolved conflicts: %1").arg(open));
}

void ConflictDialog::choose(Choice choice) {
    Q_EMIT chosen(choice);
    accept();
}

} // namespace viv
