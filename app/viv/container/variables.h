// Reads a container's environment variables, and records which of them were used. Problems are collected
// instead of returned, so that one start reports all of them. No message contains a password. Use each object
// on one thread at a time.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace zk::viv::container {

using TextMap = std::map<std::string, std::string>;

// A value and the variable that it came from. The text is empty if the variable is not set, and the variable
// is empty for a default.
struct Value {
    std::string text = {}, variable = {};
    explicit operator bool() const { return !text.empty(); }
};

// Returns true if the name of a variable or of a zoo.cfg key suggests that it concerns security.
bool concernsSecurity(std::string_view name);

class Variables {
  public:
    // Keeps the non-empty variables that concern ZooKeeper, except those that equal their entry in `presets`.
    Variables(const TextMap& environment, const TextMap& presets);

    // Returns the value of a variable or its alias, which must agree. If NAME_FILE is set, that file is read.
    // A byte order mark and final line breaks are removed. So are surrounding spaces and quotation marks,
    // unless the value is a password.
    Value get(const std::string& name, const std::string& alias = {});
    // Like get(), but converts yes, no, 1 and 0 to "true" and "false". Any other word is an error.
    Value getSwitch(const std::string& name, const std::string& alias = {});
    // Returns the names that start with `prefix`, without the suffix _FILE.
    std::set<std::string> names(std::string_view prefix) const;
    // Marks the variables that start with `prefix` as used.
    void markUsed(std::string_view prefix);

    // Records an error if the value has a control character.
    void requireOneLine(const Value& value);
    // Warns if a user name or a password starts or ends with a character that is probably unintended.
    void checkCredential(const Value& value);
    // Records a warning that the value cannot be applied to `key`. Records an error instead if ignoring the
    // value would weaken security or drop the list of servers.
    void reportIgnored(const Value& value, std::string_view key, const std::string& cause);
    // Calls reportIgnored() for each variable that was not used.
    void reportUnused();

    std::set<std::string> errors, warnings;
    TextMap exports; // The variables to set for the container's command.

  private:
    std::string read(const std::string& name);

    TextMap given_;
    std::set<std::string> used_;
};

} // namespace zk::viv::container
