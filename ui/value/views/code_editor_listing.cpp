// The read-only listings of CodeEditor: marked lines and words, masked secrets, and omitted lines.
#include "ui/value/views/code_editor.h"

#include "lines/line_diff.h"
#include "ui/common/views/style.h"
#include "ui/value/models/shortened_lines.h"
#include "ui/value/views/scintilla.h"

#include <QBoxLayout>
#include <QDeadlineTimer>
#include <QPushButton>

#include <algorithm>
#include <map>
#include <numeric>
#include <utility>

namespace viv {

// Returns the offset of the first line that is marked or differs from its counterpart, or of the first
// changed word in that line.
static std::optional<std::size_t>
startOfFirstChange(std::string_view text, std::string_view counterpart,
                   const std::vector<std::pair<int, CodeEditor::Mark>>& marks) {
    const auto lines = linesOf(text), others = linesOf(counterpart);
    const std::size_t firstMarked = marks.empty() ? lines.size() : std::size_t(std::ranges::min(marks).first);
    for (std::size_t row = 0; row < lines.size(); ++row) {
        const bool differs = row < others.size() && lines[row] != others[row];
        if (!differs && row != firstMarked) continue;

        const auto words = differs ? changedWords(lines[row], others[row]) : std::vector<std::string_view>();
        return std::size_t((words.empty() ? lines[row] : words.front()).data() - text.data());
    }
    return {};
}

static void replaceListedLine(std::string& text, int line, std::string_view replacement) {
    const std::string_view old = linesOf(text).at(std::size_t(line));
    text.replace(std::size_t(old.data() - text.data()), old.size(), replacement);
}

void CodeEditor::showMasked(const zk::summary::DisplayText& text,
                            const std::vector<std::pair<int, Mark>>& marks,
                            const zk::summary::DisplayText& counterpart, std::vector<OmittedLines> omitted) {
    sci_->setCaretLineVisible(false); // It would cover the colour of a marked line.
    sci_->setExtraAscent(zoomed(4));
    sci_->setExtraDescent(zoomed(4));
    // This centres a change that is beyond the right edge.
    sci_->SendScintilla(QsciScintilla::SCI_SETXCARETPOLICY,
                        ulong(QsciScintilla::CARET_JUMPS | QsciScintilla::CARET_EVEN));
    listing_ = {text, counterpart, marks, std::move(omitted)};
    checkBoxes_.clear();
    showListing();
}

void CodeEditor::showListing() {
    constexpr std::size_t kLongestListedLine = 4096;
    const auto form =
        listing_.isRevealed ? &zk::summary::DisplayText::revealed : &zk::summary::DisplayText::masked;
    const ShortenedLines shortened =
        shortenLongLines(listing_.text.*form, listing_.counterpart.*form,
                         listing_.showsWholeLines ? kLongestLine : kLongestListedLine);
    const std::string &shown = shortened.text, &other = shortened.counterpart;

    clearMarks();
    setText(shown);
    onceWhole([this, notes = shortened.notes] {
        numberLines();
        for (const OmittedLines& each : listing_.omitted)
            sci_->fillIndicatorRange(each.placeholder, 0, each.placeholder + 1, 0, kLinkIndicator);

        sci_->SendScintilla(QsciScintilla::SCI_SETINDICATORCURRENT, kOmissionIndicator);
        for (const auto& [begin, end] : notes)
            sci_->SendScintilla(QsciScintilla::SCI_INDICATORFILLRANGE, ulong(begin), long(end - begin));
    });
    for (const auto& [line, mark] : listing_.marks)
        markLine(line, mark);
    showCheckBoxes();
    showListingButtons(!shortened.notes.empty());

    if (isWhole()) markChangedWords(shown, other);
    if (const auto start = startOfFirstChange(shown, other, listing_.marks))
        onceWhole([this, start] {
            // Without this message, Scintilla would keep wrapping as for the previous text until it draws.
            if (sci_->wrapMode() == QsciScintilla::WrapNone)
                sci_->SendScintilla(QsciScintilla::SCI_ENSUREVISIBLE, 0UL);
            sci_->SendScintilla(QsciScintilla::SCI_GOTOPOS, ulong(*start));
        });
}

void CodeEditor::revealSecrets() {
    if (!std::exchange(listing_.isRevealed, true)) showListing();
}

void CodeEditor::showListingButtons(bool hasShortenedLines) {
    const bool offersWholeLines = hasShortenedLines && !listing_.showsWholeLines;
    if (offersWholeLines && showWholeLines_ == nullptr) {
        showWholeLines_ = addListingButton(tr("Show whole lines"));
        connect(showWholeLines_, &QPushButton::clicked, this, [this] {
            listing_.showsWholeLines = true;
            showListing();
        });
    }

    const bool offersSecrets = listing_.text.hasSecret() && !listing_.isRevealed;
    if (offersSecrets && reveal_ == nullptr) {
        reveal_ = addListingButton(tr("Reveal secrets"));
        connect(reveal_, &QPushButton::clicked, this, [this] {
            revealSecrets();
            Q_EMIT secretsRevealed();
        });
    }

    for (const auto& [button, isNeeded] :
         {std::pair(showWholeLines_, offersWholeLines), {reveal_, offersSecrets}}) {
        if (button == nullptr) continue;
        if (button->hasFocus()) setFocus();
        button->setVisible(isNeeded);
    }
}

QPushButton* CodeEditor::addListingButton(const QString& text) {
    if (listingButtons_ == nullptr) {
        listingButtons_ = new QHBoxLayout;
        listingButtons_->addStretch(1);
        static_cast<QVBoxLayout*>(layout())->addLayout(listingButtons_);
    }

    auto* button = new QPushButton(text, this);
    button->setAutoDefault(false);
    button->setFocusPolicy(Qt::TabFocus); // A click leaves the focus where the user is working.
    makeLink(*button);
    listingButtons_->addWidget(button);
    return button;
}

void CodeEditor::expandOmittedLines(int line) {
    const auto found = std::ranges::find(listing_.omitted, line, &OmittedLines::placeholder);
    if (found == listing_.omitted.end()) return;
    const OmittedLines omitted = std::move(*found);
    listing_.omitted.erase(found);

    for (zk::summary::DisplayText* text : {&listing_.text, &listing_.counterpart}) {
        replaceListedLine(text->revealed, line, omitted.text.revealed);
        replaceListedLine(text->masked, line, omitted.text.masked);
    }

    const int added = int(std::ranges::count(omitted.text.revealed, '\n')) - 1;
    const bool precedesChange = std::size_t(line) + 1 < lineNumbers_.size();
    const auto numbers = lineNumbers_.insert(lineNumbers_.begin() + line, std::size_t(added), 0);
    std::iota(numbers, numbers + added + 1, omitted.firstNumber);

    listing_.expansions.emplace_back(line, added);
    for (auto& mark : listing_.marks)
        if (mark.first > line) mark.first += added;
    for (OmittedLines& each : listing_.omitted)
        if (each.placeholder > line) each.placeholder += added;

    // The view shows the end of the new lines that is next to a change.
    showListing();
    const int nearest = precedesChange ? line + added : line;
    const int halfScreen = int(sci_->SendScintilla(QsciScintilla::SCI_LINESONSCREEN)) / 2;
    setPlace({.line = nearest, .topLine = std::max(0, nearest - halfScreen)});
}

int CodeEditor::lineAfterExpansions(int line) const {
    for (const auto& [placeholder, added] : listing_.expansions)
        if (line > placeholder) line += added;
    return line;
}

// If the comparison takes long, the remaining lines get no marks for words.
void CodeEditor::markChangedWords(std::string_view text, std::string_view counterpart) {
    const QDeadlineTimer deadline(200);
    const auto lines = linesOf(text), others = linesOf(counterpart);
    const std::map<int, Mark> marks(listing_.marks.begin(), listing_.marks.end());
    const auto indicatorOf = [&marks](int line) {
        const auto found = marks.find(line);
        if (found == marks.end() || found->second == Mark::Conflict) return kChangeIndicator;
        return found->second == Mark::Added ? kAddedIndicator : kRemovedIndicator;
    };

    for (std::size_t row = 0; row < std::min(lines.size(), others.size()) && !deadline.hasExpired(); ++row) {
        if (lines[row] == others[row] || others[row] == "\n") continue;

        sci_->SendScintilla(QsciScintilla::SCI_SETINDICATORCURRENT, indicatorOf(int(row)));
        for (const std::string_view part : changedWords(lines[row], others[row])) {
            const auto start = static_cast<unsigned long>(part.data() - text.data());
            sci_->SendScintilla(QsciScintilla::SCI_INDICATORFILLRANGE, start, long(part.size()));
        }
    }
}

} // namespace viv
