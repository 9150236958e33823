// The blocks of a text, with the names and identifiers from which Compare and the merge derive their keys.
// The functions may be called on any thread.
#pragma once

#include "lines/line_diff.h"
#include "lines/line_outline.h"

#include <tuple>

namespace zk::lines {

// A line with the lines that it encloses.
struct KeyedBlock {
    LinePlace line;
    KeyedBlock* parent = nullptr; // It is null for a document and for a comment.
    std::size_t depth = 0;
    std::vector<std::string_view> content = {}; // Its lines, without their indentation and final commas.
    std::string identifier = {};                // Its "id", "name", "key" or "interface", if it has one.
    std::string label = {}; // It distinguishes the block from others that have the same name.
    std::size_t path = 0;
    WhichSide side = {};
};

// Returns one block for each line, followed by one for the first document. The blocks point to each other and
// into `lines`, so the result must not be copied. The caller sets their labels, paths and sides.
std::vector<KeyedBlock> keyedBlocksOf(const std::vector<std::string_view>& lines, syntax::Syntax syntax);

// The path of a block's parent, and the block's name and label.
using KeyStep = std::tuple<std::size_t, std::string, std::string>;
KeyStep keyStepOf(const KeyedBlock& block);

} // namespace zk::lines
