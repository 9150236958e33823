#include "syntax/yaml_folding.h"

#include "base/parse.h"

namespace zk::syntax {

std::vector<FoldedLine> yamlFolding(std::string_view text) {
    std::vector<FoldedLine> lines;
    for (const std::string_view line : splitAt(text, '\n')) {
        const std::string_view content = trimmed(line);
        if (content.empty() || content.starts_with('#')) {
            lines.push_back({.isBlank = true});
            continue;
        }

        const bool isItem = content == "-" || content.starts_with("- ");
        lines.push_back({.depth = 2 * int(line.find_first_not_of(' ')) + (isItem ? 1 : 0)});
    }

    int next = 0;
    for (auto line = lines.rbegin(); line != lines.rend(); ++line) {
        if (line->isBlank) line->depth = next;
        line->startsBlock = line->depth < next;
        next = line->depth;
    }
    return lines;
}

} // namespace zk::syntax
