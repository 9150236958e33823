#include "ui/value/models/line_keys.h"

#include "ui/bridge/text.h"
#include "ui/value/models/line_outline.h"
#include "ui/value/models/text_matching.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace viv {
namespace {

constexpr std::size_t kComparedLevels = 8; // Lines that are nested more deeply do not identify a block.

// A line with the lines that it encloses.
struct KeyedBlock {
    LinePlace line;
    WhichSide side = {};
    KeyedBlock* parent = nullptr; // It is null for a document and for a comment.
    std::size_t depth = 0;
    std::vector<std::string_view> content = {}; // Its lines, without their indentation and final commas.
    std::string identifier = {};
    std::string label = {}; // It distinguishes the block from others that have the same name.
    std::size_t path = 0;
};

// Returns the first "id", "name" or "key" in a line, with its value.
std::string identifierIn(std::string_view line) {
    static const QRegularExpression kIdentifier(
        QStringLiteral(R"re((?<![\w./-])(id|name|key)"?\s*[:=>]\s*("[^"]*"|'[^']*'|[^,<}]+))re"));
    return kIdentifier.match(fromUtf8(line)).captured().toStdString();
}

// Gives each block the identifier in its own line, or else that of its first child that is one.
void findIdentifiers(std::vector<KeyedBlock>& blocks, const std::vector<std::string_view>& lines) {
    std::size_t document = lines.size();
    for (std::size_t index = 0; index < lines.size(); ++index) {
        const LinePlace& line = blocks[index].line;
        if (line.startsDocument) document = index;
        if (line.name.empty()) continue;

        const std::string_view text = trimmedLine(lines[index]);
        blocks[index].identifier = identifierIn(text);

        const std::string_view name = std::string_view(line.name).substr(
            std::min(line.name.size(), line.name.find_first_not_of(" \"<")));
        std::string& ofParent = blocks[line.parent].identifier;
        if (ofParent.empty() && (name == "id" || name == "name" || name == "key"))
            ofParent = blocks[index].identifier;

        // Spring identifies the documents of a YAML file by their profiles.
        const bool isProfile =
            name == "profiles" || name.ends_with("on-profile") || name == "spring.profiles";
        if (isProfile && !text.ends_with(':')) blocks[document].identifier = text;
    }
}

// Returns one block for each line, followed by one for the first document.
std::vector<KeyedBlock> keyedBlocksOf(const std::vector<std::string_view>& lines, zk::syntax::Syntax syntax,
                                      WhichSide side) {
    std::vector<KeyedBlock> blocks;
    for (LinePlace& line : lineOutlineOf(lines, syntax))
        blocks.push_back({.line = std::move(line), .side = side});
    blocks.push_back({.line = {.startsDocument = true}, .side = side});
    findIdentifiers(blocks, lines);

    for (KeyedBlock& block : blocks) {
        if (block.line.startsDocument) block.line.name = "---";
        if (block.line.startsDocument || block.line.isComment) continue;

        block.parent = &blocks[block.line.parent];
        block.depth = block.parent->depth + 1;
    }

    for (std::size_t index = 0; index < lines.size(); ++index) {
        std::string_view text = trimmedLine(lines[index]);
        if (text.ends_with(',')) text.remove_suffix(1);

        KeyedBlock* block = &blocks[index];
        for (std::size_t level = 0; block != nullptr && level < kComparedLevels; ++level) {
            block->content.push_back(text);
            block = block->parent;
        }
    }

    for (KeyedBlock& block : blocks)
        if (block.line.name.empty() && block.content.size() > 1) block.line.name = block.content.front();
    return blocks;
}

// The path of a block's parent, and the block's name and label.
using KeyStep = std::tuple<std::size_t, std::string, std::string>;
using Namesakes = PerSide<std::vector<KeyedBlock*>>;

KeyStep keyStepOf(const KeyedBlock& block) {
    return {block.parent != nullptr ? block.parent->path : 0, block.line.name, block.label};
}

std::map<KeyStep, Namesakes> groupedByKey(const std::vector<KeyedBlock*>& blocks) {
    std::map<KeyStep, Namesakes> groups;
    for (KeyedBlock* block : blocks)
        groups[keyStepOf(*block)][block->side].push_back(block);
    return groups;
}

bool isRepeated(const Namesakes& blocks) {
    return blocks.left.size() > 1 || blocks.right.size() > 1;
}

void labelByContent(const Namesakes& blocks) {
    PerSide<std::vector<TextBlock>> contents;
    for (const WhichSide side : kBothSides)
        for (const KeyedBlock* block : blocks[side])
            contents[side].emplace_back(block->content);

    const PerSide<std::vector<std::size_t>> numbers = matchTexts(contents);
    for (const WhichSide side : kBothSides)
        for (std::size_t index = 0; index < blocks[side].size(); ++index)
            blocks[side][index]->label += '\n' + std::to_string(numbers[side][index]);
}

// Labels the blocks of one depth whose names do not identify them.
void labelNamesakes(const std::vector<KeyedBlock*>& blocks) {
    for (const auto& [step, group] : groupedByKey(blocks))
        for (const WhichSide side : kBothSides)
            for (KeyedBlock* block : group[side])
                if (block->line.isListEntry || isRepeated(group)) block->label = block->identifier;

    for (const auto& [step, group] : groupedByKey(blocks))
        if (isRepeated(group) || std::get<1>(step).empty()) labelByContent(group);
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
        if (left > firstRemoved) changes.push_back({firstRemoved, left, right, right});

        while (right < block.bTo && !removalIsNext())
            ++right;
        if (right > firstAdded) changes.push_back({left, left, firstAdded, right});
    }
}

} // namespace

PerSide<std::vector<LineKey>> lineKeysOf(const PerSide<std::vector<std::string_view>>& lines,
                                         zk::syntax::Syntax syntax) {
    PerSide<std::vector<KeyedBlock>> blocks;
    std::map<std::size_t, std::vector<KeyedBlock*>> byDepth;
    for (const WhichSide side : kBothSides) {
        blocks[side] = keyedBlocksOf(lines[side], syntax, side);
        for (KeyedBlock& block : blocks[side])
            byDepth[block.depth].push_back(&block);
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

} // namespace viv
