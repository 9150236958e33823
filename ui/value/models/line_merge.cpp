#include "ui/value/models/line_merge.h"

#include "base/assert.h"
#include "ui/value/models/line_keys.h"

#include <algorithm>
#include <limits>

namespace viv {
namespace {

using Lines = std::vector<std::string_view>;

std::string joined(const Lines& lines, std::size_t from, std::size_t to) {
    std::string text;
    for (std::size_t i = from; i < to; ++i)
        text += lines[i];
    return text;
}

// How far this side is ahead of the base behind a change.
std::ptrdiff_t shiftBehind(const Change& change) {
    return std::ptrdiff_t(change.bTo) - std::ptrdiff_t(change.aTo);
}

} // namespace

std::string MergePiece::text() const {
    if (!conflict) return mine;
    switch (chosen) {
    case Side::Base: return base;
    case Side::Mine: return mine;
    case Side::Theirs: return theirs;
    case Side::MineThenTheirs: return mine + (mine.empty() || mine.ends_with('\n') ? "" : "\n") + theirs;
    }
    return mine;
}

std::vector<MergePlace> placesThatDiffer(const std::vector<Change>& mine, const std::vector<Change>& theirs) {
    constexpr std::size_t kNone = std::numeric_limits<std::size_t>::max();
    std::vector<MergePlace> places;
    std::ptrdiff_t mineShift = 0, theirShift = 0;
    const auto moved = [](std::size_t line, std::ptrdiff_t by) {
        return std::size_t(std::ptrdiff_t(line) + by);
    };
    for (std::size_t i = 0, j = 0; i < mine.size() || j < theirs.size();) {
        // The next stretch of the base that a change touches, grown by all changes that overlap it or meet
        // it.
        const std::size_t from =
            std::min(i < mine.size() ? mine[i].aFrom : kNone, j < theirs.size() ? theirs[j].aFrom : kNone);
        std::size_t to = from;
        const std::size_t firstMine = i, firstTheirs = j;
        for (bool grown = true; grown;) {
            grown = false;
            if (i < mine.size() && mine[i].aFrom <= to) to = std::max(to, mine[i++].aTo), grown = true;
            if (j < theirs.size() && theirs[j].aFrom <= to) to = std::max(to, theirs[j++].aTo), grown = true;
        }
        const std::ptrdiff_t mineAfter = i > firstMine ? shiftBehind(mine[i - 1]) : mineShift;
        const std::ptrdiff_t theirAfter = j > firstTheirs ? shiftBehind(theirs[j - 1]) : theirShift;
        places.push_back({{from, to},
                          {moved(from, mineShift), moved(to, mineAfter)},
                          {moved(from, theirShift), moved(to, theirAfter)},
                          i > firstMine,
                          j > firstTheirs});
        mineShift = mineAfter, theirShift = theirAfter;
    }
    return places;
}

LineMerge::LineMerge(std::string_view base, std::string_view mine, std::string_view theirs) {
    const Lines baseLines = linesOf(base), mineLines = linesOf(mine), theirLines = linesOf(theirs);
    const auto plain = [&](std::string text) {
        if (!text.empty()) pieces_.push_back({false, {}, std::move(text), {}, Side::Mine});
    };
    // Lines are compared with their blocks, so that an edit cannot move to an equal line of another block.
    const auto changesTo = [&, syntax = zk::syntax::syntaxOf(base, {})](const Lines& changed) {
        const PerSide<Lines> lines{baseLines, changed};
        return changesByKey(lines, lineKeysOf(lines, syntax));
    };
    std::size_t at = 0;
    for (const MergePlace& place : placesThatDiffer(changesTo(mineLines), changesTo(theirLines))) {
        plain(joined(baseLines, at, place.base.from));
        at = place.base.to;
        std::string my = joined(mineLines, place.mine.from, place.mine.to),
                    their = joined(theirLines, place.theirs.from, place.theirs.to);
        if (!place.byTheirs || my == their)
            plain(std::move(my));
        else if (!place.byMine)
            plain(std::move(their));
        else
            pieces_.push_back({true, joined(baseLines, place.base.from, place.base.to), std::move(my),
                               std::move(their), Side::Mine});
    }
    plain(joined(baseLines, at, baseLines.size()));
}

std::size_t LineMerge::conflicts() const {
    return std::size_t(
        std::count_if(pieces_.begin(), pieces_.end(), [](const MergePiece& each) { return each.conflict; }));
}

const MergePiece& LineMerge::conflict(std::size_t index) const {
    for (const MergePiece& piece : pieces_)
        if (piece.conflict && index-- == 0) return piece;
    zk::brokenPromise("a conflict that there is", __FILE__, __LINE__);
}

void LineMerge::choose(std::size_t index, Side side) {
    for (MergePiece& piece : pieces_)
        if (piece.conflict && index-- == 0) piece.chosen = side;
}

std::string LineMerge::text() const {
    std::size_t size = 0;
    for (const MergePiece& piece : pieces_)
        size += piece.mine.size() + piece.theirs.size();

    // The text can have many megabytes, and the GUI thread waits for it, so it is copied only once.
    std::string text;
    text.reserve(size);
    for (const MergePiece& piece : pieces_)
        if (piece.conflict)
            text += piece.text();
        else
            text += piece.mine;
    return text;
}

int LineMerge::lineOf(std::size_t index) const {
    std::string before;
    for (const MergePiece& piece : pieces_) {
        if (piece.conflict && index-- == 0) break;
        before += piece.text();
    }
    return int(std::count(before.begin(), before.end(), '\n'));
}

} // namespace viv
