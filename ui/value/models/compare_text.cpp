#include "ui/value/models/compare_text.h"

#include "lines/line_diff.h"
#include "ui/bridge/text.h"
#include "ui/value/models/hex_text.h"
#include "values/encoding_change.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace viv {
namespace {

struct CompareText {
    Q_DECLARE_TR_FUNCTIONS(CompareText)
};

constexpr std::size_t kAlignedContextLines = 3;               // Identical lines kept next to a change.
constexpr std::size_t kMaxComparedHexBytes = 4 * 1024 * 1024; // A hex dump is five times as large.

class LineAligner {
  public:
    explicit LineAligner(PerSide<std::vector<std::string_view>> lines) : lines_(std::move(lines)) {}

    PerSide<AlignedText> align(const std::vector<Change>& changes) {
        std::size_t next = 0; // The next line of the left text.
        for (const Change& change : changes) {
            addIdentical(next, change.aFrom, rows_ == 0 ? 0 : kAlignedContextLines, kAlignedContextLines);
            addChange(change);
            next = change.aTo;
        }
        addIdentical(next, lines_.left.size(), changes.empty() ? lines_.left.size() : kAlignedContextLines,
                     0);
        if (rows_ > kMaxAlignedRows)
            for (const WhichSide side : kBothSides)
                texts_[side].text += '\n' + CompareText::tr("… The rest is not shown.").toStdString();
        return std::move(texts_);
    }

  private:
    // Adds the first `head` and the last `tail` of these lines of the left text to both sides.
    void addIdentical(std::size_t from, std::size_t to, std::size_t head, std::size_t tail) {
        const std::size_t omitted =
            to - from > head + tail + kAlignedContextLines ? to - from - head - tail : 0;
        for (std::size_t line = from; line < to; ++line) {
            if (omitted == 0 || line != from + head) {
                addRow({lines_.left[line], lines_.left[line]}, false);
                continue;
            }

            addNote(CompareText::tr("… %Ln identical lines", nullptr, int(omitted)), omitted);
            line += omitted - 1;
        }
    }

    // Adds a row without a line number, which replaces this many lines of each text.
    void addNote(const QString& note, std::size_t lines) {
        const std::string text = note.toStdString();
        addRow({text, text}, false);
        for (const WhichSide side : kBothSides) {
            if (rows_ <= kMaxAlignedRows) texts_[side].numbers.back() = 0;
            lastLine_[side] += int(lines) - 1;
        }
    }

    void addChange(const Change& change) {
        if (change.isCoarse)
            addNote(CompareText::tr("The texts differ too much to compare them line by line, so identical "
                                    "lines may be listed as changed."),
                    0);

        for (std::size_t left = change.aFrom, right = change.bFrom; left < change.aTo || right < change.bTo;
             ++left, ++right)
            addRow({left < change.aTo ? lines_.left[left] : std::string_view(),
                    right < change.bTo ? lines_.right[right] : std::string_view()},
                   true);
    }

    // A real line includes its line end, so an empty one is only padding.
    void addRow(const PerSide<std::string_view>& row, bool changed) {
        if (++rows_ > kMaxAlignedRows) return;

        for (const WhichSide side : kBothSides) {
            AlignedText& aligned = texts_[side];
            aligned.numbers.push_back(row[side].empty() ? 0 : ++lastLine_[side]);
            if (rows_ > 1) aligned.text += '\n';
            if (changed && !row[side].empty()) aligned.changedRows.push_back(rows_ - 1);

            for (const char character : row[side]) {
                if (character == '\r')
                    aligned.text += "\u240d"; // The editor would start a new row.
                else if (character != '\n')
                    aligned.text += character;
            }

            const std::string_view other = row[otherSide(side)];
            if (row[side].ends_with('\n') && !other.empty() && !other.ends_with('\n'))
                aligned.text += "\u21b5";
        }
    }

    const PerSide<std::vector<std::string_view>> lines_;
    PerSide<AlignedText> texts_;
    PerSide<int> lastLine_;
    int rows_ = 0;
};

// Returns "old → new". Long values are reduced to the words that differ, and the name of their field.
QString transitionText(QString from, QString to) {
    constexpr qsizetype kMaxContext = 16, kShortText = 12;
    qsizetype head = std::mismatch(from.cbegin(), from.cend(), to.cbegin(), to.cend()).first - from.cbegin();
    qsizetype tail =
        std::mismatch(from.rbegin(), from.rend() - head, to.rbegin(), to.rend() - head).first - from.rbegin();

    const auto separatesFields = [](QChar character) { return QStringView(u",;&?/{[").contains(character); };
    for (qsizetype left = kMaxContext; left > 0 && head > 0 && !separatesFields(from.at(head - 1)); --left)
        --head;
    for (qsizetype left = kMaxContext; left > 0 && tail > 0 && from.at(from.size() - tail).isLetterOrNumber();
         --left)
        --tail;

    if (std::max(from.size(), to.size()) > kShortText)
        for (QString* text : {&from, &to}) {
            if (tail > 1) *text = text->chopped(tail) + u'…';
            if (head > 1) *text = u'…' + text->mid(head);
        }
    return QStringLiteral("%1 → %2").arg(from, to);
}

// Splits a line after each character that usually ends a field, as in a URL or a JSON object.
std::vector<std::string_view> fieldsOfLine(std::string_view line) {
    std::vector<std::string_view> fields;
    while (!line.empty()) {
        const std::size_t separator = line.find_first_of(",;&?/{[");
        fields.push_back(line.substr(0, separator == std::string_view::npos ? separator : separator + 1));
        line.remove_prefix(fields.back().size());
    }
    return fields;
}

// A cell has room only for the first difference of two lines, so it must state that there are others.
QString withDifferenceCount(const QString& summary, std::string_view before, std::string_view after) {
    const auto fields = countChangedLines(changesBetween(fieldsOfLine(before), fieldsOfLine(after)));
    if (!fields) return CompareText::tr("too many differences to count");
    return *fields > 1 ? CompareText::tr("%Ln parts differ: %1", nullptr, int(*fields)).arg(summary)
                       : summary;
}

// Returns "name: old → new" if two lines set the same setting, and otherwise an empty string.
QString settingTransitionText(std::string_view before, std::string_view after) {
    const QString from = fromUtf8(before).trimmed(), to = fromUtf8(after).trimmed();
    const qsizetype nameLength = qsizetype(from.indexOf(QRegularExpression(QStringLiteral("[:=]")))) + 1;
    const bool isShort = std::max(from.size(), to.size()) <= kPreviewCharacters;
    if (nameLength == 0 || !isShort || from == to || !to.startsWith(from.left(nameLength))) return {};
    return withDifferenceCount(QStringLiteral("%1 → %2").arg(from, to.mid(nameLength).trimmed()), before,
                               after);
}

// Returns "LF" or "CRLF" if all line endings of a text value are of that kind, and otherwise an empty string.
QString uniformLineEndingOf(const ValueDocument& document) {
    const std::string text = document.storedLayout(readableText(document).value_or(""));
    std::size_t all = 0, withReturn = 0;
    for (const std::string_view line : linesOf(text)) {
        if (line.ends_with('\n')) ++all;
        if (line.ends_with("\r\n")) ++withReturn;
    }

    if (all == 0 || (withReturn != 0 && withReturn != all)) return {};
    return withReturn == 0 ? QStringLiteral("LF") : QStringLiteral("CRLF");
}

// Mixed line endings need no sentence, because a view marks each line whose ending differs.
QString lineEndingChangeOf(const PerSide<ValueDocument>& documents) {
    const QString before = uniformLineEndingOf(documents.left), after = uniformLineEndingOf(documents.right);
    if (before.isEmpty() || after.isEmpty() || before == after) return {};
    return CompareText::tr("The line endings change from %1 to %2.").arg(before, after);
}

std::string withLineFeeds(std::string_view text) {
    std::string result;
    for (const std::string_view line : linesOf(text)) {
        result += line;
        if (line.ends_with("\r\n")) result.erase(result.size() - 2, 1);
    }
    return result;
}

// Returns the texts of the values, or hex dumps if their texts are equal although `mayBeEqual` is false.
PerSide<DisplayText> renderingsOf(const PerSide<ValueDocument>& documents, bool mayBeEqual) {
    auto left = readableText(documents.left), right = readableText(documents.right);

    // Only long JSON is indented. If just one side were, every line would seem to differ.
    const auto isOneLine = [](const std::string& text) { return linesOf(text).size() == 1; };
    if (left && right && documents.left.isLaidOut() != documents.right.isLaidOut() &&
        (isOneLine(*left) || isOneLine(*right))) {
        PerSide<DisplayText> stored{searchableText(documents.left), searchableText(documents.right)};
        if (stored.left.revealed != stored.right.revealed) return stored;
    }

    if (left && right && (mayBeEqual || *left != *right))
        return {displayText(documents.left, std::move(*left)),
                displayText(documents.right, std::move(*right))};

    const bool onlyCompressionDiffers =
        documents.left.raw().value_or("") != documents.right.raw().value_or("") &&
        documents.left.content() == documents.right.content();
    PerSide<std::string> dumps;
    for (const WhichSide side : kBothSides) {
        const std::string bytes =
            onlyCompressionDiffers ? documents[side].raw().value_or("") : documents[side].content();
        dumps[side] = hexDump(std::string_view(bytes).substr(0, kMaxComparedHexBytes)).toStdString();
        if (bytes.size() > kMaxComparedHexBytes)
            dumps[side] += '\n' + CompareText::tr("… The rest is not shown.").toStdString();
    }

    return {displayText(documents.left, std::move(dumps.left)),
            displayText(documents.right, std::move(dumps.right))};
}

// A mask can cover more than the secret, such as the rest of a URL, so the preview does not name the secret.
QString textChangeSummary(const PerSide<ValueDocument>& values, const PerSide<DisplayText>& texts) {
    if (texts.left.masked == texts.right.masked && texts.left.revealed != texts.right.revealed)
        return CompareText::tr("masked text differs");

    const auto before = linesOf(texts.left.revealed), after = linesOf(texts.right.revealed);
    const std::vector<Change> changes = changesBetween(before, after);
    const std::optional<std::size_t> counted = countChangedLines(changes);
    if (!counted) return CompareText::tr("too many differences to count");

    const std::size_t lines = *counted;
    if (maskedPartsOf(texts.left.revealed, texts.left.masked) !=
        maskedPartsOf(texts.right.revealed, texts.right.masked))
        return CompareText::tr("%Ln lines differ, including masked text", nullptr, int(lines));

    const QString from = valueLine(values.left, kPreviewCharacters);
    QString to = valueLine(values.right, kPreviewCharacters);
    if (!readableText(values.right)) return to;
    if (before.size() <= 1 && after.size() <= 1 && from != to)
        return withDifferenceCount(transitionText(from, to), texts.left.masked, texts.right.masked);

    QString setting;
    if (lines == 1 && before.size() == after.size())
        setting = settingTransitionText(maskedLinesOf(texts.left)[changes.front().aFrom],
                                        maskedLinesOf(texts.right)[changes.front().bFrom]);
    return !setting.isEmpty() ? setting : CompareText::tr("%Ln lines differ", nullptr, int(lines));
}

} // namespace

QString encodingChangeOf(const PerSide<ValueDocument>& documents) {
    const ValueDecoder known = [&documents](const zk::Buffer& bytes, std::string_view) {
        return bytes == documents.left.raw() ? documents.left : documents.right;
    };
    return fromCore(zk::values::encodingChange({}, documents.left.raw().value_or(""),
                                               documents.right.raw().value_or(""), contentDecoder(known)));
}

QStringList storageChangesOf(const PerSide<ValueDocument>& documents) {
    if (documents.left.raw() == documents.right.raw()) return {};

    QStringList sentences{encodingChangeOf(documents), lineEndingChangeOf(documents)};
    sentences.removeAll(QString());
    return sentences;
}

TextChange textsForComparison(const PerSide<ValueDocument>& documents) {
    QStringList storageChanges = storageChangesOf(documents);
    const bool sameBytes = documents.left.raw().value_or("") == documents.right.raw().value_or("");
    PerSide<DisplayText> texts = renderingsOf(documents, sameBytes || !storageChanges.isEmpty());

    if (!storageChanges.isEmpty() && !lineEndingChangeOf(documents).isEmpty())
        for (const WhichSide side : kBothSides)
            texts[side] = {withLineFeeds(texts[side].revealed), withLineFeeds(texts[side].masked)};
    return {std::move(texts.left), std::move(texts.right), std::move(storageChanges)};
}

std::size_t comparisonCostOf(const zk::Buffer& before, const zk::Buffer& after) {
    return comparisonCostOf((before ? decodingCostOf(*before) : 0) + (after ? decodingCostOf(*after) : 0));
}

std::size_t comparisonCostOf(std::size_t textBytes) {
    constexpr std::size_t kPasses = 8; // Each text is parsed, masked and split into lines several times.
    return kPasses * textBytes;
}

bool needsWholeMask(const std::vector<ValueDocument>& versions, bool showsText) {
    return std::ranges::any_of(versions, [showsText](const ValueDocument& version) {
        const DisplayText text = searchableText(version);
        return text.hasSecret() && (!showsText || text.masked == zk::summary::kMask);
    });
}

QString changeSummary(const PerSide<ValueDocument>& values) {
    TextChange change = textsForComparison(values);
    QStringList parts = std::move(change.storageChanges);
    if (parts.isEmpty() || change.before.revealed != change.after.revealed)
        parts.prepend(textChangeSummary(values, {std::move(change.before), std::move(change.after)}));
    return parts.join(QStringLiteral(" · "));
}

PerSide<AlignedText> alignLines(const TextChange& change) {
    PerSide<AlignedText> aligned = alignLines(change.before, change.after);
    for (const WhichSide side : kBothSides) {
        std::string rows;
        for (const QString& sentence : change.storageChanges)
            rows += (side == WhichSide::Right ? "! " + sentence.toStdString() : std::string()) + '\n';

        AlignedText& text = aligned[side];
        text.text.insert(0, rows);
        text.masked.insert(0, rows);
        text.numbers.insert(text.numbers.begin(), std::size_t(change.storageChanges.size()), 0);
        for (int& row : text.changedRows)
            row += int(change.storageChanges.size());
    }
    return aligned;
}

PerSide<AlignedText> alignLines(const DisplayText& left, const DisplayText& right) {
    const PerSide<std::vector<std::string_view>> lines{linesOf(left.revealed), linesOf(right.revealed)};
    const std::vector<Change> changes = changesBetween(lines.left, lines.right);
    PerSide<std::vector<std::string_view>> hidden{maskedLinesOf(left), maskedLinesOf(right)};
    PerSide<AlignedText> aligned = LineAligner(lines).align(changes);
    PerSide<AlignedText> masked = LineAligner(std::move(hidden)).align(changes);
    for (const WhichSide side : kBothSides)
        aligned[side].masked = std::move(masked[side].text);
    return aligned;
}

} // namespace viv
