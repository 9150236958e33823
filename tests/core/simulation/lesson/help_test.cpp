// Checks that the tables of actions and conditions in resources/help/lessons.md match the code. VIV_REWRITE=1
// regenerates them. The Chinese page must list the same syntax and examples.
#include "lesson/acts.h"
#include "lesson/conditions.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <iterator>

namespace zk::lesson {
namespace {

const std::string kHelp = std::string(VIV_TESTS_DIR) + "/../resources/help/";

std::string contentsOf(const std::string& file) {
    std::ifstream in(kHelp + file, std::ios::binary);
    return {std::istreambuf_iterator<char>(in), {}};
}

std::string tableOf(std::span<const Form> forms) {
    std::string text = "| Syntax | Example | Meaning |\n|---|---|---|\n";
    for (const Form& each : forms)
        text += "| " + std::string(each.form) + " | `" + std::string(each.example) + "` | " +
                std::string(each.meaning) + " |\n";
    return text;
}

// Returns the text with the generated table between its markers.
std::string with(std::string text, const std::string& file, std::span<const Form> forms) {
    const std::string from = "<!-- Generated from core/simulation/lesson/" + file + " -->\n",
                      to = "<!-- End of generated table -->\n";
    const auto begin = text.find(from), end = text.find(to, begin);
    if (begin == std::string::npos || end == std::string::npos) return from + " is missing";
    return text.replace(begin + from.size(), end - begin - from.size(), tableOf(forms));
}

TEST(Help, TheTablesOfLinesAreTheCodes) {
    const std::string page = "lessons.md", text = contentsOf(page);
    const std::string expected = with(with(text, "acts.cpp", actForms()), "conditions.cpp", conditionForms());
    if (std::getenv("VIV_REWRITE") != nullptr) std::ofstream(kHelp + page, std::ios::binary) << expected;
    EXPECT_EQ(text, expected) << "run this test with VIV_REWRITE=1";
}

TEST(Help, TheChinesePageHasTheSameLines) {
    const std::string text = contentsOf("zh_CN/lessons.md");
    for (const auto forms : {actForms(), conditionForms()})
        for (const Form& each : forms)
            EXPECT_NE(text.find("| " + std::string(each.form) + " | `" + std::string(each.example) + "` | "),
                      std::string::npos)
                << each.form;
}

} // namespace
} // namespace zk::lesson
