// The grammar of the shell, zkCli's: which commands there are, and which options and arguments each takes.
#pragma once

#include "base/result.h"

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace zk::shell {

enum class Verb {
    Help,
    Ls,
    Create,
    Get,
    Set,
    Stat,
    Delete,
    DeleteAll,
    GetAcl,
    SetAcl,
    AddAuth,
    Sync,
    AddWatch,
    RemoveWatches,
    GetEphemerals,
    GetAllChildrenNumber,
    WhoAmI,
    Config,
    Reconfig,
    SetQuota,
    ListQuota,
    DelQuota,
    Du,
    Find,
    Cp,
    Version, // Lessons may not use the verbs from here on, except Quit.
    Diff,
    Export,
    Import,
    Replace,
    Summary,
    Word,
    Admin,
    History,
    Redo,
    PrintWatches,
    Connect,
    Close,
    Quit, // from History on: what the loop itself carries out
};

// Returns true for the commands whose lost writes writes::ResolvingClient must check after a reconnection.
constexpr bool writesZnodes(Verb verb) {
    return verb == Verb::Create || verb == Verb::Set || verb == Verb::SetAcl || verb == Verb::Delete ||
           verb == Verb::SetQuota || verb == Verb::DelQuota;
}

// Returns true for the commands that can change znodes or the members of the ensemble.
constexpr bool changesEnsemble(Verb verb) {
    return writesZnodes(verb) || verb == Verb::DeleteAll || verb == Verb::Reconfig || verb == Verb::Cp ||
           verb == Verb::Import || verb == Verb::Replace;
}

// Returns true for the commands that work on a whole subtree and that zkCli does not have.
constexpr bool isSubtreeCommand(Verb verb) {
    return verb == Verb::Du || verb == Verb::Find || verb == Verb::Cp || verb == Verb::Diff ||
           verb == Verb::Export || verb == Verb::Import || verb == Verb::Replace || verb == Verb::Summary;
}
// Returns true for the commands that are sent to the members without a session. See servers.h.
constexpr bool isServerCommand(Verb verb) {
    return verb == Verb::Word || verb == Verb::Admin;
}
// Returns true for the commands that zkCli does not have. They also accept --json, and long options with two
// dashes.
constexpr bool isExtension(Verb verb) {
    return isSubtreeCommand(verb) || isServerCommand(verb);
}

struct Spec {
    Verb verb;
    std::string_view name;
    std::string_view usage;   // what stands behind the name
    std::string_view summary; // one line
    std::string_view
        options; // their names; "v=int", "t=long" and "m=text" are followed by a value of that kind
    std::size_t least, most; // arguments
    bool path;               // the first argument is a path
};

struct Option {
    std::string name;
    std::string kind; // empty: stands alone
};
std::vector<Option> optionsOf(const Spec& spec);

std::span<const Spec> specs();
// Returns the four-letter words that can be typed as commands: "mntr" is short for "4lw mntr".
std::span<const std::string_view> wordShortcuts();
// Null for a command that there is not.
const Spec* findSpec(std::string_view name);
std::string usageLine(const Spec& spec);

// One line of the shell, understood.
struct Command {
    const Spec* spec = nullptr;
    std::map<std::string, std::string> options; // with their values
    std::vector<std::string> arguments; // With -file, create and set have an empty argument for the data.
    Sentence notice = {};               // A warning to print when the command runs.

    bool has(const std::string& option) const { return options.contains(option); }
    // Precondition: the option is followed by a number.
    std::int64_t number(const std::string& option, std::int64_t otherwise) const;
    std::string text(const std::string& option) const {
        const auto found = options.find(option);
        return found == options.end() ? std::string() : found->second;
    }
};

enum class GrammarErrc { UnknownCommand = 1, Usage = 2 };
const boost::system::error_category& grammarCategory();
inline boost::system::error_code make_error_code(GrammarErrc code) {
    return {static_cast<int>(code), grammarCategory()};
}

// Options may stand anywhere behind the name, and several letters behind one dash, as zkCli allows; "--" ends
// them, so that data may begin with a dash. A dash before a digit is data, not an option. Errors:
// GrammarErrc, with the command's usage in the sentence.
Result<Command> parseCommand(const std::vector<std::string>& words);

} // namespace zk::shell

template <>
struct boost::system::is_error_code_enum<zk::shell::GrammarErrc> : std::true_type {};
