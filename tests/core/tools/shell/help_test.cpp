// resources/help/shell.md lists what the shell itself says of its commands.
#include "bench.h"
#include "tests/manual/generated.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

namespace zk::shell {

TEST(GeneratedReference, ShellCommands) {
    std::string table = "| Command | Description |\n|---|---|\n";
    for (const Spec& spec : specs()) {
        std::string usage = usageLine(spec);
        for (std::size_t at = 0; (at = usage.find('|', at)) != std::string::npos; at += 2)
            usage.insert(at, "\\"); // within a table
        table += "| `" + usage + "` | " + std::string(spec.summary) + " |\n";
        // Each of its options has a word of its own.
        for (const Option& option : optionsOf(spec))
            EXPECT_NE(spec.summary.find("-" + option.name + " "), std::string_view::npos)
                << "The summary of " << spec.name << " must mention -" << option.name
                << ", followed by a space.";
    }
    zk::test::expectGeneratedBlock("shell.md", "commands", table);
}

TEST(ShellUsage, EachOptionIsAcceptedAsItsUsageLineSpellsIt) {
    for (const Spec& spec : specs()) {
        std::string usage(spec.usage);
        std::ranges::replace_if(
            usage, [](char each) { return each == '[' || each == ']' || each == '|'; }, ' ');

        std::istringstream words(usage);
        for (std::string word; words >> word;) {
            const auto command = parseCommand({std::string(spec.name), word});
            EXPECT_TRUE(command || !command.error().message().starts_with("Unrecognized option"))
                << spec.name << " does not accept " << word;
        }
    }
}

} // namespace zk::shell
