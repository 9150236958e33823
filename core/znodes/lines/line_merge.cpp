#include "lines/line_merge.h"

#include "base/assert.h"
#include "lines/key_order.h"
#include "lines/merge_keys.h"

#include <algorithm>
#include <limits>
#include <map>
#include <numeric>
#include <set>
#include <span>

namespace zk::lines {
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

// Divides a range of lines into its settings, each with its nested lines. In a text without names, each line
// is a setting, unless brackets join them.
std::vector<MergePlace::Lines> settingsIn(MergePlace::Lines range, const Lines& lines, const MergeKeys& version,
                                          syntax::Syntax syntax) {
    const auto hasBracket = [syntax](std::string_view line) { return bracketsOpenedBy(line, syntax) != 0; };
    const bool hasBrackets = std::ranges::any_of(std::span(lines).subspan(range.from, range.to - range.from), hasBracket);

    std::vector<MergePlace::Lines> settings;
    for (std::size_t line = range.from; line < range.to; ++line) {
        const LineKey& key = version.keys[line];
        const bool mayStart = key.isNamed || (version.subjects[line] != 0 && !hasBrackets);
        if (settings.empty() || (mayStart && key.depth <= version.keys[settings.back().from].depth))
            settings.push_back({line, line});
        ++settings.back().to;
    }
    return settings;
}

// Returns true if the settings are siblings at this depth, so that any of them can be kept without the others.
bool areAtDepth(const std::vector<MergePlace::Lines>& settings, const MergeKeys& version, std::size_t depth) {
    return std::ranges::all_of(settings, [&](const MergePlace::Lines& setting) {
        const auto keys = std::span(version.keys).subspan(setting.from, setting.to - setting.from);
        return keys.front().depth == depth && std::ranges::min(keys, {}, &LineKey::depth).depth == depth;
    });
}

// Divides the places that only one side has changed into the settings that it has removed and inserted, so
// that a conflict about one of them does not affect the others.
std::vector<MergePlace> withSingleChanges(const std::vector<MergePlace>& places, const PerVersion<MergeKeys>& keys,
                                          const PerVersion<Lines>& lines, syntax::Syntax syntax) {
    const auto& [baseKeys, myKeys, theirKeys] = keys;
    const auto& [baseLines, myLines, theirLines] = lines;
    std::vector<MergePlace> divided;
    for (const MergePlace& place : places) {
        const auto changed = place.byMine ? &MergePlace::mine : &MergePlace::theirs;
        const auto kept = place.byMine ? &MergePlace::theirs : &MergePlace::mine;
        const MergeKeys& changedKeys = place.byMine ? myKeys : theirKeys;
        const auto removed = settingsIn(place.base, baseLines, baseKeys, syntax);
        const auto inserted = settingsIn(place.*changed, place.byMine ? myLines : theirLines, changedKeys, syntax);

        const std::size_t depth = removed.empty() ? 0 : baseKeys.keys[place.base.from].depth;
        const bool areIndependent = removed.empty() || (areAtDepth(removed, baseKeys, depth) && areAtDepth(inserted, changedKeys, depth));
        const bool isOneEdit = removed.size() == 1 && inserted.size() == 1 &&
                               baseKeys.subjects[place.base.from] == changedKeys.subjects[(place.*changed).from];
        if (place.byMine == place.byTheirs || !areIndependent || isOneEdit) {
            divided.push_back(place);
            continue;
        }

        MergePlace part = place;
        (part.*changed).to = (part.*changed).from;
        for (const MergePlace::Lines& setting : removed) {
            const std::size_t from = (place.*kept).from + setting.from - place.base.from;
            part.base = setting;
            part.*kept = {from, from + setting.to - setting.from};
            divided.push_back(part);
        }

        part.base = {place.base.to, place.base.to};
        part.*kept = {(place.*kept).to, (place.*kept).to};
        for (const MergePlace::Lines& setting : inserted) {
            part.*changed = setting;
            divided.push_back(part);
        }
    }
    return divided;
}

// Returns true if each line of the place has the same setting in all three versions.
bool keepsSettingsInPlace(const MergePlace& place, const PerVersion<MergeKeys>& keys) {
    const auto subjectsIn = [](const MergeKeys& version, MergePlace::Lines lines) {
        return std::span(version.subjects).subspan(lines.from, lines.to - lines.from);
    };
    const auto& [baseKeys, myKeys, theirKeys] = keys;
    const auto subjects = subjectsIn(baseKeys, place.base);
    return std::ranges::count(subjects, 0U) == 0 &&
           std::ranges::equal(subjects, subjectsIn(myKeys, place.mine)) &&
           std::ranges::equal(subjects, subjectsIn(theirKeys, place.theirs));
}

// Divides the places in which the sides have only changed values, so that adjacent settings do not conflict.
std::vector<MergePlace> withSingleSettings(const std::vector<MergePlace>& places,
                                           const PerVersion<MergeKeys>& keys,
                                           const PerVersion<Lines>& lines) {
    const auto& [baseLines, myLines, theirLines] = lines;
    std::vector<MergePlace> divided;
    for (const MergePlace& place : places) {
        if (!place.byMine || !place.byTheirs || !keepsSettingsInPlace(place, keys)) {
            divided.push_back(place);
            continue;
        }

        std::size_t mine = place.mine.from, theirs = place.theirs.from;
        for (std::size_t base = place.base.from; base < place.base.to; ++base, ++mine, ++theirs) {
            const bool byMine = myLines[mine] != baseLines[base],
                       byTheirs = theirLines[theirs] != baseLines[base];
            if (byMine || byTheirs)
                divided.push_back(
                    {{base, base + 1}, {mine, mine + 1}, {theirs, theirs + 1}, byMine, byTheirs});
        }
    }
    return divided;
}

// Returns a number for each place. Places have the same number if both sides changed one subject in them.
std::vector<std::size_t> groupsOfPlaces(const std::vector<MergePlace>& places,
                                        const PerVersion<MergeKeys>& keys) {
    struct SubjectChanges {
        std::vector<std::size_t> places;
        bool byMine = false, byTheirs = false;
    };
    std::map<std::size_t, SubjectChanges> changes;
    for (std::size_t index = 0; index < places.size(); ++index) {
        const MergePlace& place = places[index];
        const PerVersion<MergePlace::Lines> ranges{place.base, place.mine, place.theirs};
        for (std::size_t version = 0; version < ranges.size(); ++version)
            for (std::size_t line = ranges[version].from; line < ranges[version].to; ++line) {
                SubjectChanges& found = changes[keys[version].subjects[line]];
                found.places.push_back(index);
                found.byMine |= place.byMine;
                found.byTheirs |= place.byTheirs;
            }
    }
    changes.erase(0);

    std::vector<std::size_t> groups(places.size());
    std::iota(groups.begin(), groups.end(), 0);
    const auto groupOf = [&groups](std::size_t place) {
        while (groups[place] != place)
            place = groups[place] = groups[groups[place]];
        return place;
    };
    for (const auto& [subject, found] : changes)
        if (found.byMine && found.byTheirs)
            for (const std::size_t place : found.places)
                groups[groupOf(place)] = groupOf(found.places.front());

    for (std::size_t place = 0; place < groups.size(); ++place)
        groups[place] = groupOf(place);
    return groups;
}

} // namespace

std::string MergePiece::text() const {
    if (!conflict) return mine;
    switch (chosen) {
    case Side::Base: return base;
    case Side::Mine: return mine;
    case Side::Theirs: return theirs;
    case Side::MineThenTheirs:
        if (mine == base) return theirs;
        if (theirs == base || theirs == mine) return mine;
        return mine + (mine.empty() || mine.ends_with('\n') ? "" : "\n") + theirs;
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
    const PerVersion<Lines> lines{baseLines, mineLines, theirLines};
    const syntax::Syntax syntax = syntax::syntaxOf(base, {});
    const PerVersion<MergeKeys> keys = mergeKeysOf(lines, syntax);
    const auto& [baseKeys, myKeys, theirKeys] = keys;
    std::vector<MergePlace> places = withSingleChanges(
        placesThatDiffer(changesByKey({baseLines, mineLines}, {baseKeys.keys, myKeys.keys}),
                         changesByKey({baseLines, theirLines}, {baseKeys.keys, theirKeys.keys})),
        keys, lines, syntax);
    places = withSingleSettings(places, keys, lines);
    const std::vector<std::size_t> groups = groupsOfPlaces(places, keys);

    std::vector<MergePiece> changed;
    std::set<std::size_t> changedByMine, changedByTheirs, differing;
    for (std::size_t index = 0; index < places.size(); ++index) {
        const MergePlace& place = places[index];
        changed.push_back({true, joined(baseLines, place.base.from, place.base.to),
                           joined(mineLines, place.mine.from, place.mine.to),
                           joined(theirLines, place.theirs.from, place.theirs.to)});
        if (place.byMine) changedByMine.insert(groups[index]);
        if (place.byTheirs) changedByTheirs.insert(groups[index]);
        if (changed.back().mine != changed.back().theirs) differing.insert(groups[index]);
    }

    std::map<std::size_t, std::size_t> conflictOfGroup;
    std::size_t at = 0;
    for (std::size_t index = 0; index < places.size(); ++index) {
        plain(joined(baseLines, at, places[index].base.from));
        at = places[index].base.to;

        const std::size_t group = groups[index];
        MergePiece& piece = changed[index];
        if (changedByMine.contains(group) && changedByTheirs.contains(group) && differing.contains(group)) {
            piece.number = conflictOfGroup.try_emplace(group, conflictOfGroup.size()).first->second;
            pieces_.push_back(std::move(piece));
        } else
            plain(std::move(places[index].byMine ? piece.mine : piece.theirs));
    }
    plain(joined(baseLines, at, baseLines.size()));
    conflicts_ = conflictOfGroup.size();
}

const MergePiece& LineMerge::conflict(std::size_t index) const {
    for (const MergePiece& piece : pieces_)
        if (piece.conflict && piece.number == index) return piece;
    brokenPromise("a conflict that there is", __FILE__, __LINE__);
}

void LineMerge::choose(std::size_t index, Side side) {
    for (MergePiece& piece : pieces_)
        if (piece.conflict && piece.number == index) piece.chosen = side;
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
        if (piece.conflict && piece.number == index) break;
        before += piece.text();
    }
    return int(std::count(before.begin(), before.end(), '\n'));
}

std::vector<int> LineMerge::conflictLines() const {
    std::vector<int> lines;
    int first = 0;
    for (const MergePiece& piece : pieces_) {
        const int count = int(std::ranges::count(piece.text(), '\n'));
        for (int line = first; piece.conflict && line < first + std::max(1, count); ++line)
            lines.push_back(line);
        first += count;
    }
    return lines;
}

} // namespace zk::lines
