#include "lines/line_blocks.h"

#include "matching/matcher.h"

#include <algorithm>

namespace zk::lines {
namespace {

constexpr std::size_t kComparedLevels = 8; // Lines that are nested more deeply do not identify a block.

// Returns the first identifying setting in a line, as "name=value" without quotation marks.
std::string identifierIn(std::string_view line) {
    constexpr const char* kExpression =
        R"re((?<![A-Za-z0-9_./-])(id|name|key|interface)"?\s*[:=>]\s*(?|"([^"]*)"|'([^']*)'|([^,<}]+)))re";
    static const auto kMatcher = matching::Matcher::compile({.text = kExpression, .isRegex = true}).value();

    std::string identifier;
    const auto textOf = [line](matching::Range group) {
        return std::string(trimmedLine(line.substr(group.begin, group.end - group.begin)));
    };
    // A line that takes too long to search has no identifier.
    (void)kMatcher.forEachMatch(line, [&](std::span<const matching::Range> groups) {
        identifier = textOf(groups[1]) + '=' + textOf(groups[2]);
        return false;
    });
    return identifier;
}

// Returns true for "scheme:id permissions", which is identified by its scheme and ID.
bool isAclLine(std::string_view text) {
    const std::size_t last = text.rfind(' ');
    return last != std::string_view::npos && text.find(':') < last &&
           text.find(": ") == std::string_view::npos &&
           text.find_first_not_of("cdrwa", last + 1) == std::string_view::npos;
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
        if (ofParent.empty() && (name == "id" || name == "name" || name == "key" || name == "interface"))
            ofParent = blocks[index].identifier;

        if (isAclLine(text)) blocks[index].identifier = text.substr(0, text.rfind(' '));

        // Solr gives all entries of a list the same attribute, and names each in <str name="name">.
        if (name == "str" && blocks[index].identifier == "name=name") ofParent += text;

        // Spring identifies the documents of a YAML file by their profiles.
        const bool isProfile =
            name == "profiles" || name.ends_with("on-profile") || name == "spring.profiles";
        if (isProfile && !text.ends_with(':')) blocks[document].identifier = text;
    }
}

} // namespace

std::vector<KeyedBlock> keyedBlocksOf(const std::vector<std::string_view>& lines, syntax::Syntax syntax) {
    std::vector<KeyedBlock> blocks;
    for (LinePlace& line : lineOutlineOf(lines, syntax))
        blocks.push_back({.line = std::move(line)});
    blocks.push_back({.line = {.startsDocument = true}});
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

KeyStep keyStepOf(const KeyedBlock& block) {
    return {block.parent != nullptr ? block.parent->path : 0, block.line.name, block.label};
}

} // namespace zk::lines
