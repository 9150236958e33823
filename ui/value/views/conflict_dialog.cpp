#include "ui/value/views/conflict_dialog.h"

#include "ui/bridge/background_task.h"
#include "ui/bridge/text.h"
#include "ui/common/views/keyboard.h"
#include "ui/common/views/style.h"
#include "ui/value/models/line_diff.h"
#include "ui/value/views/code_editor.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QTextBlock>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

// What is shown of the three.
struct ComparedSides {
    struct Side {
        QString text;
        std::vector<int> changed; // lines that stand otherwise than in what both began with

        // A changed word. Its position and its length within the line count UTF-16 code units.
        struct Word {
            int line, start, length;
        };
        std::vector<Word> words;
    };
    Side base, mine, theirs;
    std::optional<ValueMerge> merge; // of texts with as many conflicts as somebody would go through
    std::string merged;              // The merged text as it is displayed.
};

namespace {

constexpr std::size_t kAskedAtMost = 50;        // conflicts; with more of them somebody chooses a side
constexpr std::size_t kShownWhole = 256 * 1024; // bytes of a text; of a larger one what differs
constexpr std::size_t kShownAround = 3;         // lines of what is the same, beside each change

void fill(QPlainTextEdit& box, const ComparedSides::Side& side) {
    // Wrapping keeps a change at the end of a long line visible, but is slow for a large text.
    constexpr qsizetype kLargestWrapped = 16 * 1024;
    if (side.text.size() <= kLargestWrapped) box.setLineWrapMode(QPlainTextEdit::WidgetWidth);
    box.setPlainText(side.text);
    QList<QTextEdit::ExtraSelection> marks;
    for (const int line : side.changed) {
        const QTextBlock block = box.document()->findBlockByNumber(line);
        if (!block.isValid()) break;
        QTextEdit::ExtraSelection mark;
        mark.cursor = QTextCursor(block);
        mark.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        mark.format.setProperty(QTextFormat::FullWidthSelection, true);
        const Theme& theme = themeOf(box);
        mark.format.setBackground(mixed(theme.ground, theme.looking, 0.25));
        marks += mark;
    }

    for (const auto& [line, start, length] : side.words) {
        const QTextBlock block = box.document()->findBlockByNumber(line);
        if (!block.isValid() || start + length >= block.length()) continue;

        QTextEdit::ExtraSelection mark;
        mark.cursor = QTextCursor(block);
        mark.cursor.setPosition(block.position() + start);
        mark.cursor.setPosition(block.position() + start + length, QTextCursor::KeepAnchor);
        mark.format.setBackground(mixed(themeOf(box).ground, themeOf(box).looking, 0.55));
        marks += mark;
    }
    box.setExtraSelections(marks);
    if (marks.isEmpty()) return;
    box.setTextCursor(QTextCursor(marks.constFirst().cursor.block()));
    box.centerCursor();
}

using Lines = std::vector<std::string_view>;

// Appends the words in which a line differs from its original. `row` is its position in the displayed text.
void addChangedWords(std::vector<ComparedSides::Side::Word>& words, int row, std::string_view line,
                     std::string_view original) {
    constexpr std::size_t kMaxWords = 500;
    if (words.size() >= kMaxWords) return;

    for (const std::string_view word : changedWords(line, original)) {
        if (words.size() == kMaxWords) break;
        const QString before = fromUtf8(std::string_view(line.data(), word.data()));
        words.push_back({row, int(before.size()), int(fromUtf8(word).remove(u'\n').remove(u'\r').size())});
    }
}

// These stretches of the lines, which stand otherwise where `changes` say so.
ComparedSides::Side excerpt(const Lines& lines, const Lines& base, const std::vector<Change>& changes,
                            const std::vector<MergePlace::Lines>& stretches) {
    std::string text;
    std::vector<int> changed;
    std::vector<ComparedSides::Side::Word> words;
    int line = 0;
    std::size_t at = 0;
    auto change = changes.begin();
    for (const auto& [from, to] : stretches) {
        if (from > at) text += "\u2026\n", ++line;
        for (at = from; at < to && text.size() <= kShownWhole; ++at, ++line) {
            while (change != changes.end() && std::max(change->bTo, change->bFrom + 1) <= at)
                ++change;
            if (change != changes.end() && at >= change->bFrom) {
                changed.push_back(line);
                const std::size_t original = change->aFrom + at - change->bFrom;
                if (at < change->bTo && original < change->aTo)
                    addChangedWords(words, line, lines[at], base[original]);
            }
            text += lines[at];
        }
    }
    if (at < lines.size()) text += "\u2026";
    if (change != changes.end() && change->bFrom == lines.size()) changed.push_back(line);
    return {fromUtf8(text), std::move(changed), std::move(words)};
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
    const Lines base = linesOf(sides.base), mine = linesOf(sides.mine), theirs = linesOf(sides.theirs);
    const auto ours = changesBetween(base, mine), others = changesBetween(base, theirs);
    std::vector<MergePlace::Lines> shown[3] = {{{0, base.size()}}, {{0, mine.size()}}, {{0, theirs.size()}}};
    if (std::max({sides.base.size(), sides.mine.size(), sides.theirs.size()}) > kShownWhole) {
        for (auto& each : shown)
            each.clear();
        const auto places = placesThatDiffer(ours, others);
        for (std::size_t i = 0, end = 0; i < places.size(); ++i) {
            const MergePlace& place = places[i];
            const std::size_t next = i + 1 < places.size() ? places[i + 1].base.from : base.size();
            const std::size_t before = std::min(kShownAround, place.base.from - end);
            const std::size_t behind = std::min(kShownAround, next - place.base.to);
            end = place.base.to + behind;
            shown[0].push_back({place.base.from - before, place.base.to + behind});
            shown[1].push_back({place.mine.from - before, place.mine.to + behind});
            shown[2].push_back({place.theirs.from - before, place.theirs.to + behind});
        }
    }
    std::string merged = merge ? merge->displayed(merge->text()) : std::string();
    return {excerpt(base, base, {}, shown[0]), excerpt(mine, base, ours, shown[1]),
            excerpt(theirs, base, others, shown[2]), std::move(merge), std::move(merged)};
}

} // namespace

ConflictDialog::ConflictDialog(const QString& path, Sides sides, const zk::jute::Stat& read,
                               const zk::jute::Stat& theirs, QWidget* parent)
    : QDialog(parent), column_(makeDialogColumn(*this)), buttons_(new QHBoxLayout), isAcl_(sides.isAcl) {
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
    column_->addWidget(makeSides(anew ? tr("Version %1 of the deleted znode").arg(mine)
                                      : tr("Original, version %1").arg(mine),
                                 version),
                       1);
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
    const std::size_t size = sides.base.size() + sides.mine.size() + sides.theirs.size();
    BackgroundTask::run(
        size, this, [sides = std::move(sides)] { return compared(sides); },
        [this](ComparedSides found) { display(std::move(found)); });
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
    if (isAcl_) return;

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
    fill(*base_, found.base);
    fill(*mine_, found.mine);
    fill(*theirs_, found.theirs);
    discard_->setEnabled(true);
    overwrite_->setEnabled(true);
    merge_ = std::move(found.merge);
    if (!merge_) {
        addAnyVersionOption();
        return makePrimary(*keep_);
    }
    decided_.assign(merge_->conflicts(), false);
    column_->insertWidget(column_->count() - 1, makeMerge(), 1);
    addAnyVersionOption();
    take_ = makeButton(tr("Edit the &merged text"), Choice::TakeMerged, QStringLiteral("merge"));
    chainTabOrder({take_, discard_, overwrite_, keep_, take_}); // All buttons now follow the merged text.
    if (isAcl_) {
        take_->setDefault(true);
    } else {
        // This is not the default button: the dialog can open while the user is typing, and Enter must not
        // write.
        save_ = makeButton(tr("Merge and &save"), Choice::SaveMerged, QStringLiteral("mergeAndSave"));
        save_->setToolTip(tr("Save the merged value. If the znode changes again, merge and retry "
                             "automatically unless there is a conflict."));
    }
    showMerge(found.merged);
    makePrimary(isAcl_ ? *take_ : *save_);
}

QWidget* ConflictDialog::makeSides(const QString& baseTitle, const QString& theirVersion) {
    auto* place = new QWidget(this);
    auto* row = makeInnerRow(place, 12);
    const auto side = [&](const QString& title, const QString& name) {
        auto* label = new QLabel(title, place);
        makeCaption(*label);
        auto* box = new QPlainTextEdit(place);
        box->setReadOnly(true);
        box->setFont(fixedFont());
        box->setLineWrapMode(QPlainTextEdit::NoWrap);
        box->setAccessibleName(title);
        box->setObjectName(name);
        auto* column = new QVBoxLayout;
        column->setSpacing(4);
        column->addWidget(label);
        column->addWidget(box, 1);
        row->addLayout(column);
        return box;
    };
    base_ = side(baseTitle, QStringLiteral("base"));
    mine_ = side(tr("Mine"), QStringLiteral("mine"));
    theirs_ = side(tr("Theirs, version %1").arg(theirVersion), QStringLiteral("theirs"));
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
    if (merge_->isByKey()) result_->setSyntax(Syntax::Json);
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
            showMerge(merge_->displayed(merge_->text()));
            result_->goTo(merge_->lineOf(i) + 1, 1);
            side->setFocus();
        });
        form->addRow(key.isEmpty() ? tr("Conflict &%1").arg(i + 1)
                                   : withoutKeys(fontMetrics().elidedText(key, Qt::ElideLeft, kWidestKey)),
                     side);
    }
    return choices;
}

void ConflictDialog::showMerge(const std::string& text) {
    result_->setText(text);
    for (const int line : merge_->conflictLines())
        result_->markLine(line, CodeEditor::Mark::Conflict);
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
