// Finds the blocks of a YAML text that an editor can fold. The function may be called on any thread.
#pragma once

#include <string_view>
#include <vector>

namespace zk::syntax {

struct FoldedLine {
    int depth = 0; // A block consists of its first line, and of the following lines that are deeper.
    bool startsBlock = false;
    bool isBlank = false; // True for an empty line or a comment, which has the depth of the next line.
};

// Returns an element for each line. The items of a list belong to their key, even if they are not indented.
std::vector<FoldedLine> yamlFolding(std::string_view text);

} // namespace zk::syntax
