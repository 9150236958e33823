// Finds the block that each line of a text belongs to, and the name of its setting. The text need not be
// valid, so templates have an outline too. The function may be called on any thread.
#pragma once

#include "syntax/structured_text.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace zk::lines {

struct LinePlace {
    // The index of the line that opens the enclosing block, or the number of lines at the top level.
    std::size_t parent = 0;
    std::string name = {};       // It is empty if the line names no setting.
    bool isComment = false;      // An empty line is a comment too.
    bool isListEntry = false;    // The name does not distinguish the line from other entries of its list.
    bool startsDocument = false; // The line is the separator between two YAML documents.
};

// Returns one element for each line. Plain text is divided by its indentation and by "[section]" lines.
std::vector<LinePlace> lineOutlineOf(const std::vector<std::string_view>& lines, syntax::Syntax syntax);

// Replaces each byte of the comments in a JSON text with a space, except for line feeds.
std::string blankJsonComments(std::string_view text);

// Returns the line without the white space around it.
std::string_view trimmedLine(std::string_view line);

} // namespace zk::lines
