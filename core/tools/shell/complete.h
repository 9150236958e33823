// Completion: what may stand where the cursor is.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace zk::shell {

struct CompletionQuery {
    std::string stem;                  // what is written of the word already
    std::string parent;                // not empty: ask for the children of this znode
    std::vector<std::string> commands; // otherwise these words are the candidates
};

// What to complete at the end of `line`: commands in its first word, and after help; options behind a dash,
// what an option is followed by, and paths in the others.
CompletionQuery completionQuery(std::string_view line);

// The children's paths that begin with the stem, sorted.
std::vector<std::string> matchingPaths(const CompletionQuery& query,
                                       const std::vector<std::string>& children);

// Returns the line with its last word extended as far as all candidates agree, and quoted if necessary. A
// single candidate is followed by a space, unless it is a path. There must be at least one candidate, and
// each must start with the stem.
std::string completedLine(std::string_view line, const std::vector<std::string>& candidates);

} // namespace zk::shell
