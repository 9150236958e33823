#include "ui/value/models/shortened_lines.h"

#include "lines/line_diff.h"
#include "lines/line_excerpt.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace viv {
namespace {

struct OmissionNote {
    Q_DECLARE_TR_FUNCTIONS(OmissionNote)
};

std::string noteOf(const zk::lines::Gap& gap) {
    if (gap.aFrom == gap.aTo) return {};

    const QString note = gap.hasChanges ? OmissionNote::tr("[… %1 omitted, with more changes …]")
                                        : OmissionNote::tr("[… %1 omitted …]");
    return note.arg(sizeText(qint64(gap.aTo - gap.aFrom))).toStdString();
}

// Both versions get the same notes, so that a view does not mark them as changed words.
void appendExcerpts(ShortenedLines& shortened, std::string_view line, std::string_view other) {
    zk::lines::Gap previous;
    for (const zk::lines::Gap& gap : zk::lines::gapsOfExcerpt(line, other)) {
        const std::string note = noteOf(gap);
        shortened.text.append(line.substr(previous.aTo, gap.aFrom - previous.aTo)).append(note);
        shortened.counterpart.append(other.substr(previous.bTo, gap.bFrom - previous.bTo)).append(note);
        if (!note.empty())
            shortened.notes.push_back({shortened.text.size() - note.size(), shortened.text.size()});
        previous = gap;
    }
    shortened.text += line.substr(previous.aTo);
    shortened.counterpart += other.substr(previous.bTo);
}

} // namespace

ShortenedLines shortenLongLines(std::string_view text, std::string_view counterpart, std::size_t maxBytes) {
    const auto lines = zk::lines::linesOf(text), others = zk::lines::linesOf(counterpart);
    ShortenedLines shortened;
    for (std::size_t row = 0; row < lines.size(); ++row) {
        const std::string_view line = lines[row], other = row < others.size() ? others[row] : line;
        if (std::max(line.size(), other.size()) > maxBytes) {
            appendExcerpts(shortened, line, other);
        } else {
            shortened.text += line;
            shortened.counterpart += other;
        }
    }
    return shortened;
}

} // namespace viv
