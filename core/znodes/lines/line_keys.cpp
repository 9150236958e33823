#include "lines/line_keys.h"

#include "lines/line_blocks.h"
#include "lines/text_matching.h"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace zk::lines {
namespace {

using Namesakes = PerSide<std::vector<KeyedBlock*>>;

std::map<KeyStep, Namesakes> groupedByKey(const std::vector<KeyedBlock*>& blocks) {
    std::map<KeyStep, Namesakes> groups;
    for (KeyedBlock* block : blocks)
        groups[keyStepOf(*block)][block->side].push_back(block);
    return groups;
}

bool isRepeated(const Namesakes& blocks) {
    return blocks.left.size() > 1 || blocks.right.size() > 1;
}

void labelByContent(const Namesakes& blocks, bool areNamed) {
    PerSide<std::vector<TextBlock>> contents;
    for (const WhichSide side : kBothSides)
        for (const KeyedBlock* block : blocks[side])
            contents[side].emplace_back(block->content);

    const PerSide<std::vector<std::size_t>> numbers =
        areNamed ? matchEntries(contents) : matchTexts(contents);
    for (const WhichSide side : kBothSides)
        for (std::size_t index = 0; index < blocks[side].size(); ++index)
            blocks[side][index]->label += '\n' + std::to_string(numbers[side][index]);
}

// Returns the first word of a line such as "timeout 5;", or an empty string for any other block.
std::string_view directiveOf(const KeyedBlock& block) {
    if (!block.line.name.empty() || block.line.isComment) return {};

    const std::size_t space = block.content.front().find_first_of(" \t");
    return block.content.front().substr(0, space == std::string_view::npos ? 0 : space);
}

// Labels the blocks of one depth whose names do not identify them.
void labelNamesakes(const std::vector<KeyedBlock*>& blocks) {
    for (const auto& [step, group] : groupedByKey(blocks))
        for (const WhichSide side : kBothSides)
            for (KeyedBlock* block : group[side]) {
                if (block->line.isListEntry || isRepeated(group)) block->label = block->identifier;
                block->label += directiveOf(*block);
            }

    for (const auto& [step, group] : groupedByKey(blocks)) {
        const bool areNamed = !std::get<1>(step).empty();
        if (isRepeated(group) || !areNamed) labelByContent(group, areNamed);
    }
}

// The deeper line comes first, because a line with less depth ends the block that the other one belongs to.
void appendRemovalsAndAdditions(std::vector<Change>& changes, const Change& block,
                                const PerSide<std::vector<LineKey>>& keys) {
    std::size_t left = block.aFrom, right = block.bFrom;
    const auto removalIsNext = [&] {
        return left < block.aTo && (right == block.bTo || keys.left[left].depth >= keys.right[right].depth);
    };

    while (left < block.aTo || right < block.bTo) {
        const std::size_t firstRemoved = left, firstAdded = right;
        while (removalIsNext())
            ++left;
        if (left > firstRemoved) changes.push_back({firstRemoved, left, right, right, block.isCoarse});

        while (right < block.bTo && !removalIsNext())
            ++right;
        if (right > firstAdded) changes.push_back({left, left, firstAdded, right, block.isCoarse});
    }
}

} // namespace

PerSide<std::vector<LineKey>> lineKeysOf(const PerSide<std::vector<std::string_view>>& lines,
                                         syntax::Syntax syntax) {
    PerSide<std::vector<KeyedBlock>> blocks;
    std::map<std::size_t, std::vector<KeyedBlock*>> byDepth;
    for (const WhichSide side : kBothSides) {
        blocks[side] = keyedBlocksOf(lines[side], syntax);
        for (KeyedBlock& block : blocks[side]) {
            block.side = side;
            byDepth[block.depth].push_back(&block);
        }
    }

    std::map<KeyStep, std::size_t> paths;
    for (const auto& [depth, level] : byDepth) {
        labelNamesakes(level);
        for (KeyedBlock* block : level)
            block->path = paths.try_emplace(keyStepOf(*block), paths.size() + 1).first->second;
    }

    PerSide<std::vector<LineKey>> keys;
    for (const WhichSide side : kBothSides) {
        keys[side].resize(lines[side].size());
        std::size_t depth = 0;
        for (std::size_t index = lines[side].size(); index-- > 0;) {
            const KeyedBlock& block = blocks[side][index];
            if (!block.line.isComment) depth = block.depth;
            keys[side][index] = {block.path, std::get<0>(keyStepOf(block)), depth, !block.line.name.empty()};
        }
    }
    return keys;
}

std::vector<Change> changesByKey(const PerSide<std::vector<std::string_view>>& lines,
                                 const PerSide<std::vector<LineKey>>& keys) {
    PerSide<std::vector<std::string>> paths;
    for (const WhichSide side : kBothSides)
        for (const LineKey& key : keys[side])
            paths[side].push_back(std::to_string(key.path));

    std::vector<Change> changes;
    std::size_t left = 0, right = 0;
    const auto pairLinesUntil = [&](std::size_t end) {
        for (; left < end; ++left, ++right)
            if (lines.left[left] != lines.right[right]) changes.push_back({left, left + 1, right, right + 1});
    };
    for (const Change& block :
         changesBetween({paths.left.begin(), paths.left.end()}, {paths.right.begin(), paths.right.end()})) {
        pairLinesUntil(block.aFrom);
        appendRemovalsAndAdditions(changes, block, keys);
        left = block.aTo;
        right = block.bTo;
    }
    pairLinesUntil(lines.left.size());
    return changes;
}

} // namespace zk::lines
