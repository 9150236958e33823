// Describes errors in the YAML syntax of a file. The functions may be called on any thread.
#pragma once

#include "yaml/yaml_tree.h"

#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace zk::yaml {

// Returns the first syntax error in any document of the text, at the position that libyaml reports.
std::optional<Fault> findSyntaxError(std::string_view text);

// Returns the line on which the content of a second document starts, or 0 if there is none.
int lineOfSecondDocument(std::string_view text);

// Returns the lines that look like a list item or like one of the keys, but that YAML does not read that way:
// their indentation has a full-width or invisible character, their colon is full-width, a space is missing,
// or their dashes are not aligned. It also returns Markdown code fences, which are easily copied with an
// example. Tabs in the indentation count only if `withTabs` is true, because they are valid inside brackets.
std::vector<Fault> findMistypedLines(std::string_view text, std::span<const std::string_view> keys,
                                     bool withTabs);

} // namespace zk::yaml
