// resources/help/shell.md lists what the shell itself says of its commands.
#include "bench.h"
#include "tests/manual/generated.h"

#include <gtest/gtest.h>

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
                << spec.name << " -" << option.name;
    }
    zk::test::expectGeneratedBlock("shell.md", "commands", table);
}

} // namespace zk::shell
