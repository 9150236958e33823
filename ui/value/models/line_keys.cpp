#include "ui/value/models/line_keys.h"

#include "ui/bridge/text.h"
#include "ui/value/models/line_outline.h"

#include <QHashFunctions>
#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace viv {
namespace {

// A line with the lines that it encloses.
struct KeyedBlock {
    LinePlace line;
    WhichSide side = {};
    const KeyedBlock* parent = nullptr; // It is null for a document and for a comment.
    std::size_t depth = 0;
    std::string identifier = {};
    std::size_t contentHash = 0;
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

    for (std::size_t index = lines.size(); index-- > 0;) {
        KeyedBlock& block = blocks[index];
        if (block.parent == nullptr) continue;

        std::string_view text = trimmedLine(lines[index]);
        if (text.ends_with(',')) text.remove_suffix(1);
        const bool hasChildren = block.contentHash != 0;
        if (hasChildren && block.line.name.empty()) block.line.name = text;

        block.contentHash = qHashBits(text.data(), text.size(), block.contentHash);
        std::size_t& ofParent = blocks[block.line.parent].contentHash;
        ofParent = qHashMulti(ofParent, block.contentHash);
    }
    return blocks;
}

using KeyStep = std::pair<std::size_t, std::string>; // The path of a block's parent, and the block's name.

KeyStep keyStepOf(const KeyedBlock& block) {
    return {block.parent != nullptr ? block.parent->path : 0, block.line.name};
}

// Returns the names that occur more than once in one block of either text.
std::set<KeyStep> repeatedNames(const std::vector<KeyedBlock*>& blocks) {
    PerSide<std::set<KeyStep>> seen;
    std::set<KeyStep> repeated;
    for (const KeyedBlock* block : blocks)
        if (!block->line.name.empty() && !seen[block->side].insert(keyStepOf(*block)).second)
            repeated.insert(keyStepOf(*block));
    return repeated;
}

// Extends the names of blocks of one depth until they are unambiguous.
void distinguishNames(const std::vector<KeyedBlock*>& blocks) {
    std::set<KeyStep> repeated = repeatedNames(blocks);
    for (KeyedBlock* block : blocks)
        if (block->line.isListEntry || repeated.contains(keyStepOf(*block)))
            block->line.name += '\n' + block->identifier;

    repeated = repeatedNames(blocks);
    for (KeyedBlock* block : blocks)
        if (repeated.contains(keyStepOf(*block)))
            block->line.name += '\n' + std::to_string(block->contentHash);
}

} // namespace

PerSide<std::vector<LineKey>> lineKeysOf(const PerSide<std::vector<std::string_view>>& lines,
                                         zk::syntax::Syntax syntax) {
    PerSide<std::vector<KeyedBlock>> blocks;
    std::map<std::size_t, std::vector<KeyedBlock*>> byDepth;
    for (const WhichSide side : kBothSides) {
        blocks[side] = keyedBlocksOf(lines[side], syntax, side);
        for (KeyedBlock& block : blocks[side])
            if (!block.line.isComment) byDepth[block.depth].push_back(&block);
    }

    std::map<KeyStep, std::size_t> paths;
    for (const auto& [depth, level] : byDepth) {
        distinguishNames(level);
        for (KeyedBlock* block : level)
            block->path = paths.try_emplace(keyStepOf(*block), paths.size() + 1).first->second;
    }

    PerSide<std::vector<LineKey>> keys;
    for (const WhichSide side : kBothSides)
        for (std::size_t index = 0; index < lines[side].size(); ++index) {
            const KeyedBlock& block = blocks[side][index];
            keys[side].push_back({block.path, keyStepOf(block).first, !block.line.name.empty()});
        }
    return keys;
}

} // namespace viv
