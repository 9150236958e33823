#include "shell/interpreter.h"

#include <gtest/gtest.h>

namespace zk::shell {

namespace {

std::string printed(Interpreter& interpreter, const std::string& line) {
    const auto step = interpreter.read(line);
    const auto* const outcome = std::get_if<Outcome>(&step);
    return outcome ? outcome->out + outcome->err : "a command";
}

Verb meant(Interpreter& interpreter, const std::string& line) {
    const auto step = interpreter.read(line);
    return std::holds_alternative<Command>(step) ? std::get<Command>(step).spec->verb : Verb::Help;
}

} // namespace

TEST(Interpreter, HandsOnWhatItCannotDoItself) {
    Interpreter interpreter(false);
    EXPECT_EQ(meant(interpreter, "ls /"), Verb::Ls);
    EXPECT_EQ(meant(interpreter, "quit"), Verb::Quit);
    EXPECT_EQ(meant(interpreter, "connect other:2181/app"), Verb::Connect);
    EXPECT_EQ(meant(interpreter, "connect"), Verb::Connect);
    EXPECT_TRUE(printed(interpreter, "connect other:x").starts_with("\"other:x\""))
        << printed(interpreter, "connect other:x");
    EXPECT_TRUE(printed(interpreter, "help ls").starts_with("ls "));
    EXPECT_EQ(printed(interpreter, "  "), "");
}

TEST(Interpreter, RedoIsTheLineOfThatNumberAndStandsInTheHistoryAsThat) {
    Interpreter interpreter(false);
    interpreter.read(std::string("ls /"));
    EXPECT_EQ(meant(interpreter, "redo 0"), Verb::Ls);
    EXPECT_EQ(interpreter.linesRead(), 2U);
    EXPECT_EQ(printed(interpreter, "redo 2"), "Command index out of range\n");
    EXPECT_EQ(printed(interpreter, "history"), "0 - ls /\n1 - ls /\n2 - history\n");
}

TEST(Interpreter, TheHistoryHidesSecretsAndRedoKnowsThem) {
    Interpreter interpreter(false);
    interpreter.read(std::string("addauth digest ann:secret"));
    EXPECT_EQ(printed(interpreter, "history"), "0 - addauth digest ***\n1 - history\n");
    const auto again = interpreter.read(std::string("redo 0"));
    EXPECT_EQ(std::get<Command>(again).arguments[1], "ann:secret");
}

TEST(Interpreter, EventsArePrintedWhilePrintwatchesIsOnEvenOnceItIsGone) {
    std::string text;
    auto interpreter = std::make_unique<Interpreter>(false);
    const client::Watcher watcher =
        interpreter->watcher([&text](const std::string& event) { text += event; });
    interpreter->read(std::string("printwatches off"));
    watcher({jute::EventType::Created, "/a"});
    EXPECT_EQ(text, "");
    interpreter->read(std::string("printwatches on"));
    interpreter.reset();
    watcher({jute::EventType::Created, "/a"});
    EXPECT_NE(text.find("type:NodeCreated path:/a\n"), std::string::npos);
}

TEST(Interpreter, ExitIsQuitAndCommentsAreIgnored) {
    Interpreter interpreter(false);
    EXPECT_EQ(printed(interpreter, "# it's a comment"), "");
    EXPECT_EQ(printed(interpreter, " \t#ls /"), "");
    EXPECT_EQ(interpreter.linesRead(), 0U);
    EXPECT_EQ(meant(interpreter, "exit"), Verb::Quit);
    const auto step = interpreter.read(std::string("set /a #1"));
    EXPECT_EQ(std::get<Command>(step).arguments[1], "#1") << "a comment takes a whole line";
}

TEST(Interpreter, InvisibleCharactersAreNamedUnlessTheyAreQuotedOrInAValue) {
    Interpreter interpreter(false);
    for (const char* line : {"create /a\u00A0", "ls\u00A0/", "create /a\u00A0value"})
        EXPECT_NE(printed(interpreter, line).find("no-break space (U+00A0)"), std::string::npos) << line;
    EXPECT_EQ(meant(interpreter, "create \"/a\u00A0\""), Verb::Create);
    EXPECT_EQ(meant(interpreter, "create /甲：乙 a\u00A0b"), Verb::Create);
}

} // namespace zk::shell
