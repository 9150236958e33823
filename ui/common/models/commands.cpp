#include "ui/common/models/commands.h"

#include <algorithm>

namespace viv {
namespace {

constexpr int kLetter = 1, kNextTo = 4, kWordBegins = 6;
constexpr int kTogether = kLetter + kNextTo + kWordBegins + 1; // a letter: more than all others can reach

bool beginsWord(const QString& text, qsizetype at) {
    return at == 0 || !text.at(at - 1).isLetterOrNumber() ||
           (text.at(at).isUpper() && text.at(at - 1).isLower());
}

// Returns true if a word of `text` starts with `word`. Chinese has no spaces, so it matches anywhere.
bool hasWordStart(const QString& text, const QString& word) {
    for (qsizetype at = -1; (at = text.indexOf(word, at + 1, Qt::CaseInsensitive)) >= 0;)
        if (beginsWord(text, at) || word.front().script() == QChar::Script_Han) return true;
    return false;
}

// Describes where all typed words occur, in any order. A later enumerator is a better match.
enum class WordMatch { None, Secondary, Keywords, Text };

WordMatch matchWords(const QStringList& words, const Command& entry) {
    const auto startsAWord = [&](const QString& word) {
        return hasWordStart(entry.keywords, word) || hasWordStart(entry.text, word);
    };
    const auto isInText = [&](const QString& word) { return entry.text.contains(word, Qt::CaseInsensitive); };
    // A phrase among the keywords, such as "new connection", is another name for the command.
    const bool isOtherName = words.size() > 1 && hasWordStart(entry.keywords, words.join(u' '));
    if (!entry.isSecondary && (isOtherName || std::ranges::all_of(words, isInText))) return WordMatch::Text;
    if ((entry.keywords.isEmpty() && !entry.isSecondary) || !std::ranges::all_of(words, startsAWord))
        return WordMatch::None;
    return entry.isSecondary ? WordMatch::Secondary : WordMatch::Keywords;
}

} // namespace

std::optional<int> fit(const QString& typed, const QString& text) {
    const QString words = typed.simplified();
    for (qsizetype at = -1; !words.isEmpty() && (at = text.indexOf(words, at + 1, Qt::CaseInsensitive)) >= 0;)
        if (beginsWord(text, at) || text.indexOf(words, at + 1, Qt::CaseInsensitive) < 0)
            return int(words.size()) * kTogether + (beginsWord(text, at) ? kWordBegins : 0);
    int score = 0;
    qsizetype from = 0, last = -2;
    for (const QChar letter : typed) {
        if (letter.isSpace()) continue;
        // The next place that begins a word, where there is one; otherwise the next place at all.
        qsizetype found = -1;
        for (qsizetype at = from; at < text.size(); ++at) {
            if (text.at(at).toCaseFolded() != letter.toCaseFolded()) continue;
            if (found < 0) found = at;
            if (at == last + 1 || beginsWord(text, at)) {
                found = at;
                break;
            }
        }
        if (found < 0) return std::nullopt;
        score += kLetter + (found == last + 1 ? kNextTo : 0) + (beginsWord(text, found) ? kWordBegins : 0);
        last = found;
        from = found + 1;
    }
    return score;
}

Commands::Commands(std::vector<Command> all, QObject* parent)
    : QAbstractListModel(parent), all_(std::move(all)) {
    type({});
}

void Commands::type(const QString& text) {
    const QStringList words = text.split(u' ', Qt::SkipEmptyParts);

    // An unavailable command must not precede an available entry that contains exactly what was typed.
    const bool hasExactMatch = std::ranges::any_of(all_, [phrase = text.simplified()](const Command& entry) {
        return entry.available && entry.text.contains(phrase, Qt::CaseInsensitive);
    });

    // Entries that contain all words, in any order, come first. Only these are listed even if unavailable.
    std::vector<std::pair<std::tuple<bool, WordMatch, bool, int>, std::size_t>> fitting;
    for (std::size_t each = 0; each < all_.size(); ++each) {
        const Command& entry = all_[each];
        const WordMatch match = matchWords(words, entry);
        const auto score =
            entry.isSecondary || match == WordMatch::Keywords ? std::nullopt : fit(text, entry.text);
        const bool hasAllWords = match != WordMatch::None;
        const bool mayLead = hasAllWords && (entry.available || !hasExactMatch);
        if (hasAllWords || (score && entry.available))
            fitting.emplace_back(std::tuple(mayLead, match, entry.available, score.value_or(0)), each);
    }
    // Equally good ones stay in the order in which they were given; of two texts the shorter one says it
    // better.
    std::stable_sort(fitting.begin(), fitting.end(), [&](const auto& a, const auto& b) {
        if (a.first != b.first) return a.first > b.first;
        return !text.isEmpty() && !all_[a.second].isSecondary &&
               all_[a.second].text.size() < all_[b.second].text.size();
    });
    if (fitting.size() > kAtMost) fitting.resize(kAtMost);
    beginResetModel();
    shown_.clear();
    for (const auto& [score, each] : fitting)
        shown_.push_back(each);
    endResetModel();
}

int Commands::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : int(shown_.size());
}

QVariant Commands::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Command& command = at(index.row());
    switch (role) {
    case Qt::DisplayRole: return command.text;
    case Qt::DecorationRole: return command.icon;
    case DetailRole: return command.detail;
    case Qt::AccessibleTextRole:
        return command.detail.isEmpty() ? command.text : tr("%1, %2").arg(command.text, command.detail);
    default: return {};
    }
}

} // namespace viv
