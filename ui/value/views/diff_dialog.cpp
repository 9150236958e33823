#include "ui/value/views/diff_dialog.h"

#include "ui/bridge/background_task.h"
#include "ui/common/views/style.h"
#include "ui/value/models/line_changes.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace viv {

namespace {

constexpr std::size_t kLinesAround = 3; // of what is the same, beside a change
constexpr int kLinesAtMost = 20'000;    // more than anybody reads

constexpr std::size_t kMaxPairedLines = 1000; // Comparing the words of more lines would take too long.

void appendListedLine(std::string& text, const char* sign, std::string_view line) {
    text.append(sign).append(line);
    if (!line.ends_with('\n')) text += '\n';
}

// Returns the line with this index, or nothing if the index is not below `end`.
std::optional<std::string_view> lineBefore(const std::vector<std::string_view>& lines, std::size_t index,
                                           std::size_t end) {
    return index < end ? std::optional(lines[index]) : std::nullopt;
}

// Lists the lines from `first` to before `end`, and fills only the revealed text.
DisplayText listedAsIdentical(const std::vector<std::string_view>& lines, std::size_t first,
                              std::size_t end) {
    DisplayText text;
    for (std::size_t index = first; index < end; ++index)
        appendListedLine(text.revealed, "  ", lines[index]);
    return text;
}

// Lists the changes with these lines, and fills only the revealed texts.
Differences listedChanges(const std::vector<Change>& changes, const std::vector<std::string_view>& a,
                          const std::vector<std::string_view>& b) {
    Differences found;
    std::string& text = found.text.revealed;
    found.places = changes.size();
    int line = 0;
    std::size_t paired = 0;
    const auto put = [&](const char* sign, std::string_view each, std::size_t number,
                         std::optional<std::string_view> other = {}) {
        found.isTruncated = line == kLinesAtMost;
        if (found.isTruncated) return;
        found.numbers.push_back(int(number));

        const bool isPaired = other && ++paired <= kMaxPairedLines;
        appendListedLine(text, sign, isPaired ? withVisibleSpace(each, *other) : each);
        appendListedLine(found.counterpart.revealed, sign, isPaired ? withVisibleSpace(*other, each) : each);
        ++line;
    };
    const auto mark = [&](CodeEditor::Mark each) {
        if (line < kLinesAtMost) found.marks.emplace_back(line, each);
    };
    std::size_t at = 0;
    Change last; // The lines after it are shifted by the difference between its ends.
    const auto same = [&](std::size_t to, bool behindChange, bool beforeChange) {
        const std::size_t head = behindChange ? std::min(at + kLinesAround, to) : at;
        const std::size_t tail = beforeChange ? std::max(head, to - std::min(to - at, kLinesAround)) : to;
        for (; at < head; ++at)
            put("  ", a[at], at - last.aTo + last.bTo + 1);
        if (beforeChange ? tail > head : to > head) {
            if (line < kLinesAtMost)
                found.omitted.push_back(
                    {line, int(head - last.aTo + last.bTo + 1), listedAsIdentical(a, head, tail)});
            put("", viv::DiffDialog::tr("… %Ln identical lines", nullptr, int(tail - head)).toStdString(), 0);
            at = beforeChange ? tail : to;
        }
        for (; at < to; ++at)
            put("  ", a[at], at - last.aTo + last.bTo + 1);
    };
    bool first = true;
    for (const Change& change : changes) {
        same(change.aFrom, !first, true);
        const int firstLine = line;
        for (; at < change.aTo; ++at) {
            mark(CodeEditor::Mark::Removed);
            put("- ", a[at], at + 1, lineBefore(b, change.bFrom + at - change.aFrom, change.bTo));
        }
        for (std::size_t j = change.bFrom; j < change.bTo; ++j) {
            mark(CodeEditor::Mark::Added);
            put("+ ", b[j], j + 1, lineBefore(a, change.aFrom + j - change.bFrom, change.aTo));
        }
        if (line < kLinesAtMost) found.changeLines.emplace_back(firstLine, line);
        first = false;
        last = change;
    }
    same(a.size(), !first, false);
    return found;
}

void prependWarning(Differences& found, const QString& sentence) {
    const std::string warning = "! " + sentence.toStdString() + '\n';
    for (DisplayText* text : {&found.text, &found.counterpart})
        *text = {warning + text->revealed, warning + text->masked};

    found.numbers.insert(found.numbers.begin(), 0);
    for (auto& mark : found.marks)
        ++mark.first;
    for (CodeEditor::OmittedLines& lines : found.omitted)
        ++lines.placeholder;
    for (auto& [first, end] : found.changeLines) {
        ++first;
        ++end;
    }
    found.marks.emplace_back(0, CodeEditor::Mark::Conflict);
}

Differences listedWithMasks(const std::vector<Change>& changes, const DisplayText& before,
                            const DisplayText& after) {
    Differences found = listedChanges(changes, linesOf(before.revealed), linesOf(after.revealed));
    Differences masked = listedChanges(changes, maskedLinesOf(before), maskedLinesOf(after));
    found.text.masked = std::move(masked.text.revealed);
    found.counterpart.masked = std::move(masked.counterpart.revealed);
    for (std::size_t index = 0; index < found.omitted.size(); ++index)
        found.omitted[index].text.masked = std::move(masked.omitted[index].text.revealed);

    if (found.isTruncated)
        prependWarning(
            found, DiffDialog::tr("Only the first %1 lines are listed.")
                       .arg(QLocale().toString(kLinesAtMost)));

    found.isCoarse = !countChangedLines(changes);
    if (found.isCoarse)
        prependWarning(found, DiffDialog::tr("The texts differ too much to compare them line by line, so "
                                             "identical lines may be listed as changed."));
    return found;
}

// Next to a visible change, two equal masks would suggest that the secret stays the same.
bool hidesChangedSecret(const DisplayText& before, const DisplayText& after) {
    return before.hasSecret() && after.hasSecret() && before.masked != after.masked &&
           maskedPartsOf(before.revealed, before.masked) != maskedPartsOf(after.revealed, after.masked);
}

// Returns the source's text. Its masked form has a note in each line whose masked text differs.
DisplayText withMaskedChangesNoted(const LineChanges& changes) {
    const DisplayText& source = changes.texts().right;
    const std::vector<std::string_view> lines = maskedLinesOf(source);
    const std::vector<bool> isMasked = changes.changesToMaskedText();

    std::vector<bool> needsNote(lines.size(), false);
    for (std::size_t index = 0; index < isMasked.size(); ++index)
        if (isMasked[index]) needsNote[changes.changes()[index].bFrom] = true;

    // The note follows the first mask, because the end of a long line may be out of view.
    const std::string note = ' ' + DiffDialog::tr("[masked text differs in this line]").toStdString() + ' ';
    const std::string_view mask = zk::summary::kMask;
    std::string masked;
    for (std::size_t index = 0; index < lines.size(); ++index) {
        std::string line(lines[index]);
        if (needsNote[index]) {
            const std::size_t start = line.find(mask);
            line.insert(start == std::string::npos ? 0 : start + mask.size(), note);
        }
        masked += line;
    }
    return {source.revealed, masked};
}

} // namespace

Differences differencesOf(const DisplayText& before, const DisplayText& after) {
    Differences found =
        listedWithMasks(changesBetween(linesOf(before.revealed), linesOf(after.revealed)), before, after);
    if (hidesChangedSecret(before, after)) prependWarning(found, DiffDialog::tr("Masked text differs too."));
    return found;
}

Differences differencesOf(const TextChange& change) {
    Differences found = differencesOf(change.before, change.after);
    for (qsizetype index = change.storageChanges.size(); index-- > 0;)
        prependWarning(found, change.storageChanges[index]);
    found.places += std::size_t(change.storageChanges.size());
    return found;
}

Differences differencesOf(const LineChanges& changes) {
    Differences found =
        listedWithMasks(changes.changes(), changes.texts().left, withMaskedChangesNoted(changes));
    if (changes.differsInLineEndings())
        prependWarning(found, DiffDialog::tr("The line endings differ too. They are copied only if you "
                                             "select the whole znode."));
    if (changes.differsInOrder())
        prependWarning(found, DiffDialog::tr("The order of the keys differs too. It is copied only if you "
                                             "select the whole znode."));
    if (!changes.encodingChange().isEmpty())
        prependWarning(found,
                       DiffDialog::tr("If you select the whole znode: %1").arg(changes.encodingChange()));
    return found;
}

void showDifferences(CodeEditor& editor, const Differences& found) {
    editor.setLineNumbers(found.numbers);
    editor.showMasked(found.text, found.marks, found.counterpart, found.omitted);
}

QString differenceCountText(const Differences& found) {
    if (found.places == 0) return DiffDialog::tr("There are no differences.");
    if (found.isCoarse) return DiffDialog::tr("There are too many differences to count.");
    return DiffDialog::tr("%Ln differences found.", nullptr, int(found.places));
}

DiffDialog::DiffDialog(const QString& title, const TextChange& change, const QString& act, QWidget* parent)
    : QDialog(parent), what_(new QLabel(tr("Comparing\u2026"), this)),
      lines_(new CodeEditor(tr("Changes, line by line"), this)) {
    setWindowTitle(title);
    setObjectName(QStringLiteral("diff"));
    resize(760, 480);
    lines_->setReadOnly(true);
    auto* buttons = new QHBoxLayout;
    buttons->addStretch(1);
    auto* close = new QPushButton(act.isEmpty() ? tr("Close") : tr("Cancel"), this);
    close->setAutoDefault(act.isEmpty());
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    buttons->addWidget(close);
    if (!act.isEmpty()) {
        act_ = new QPushButton(act, this);
        act_->setObjectName(QStringLiteral("act"));
        act_->setDefault(true);
        act_->setEnabled(false);
        makePrimary(*act_);
        connect(act_, &QPushButton::clicked, this, &QDialog::accept);
        buttons->addWidget(act_);
    }
    auto* column = makeDialogColumn(*this);
    column->addWidget(what_);
    column->addWidget(lines_, 1);
    column->addLayout(buttons);
    BackgroundTask::run(
        comparisonCostOf(change.before.revealed.size() + change.after.revealed.size()), this,
        [change] { return differencesOf(change); }, [this](const Differences& found) { display(found); });
}

void DiffDialog::display(const Differences& found) {
    what_->setText(differenceCountText(found));
    showDifferences(*lines_, found);
    if (act_ != nullptr) act_->setEnabled(found.places > 0);
}

} // namespace viv
