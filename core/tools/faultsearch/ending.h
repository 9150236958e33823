// An Ending describes how a failed run ended, so that runs which ended alike can be reported together.
//
// The command can be any test runner, so its output is the only evidence. A line that a passing run has
// printed as often is not evidence. Two runs count as different if any of their last lines differ: a report
// may then show one problem twice, but does not hide one behind another. The functions may be called on any
// thread.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace zk::faultsearch {

struct OutputLine {
    std::string text; // The line, without the spaces around it.
    std::string key;  // The text, without the parts that vary between runs, such as times and addresses.
    bool isIndented = false;
    bool namesError = false; // True if the line states an exception, a panic or a failed assertion.
};

// The number of times that each key of a line has occurred.
using LineCounts = std::map<std::string, std::size_t>;

struct Ending {
    // The kinds are in the order of their importance.
    enum class Kind {
        Hang,
        Other,           // This may be a wrong result.
        ConnectionError, // Every error is a lost connection or an expired session that reached the caller.
    };

    Kind kind = Kind::Other;
    std::string headline = {};            // The most important error, or else how the command ended.
    std::vector<std::string> errors = {}; // The lines that state why it failed. A hang or a crash has none.
    std::string key = {};                 // It is equal for runs that ended alike.
};

// Returns a client's text without colour codes, and without anything that is invalid in JSON or XML.
std::string reportable(std::string_view text);
// Returns the lines of a command's output that may name errors, and its last lines.
std::vector<OutputLine> notableLines(std::string_view output);
// `status` is empty if the command timed out. `harmless` has the highest count of each line in a passing run.
Ending endingOf(std::optional<int> status, const std::vector<OutputLine>& lines, const LineCounts& harmless);

} // namespace zk::faultsearch
