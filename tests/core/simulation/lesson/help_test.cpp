// Checks that the tables of actions and conditions in resources/help/lessons.md match the code. VIV_REWRITE=1
// regenerates them. The Chinese page must list the same syntax and examples.
#include "lesson/actions.h"
#include "lesson/conditions.h"
#include "tests/manual/generated.h"

#include <gtest/gtest.h>

namespace zk::lesson {
namespace {

std::string tableOf(std::span<const Form> forms) {
    std::string text = "| Syntax | Example | Meaning |\n|---|---|---|\n";
    for (const Form& each : forms)
        text += "| " + std::string(each.form) + " | `" + std::string(each.example) + "` | " +
                std::string(each.meaning) + " |\n";
    return text;
}

TEST(GeneratedReference, LessonActionsAndConditions) {
    zk::test::expectGeneratedBlock("lessons.md", "actions", tableOf(actionForms()));
    zk::test::expectGeneratedBlock("lessons.md", "conditions", tableOf(conditionForms()));
}

TEST(Help, TheChinesePageHasTheSameLines) {
    const std::string text = zk::test::manualText("zh_CN/lessons.md");
    for (const auto forms : {actionForms(), conditionForms()})
        for (const Form& each : forms)
            EXPECT_NE(text.find("| " + std::string(each.form) + " | `" + std::string(each.example) + "` | "),
                      std::string::npos)
                << each.form;
}

} // namespace
} // namespace zk::lesson
