#include "lines/merge_keys.h"

#include "lines/line_blocks.h"
#include "lines/text_matching.h"

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <unordered_map>

namespace zk::lines {
namespace {

constexpr std::size_t kBaseVersion = 0, kMyVersion = 1, kTheirVersion = 2;

using BlockVersions = PerVersion<std::vector<KeyedBlock*>>;

// Returns a name that all entries of a list share. A line without a name, such as "timeout 5;", is named by
// its first word.
std::string mergeNameOf(const KeyedBlock& block) {
    const std::string& name = block.line.name;
    if (name.empty())
        return std::string(block.content.front().substr(0, block.content.front().find_first_of(" \t")));
    return block.line.isListEntry && trimmedLine(name).starts_with('-') ? name.substr(0, name.find('-') + 1)
                                                                        : name;
}

std::map<KeyStep, BlockVersions> groupedForMerge(const BlockVersions& blocks) {
    std::map<KeyStep, BlockVersions> groups;
    for (std::size_t version = 0; version < blocks.size(); ++version)
        for (KeyedBlock* block : blocks[version]) {
            KeyStep step = keyStepOf(*block);
            std::get<1>(step) = mergeNameOf(*block);
            groups[std::move(step)][version].push_back(block);
        }
    return groups;
}

bool isRepeatedInAnyVersion(const BlockVersions& group) {
    return std::ranges::any_of(group, [](const auto& blocks) { return blocks.size() > 1; });
}

// Returns what distinguishes a block from its namesakes, or an empty string if its name is sufficient.
// Returns nothing if only its content can identify it.
std::optional<std::string> identityOf(const KeyedBlock& block, bool hasNamesakes) {
    const bool isInnerElement = block.line.name.starts_with('<') && block.depth > 1;
    if (!hasNamesakes && !block.line.isListEntry && !isInnerElement) return "";
    if (!block.identifier.empty() || block.line.startsDocument) return block.identifier;
    if (isInnerElement && !hasNamesakes)
        return block.line.isListEntry ? std::string(block.content.front()) : "";
    return {};
}

// Returns true if a version has an entry that resembles none of the base.
bool addsEntry(const BlockVersions& list, std::size_t version) {
    PerSide<std::vector<TextBlock>> entries;
    for (const WhichSide side : kBothSides)
        for (const KeyedBlock* block : list[side == WhichSide::Left ? kBaseVersion : version])
            entries[side].push_back(block->content);

    const PerSide<std::vector<std::size_t>> numbers = matchEntries(entries);
    const std::set<std::size_t> known(numbers.left.begin(), numbers.left.end());
    return std::ranges::any_of(numbers.right, [&](std::size_t number) { return !known.contains(number); });
}

// Assigns paths and subjects, level by level. Both are numbers from one sequence.
class MergeNumbering {
  public:
    void numberLevel(const BlockVersions& level) {
        for (const auto& [step, namesakes] : groupedForMerge(level))
            numberNamesakes(namesakes);
    }

    // A comment belongs to the block that contains the next line.
    std::size_t pathOfComment(std::size_t parent, std::string_view text) {
        const auto [found, isNew] = comments_.try_emplace({parent, text}, last_ + 1);
        if (isNew) ++last_;
        return found->second;
    }

    std::size_t subjectOf(const KeyedBlock& block) const {
        const std::string_view text = block.content.front();
        const bool isBracket =
            std::ranges::all_of(text, [](unsigned char byte) { return std::ispunct(byte); });
        if (block.line.isComment || (isBracket && block.content.size() == 1)) return 0;

        const auto list = contestedLists_.find(block.path);
        return list != contestedLists_.end() ? list->second : block.path;
    }

  private:
    void numberNamesakes(const BlockVersions& namesakes) {
        std::map<std::optional<std::string>, BlockVersions> byIdentity;
        for (std::size_t version = 0; version < namesakes.size(); ++version)
            for (KeyedBlock* block : namesakes[version])
                byIdentity[identityOf(*block, isRepeatedInAnyVersion(namesakes))][version].push_back(block);

        for (const auto& [identity, group] : byIdentity) {
            if (identity && !isRepeatedInAnyVersion(group))
                assignPath(group);
            else
                numberByContent(group);
        }
    }

    void numberByContent(const BlockVersions& list) {
        std::map<TextBlock, BlockVersions> byContent;
        for (std::size_t version = 0; version < list.size(); ++version)
            for (KeyedBlock* block : list[version])
                byContent[block->content][version].push_back(block);

        std::vector<std::size_t> changedPaths;
        bool bothChangedOneEntry = false;
        for (const auto& [content, group] : byContent) {
            const std::size_t path = assignPath(group);
            if (std::ranges::any_of(group, [](const auto& blocks) { return blocks.empty(); }))
                changedPaths.push_back(path);
            if (group[kMyVersion].empty() && group[kTheirVersion].empty()) bothChangedOneEntry = true;
        }

        // Any two changed entries of such a list may be versions of one entry, so they get one subject.
        const bool isContested =
            bothChangedOneEntry ||
            (changedPaths.size() > 1 && addsEntry(list, kMyVersion) && addsEntry(list, kTheirVersion));
        if (isContested)
            for (const std::size_t path : changedPaths)
                contestedLists_[path] = changedPaths.front();
    }

    std::size_t assignPath(const BlockVersions& group) {
        ++last_;
        for (const auto& blocks : group)
            for (KeyedBlock* block : blocks)
                block->path = last_;
        return last_;
    }

    std::size_t last_ = 0;
    std::map<std::pair<std::size_t, std::string_view>, std::size_t> comments_;
    std::unordered_map<std::size_t, std::size_t> contestedLists_; // Maps an entry's path to its subject.
};

} // namespace

PerVersion<MergeKeys> mergeKeysOf(const PerVersion<std::vector<std::string_view>>& lines,
                                  syntax::Syntax syntax) {
    PerVersion<std::vector<KeyedBlock>> blocks;
    std::map<std::size_t, BlockVersions> byDepth;
    for (std::size_t version = 0; version < lines.size(); ++version) {
        blocks[version] = keyedBlocksOf(lines[version], syntax);
        for (KeyedBlock& block : blocks[version])
            if (!block.line.isComment) byDepth[block.depth][version].push_back(&block);
    }

    MergeNumbering numbering;
    for (const auto& [depth, level] : byDepth)
        numbering.numberLevel(level);

    PerVersion<MergeKeys> found;
    for (std::size_t version = 0; version < lines.size(); ++version) {
        auto& [keys, subjects] = found[version];
        keys.resize(lines[version].size());
        subjects.resize(keys.size());

        LineKey next;
        for (std::size_t index = keys.size(); index-- > 0;) {
            const KeyedBlock& block = blocks[version][index];
            if (block.line.isComment)
                next = {numbering.pathOfComment(next.parent, block.content.front()), next.parent, next.depth};
            else
                next = {block.path, std::get<0>(keyStepOf(block)), block.depth, !block.line.name.empty()};
            keys[index] = next;
            subjects[index] = numbering.subjectOf(block);
        }
    }
    return found;
}

} // namespace zk::lines
