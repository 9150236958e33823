// Declares the code shared by the subcommands of viv inspect, which reads a data directory without changing
// it.
#pragma once

#include "viv/commands.h"

#include "viv/common/verdict_status.h"

#include "inspect/directory.h"
#include "inspect/moment.h"
#include "inspect/omissions.h"
#include "inspect/past_tree.h"

#include <boost/json/fwd.hpp>

namespace zk::viv {

struct InspectArguments {
    std::string directory, logDirectory; // These hold the argument DIR and the option --log-dir.
    std::string at;                      // Empty if --at was not given.
    bool json = false;
    bool incomplete = false; // True if --incomplete was given.

    inspect::Location location() const { return {directory, logDirectory}; }
};

// Adds a subcommand with the argument DIR and the options --log-dir and --json. Further positional arguments
// follow DIR. `arguments` must live as long as the command.
CLI::App* addInspectSubcommand(CLI::App& parent, const std::string& name, const std::string& description,
                               InspectArguments& arguments);
void addAtOption(CLI::App& command, InspectArguments& arguments);

// Returns a callback that shows progress on standard error, if that is a terminal and the work takes a while.
// The line is erased when the last copy of the callback is destroyed, so pass the result directly to the
// function that does the work, and print afterwards.
inspect::OnProgress terminalProgress();

// Finds the files and reads the logs, with progress. Prints warnings about damage on
// standard error, unless `warn` is false.
Result<std::shared_ptr<const inspect::DataDirectory>> openInspected(const InspectArguments& arguments,
                                                                    bool warn = true);
// A zxid, and how the user chose it.
struct InspectedMoment {
    Zxid zxid;
    inspect::PastTree::Chosen chosen = inspect::PastTree::Chosen::ByTime;
};
// Returns the zxid that --at names, or the last one if the option was not given.
Result<InspectedMoment> inspectedMoment(const InspectArguments& arguments,
                                        const inspect::DataDirectory& directory);
// Converts a zxid or time that the user typed to a zxid. `option` is the option's name, for error messages.
Result<InspectedMoment> inspectedMoment(const std::string& option, const inspect::TypedMoment& moment,
                                        const inspect::DataDirectory& directory);

// An option that limits a range, such as --from. The value is empty if the option was not given.
struct RangeOption {
    std::string name;
    std::optional<std::string> value;
};
// Calls inspect::readRange(), and adds the names of the options to its errors.
Result<inspect::TypedRange> inspectedRange(const RangeOption& from, const RangeOption& to,
                                           const inspect::DataDirectory& directory);

// Prints the error without control characters, and returns the exit status 1.
int failInspection(const Error& error);
// Prints that something does not exist. Returns kStatusFailed, or reportStatus() if the files cannot prove
// it.
int failAsAbsent(const std::string& message, const Verdict& verdict);
// Prints "Warning: " and the text on standard error, without control characters.
void warnInspection(const Sentence& text);
// Prints the verdict's summary, and its remedy on a second line.
void printVerdict(std::ostream& out, const Verdict& verdict);
// Prints text on standard output. A terminal gets control characters as escapes, and a pipe gets them
// unchanged.
void printInspected(std::string_view text);
// Prints the object as one line on standard output.
void printInspectedJson(const boost::json::object& object);

// Returns true if the user accepts an incomplete result, with --incomplete or by answering `question` on a
// terminal. Otherwise it prints that nothing was written.
bool acceptsIncomplete(const InspectArguments& arguments, const std::string& question);

// Each of these adds subcommands to `parent`, which is viv inspect.
void addInspectTreeCommands(CLI::App& parent, Action& chosen);
void addInspectCheckCommands(CLI::App& parent, Action& chosen);

// Replaces all bytes outside ASCII if the text is not valid UTF-8. File names, the IDs in an ACL and the
// paths in a damaged file can contain any bytes.
std::string asValidUtf8(std::string text);
// Like asValidUtf8(), but also escapes control characters.
std::string asPrintableUtf8(std::string_view text);
inline std::string asPrintableUtf8(const Sentence& text) {
    return asPrintableUtf8(text.english());
}

} // namespace zk::viv
