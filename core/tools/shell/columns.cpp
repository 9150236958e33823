#include "shell/columns.h"

#include "base/characters.h"
#include "base/parse.h"

#include <algorithm>
#include <utility>

namespace zk::shell {

std::string alignedColumns(const std::vector<std::vector<std::string>>& rows) {
    std::vector<std::size_t> widths(rows.empty() ? 0 : rows.front().size());
    for (const std::vector<std::string>& row : rows)
        for (std::size_t column = 0; column < widths.size(); ++column)
            widths[column] = std::max(widths[column], displayWidth(row[column]));

    std::string text;
    for (const std::vector<std::string>& row : rows)
        for (std::size_t column = 0; column < widths.size(); ++column) {
            const bool isLast = column + 1 == widths.size();
            text += row[column];
            text += isLast ? "\n" : std::string(widths[column] - displayWidth(row[column]) + 2, ' ');
        }
    return text;
}

std::string wrappedAfter(const std::string& start, std::string_view words, std::size_t width) {
    std::string text, line = start;
    for (const std::string_view word : listItems(words, ' ')) {
        const bool isFirst = line.size() == start.size();
        if (!isFirst && line.size() + 1 + word.size() > width)
            text += std::exchange(line, std::string(start.size(), ' ')) + "\n";
        else if (!isFirst)
            line += ' ';
        line += word;
    }
    return text + line + "\n";
}

} // namespace zk::shell
