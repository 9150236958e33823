// Makes the mistakes that teachers make in a lesson file, one at a time. Each must give exactly one error or
// warning, which has the line of the mistake and names its cause.
#include "lesson/reader.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace zk::lesson {
namespace {

const std::string kHandwritten = R"(title: {en: Split and heal, zh: 分区与恢复}
servers: 5
steps:
  - title: The servers start
    text:
      en: Five servers start.
      zh: |
        　　五台服务器启动，选出 Leader。
        title：这一行只是文字。
    do: start all
    until: [5 is LEADING, all serve]
  - title: "A client writes"
    do:
      - "A@5: create /x"
      - split 5
      - A: set /x 1
    until: ["1, 2 and 3 serve", 4 has sent NEWLEADER]
    within: 40 s
    show: logs
    messages: [NEWLEADER]
    labels: {A: waits}
    question:
      ask: Who leads?
      answers: ["3", "5", Nobody]
      right: C
      why: {en: "It is cut off.", zh: 它被隔离了。}
  - title: The end
    do: heal all
end: [5 has logged /x, A receives Created]
)";

struct Mistake {
    std::string correct, typed;
    std::string cause; // A part of the message.
};

// Returns each error or warning in the form "4: message".
std::string listed(const std::vector<Fault>& faults) {
    std::string all;
    for (const Fault& fault : faults)
        all += std::to_string(fault.line) + ": " + fault.what.english() + "\n";
    return all;
}

void expectReports(const std::vector<Mistake>& mistakes, bool asWarnings = false) {
    for (const Mistake& mistake : mistakes) {
        SCOPED_TRACE(mistake.typed);
        const std::size_t at = kHandwritten.find(mistake.correct);
        ASSERT_NE(at, std::string::npos);
        const Read made = read(std::string(kHandwritten).replace(at, mistake.correct.size(), mistake.typed));
        const std::vector<Fault>& reports = asWarnings ? made.warnings : made.faults;
        const std::string all = listed(made.faults) + listed(made.warnings);
        EXPECT_EQ(made.faults.size() + made.warnings.size(), 1U) << all;
        if (reports.empty()) {
            ADD_FAILURE() << "not reported: " << all;
            continue;
        }
        EXPECT_EQ(reports[0].line, std::ranges::count(kHandwritten.substr(0, at), '\n') + 1) << all;
        EXPECT_NE(reports[0].what.english().find(mistake.cause), std::string::npos) << all;
    }
}

TEST(Mistakes, TheOriginalHasNone) {
    const Read made = read(kHandwritten);
    EXPECT_EQ(listed(made.faults) + listed(made.warnings), "");
}

TEST(Mistakes, OneSpaceTooFewOrTooManyIsReportedOnThatLineOrTheNext) {
    int line = 0;
    for (std::size_t at = 0; at < kHandwritten.size(); at = kHandwritten.find('\n', at) + 1) {
        ++line;
        if (line == 8 || line == 9) continue; // A block of text.
        std::vector<std::string> texts{std::string(kHandwritten).insert(at, " ")};
        if (kHandwritten[at] == ' ') texts.push_back(std::string(kHandwritten).erase(at, 1));
        for (const std::string& text : texts) {
            const std::vector<Fault> faults = read(text).faults;
            EXPECT_TRUE(faults.size() == 1 && (faults[0].line == line || faults[0].line == line + 1) &&
                        faults[0].what.english().find("indentation") != std::string::npos)
                << "line " << line << "\n"
                << listed(faults);
        }
    }
}

TEST(Mistakes, InIndentation) {
    expectReports({{"    within", "   within", "column 4"},
                   {"    within", "  within", "column 3"},
                   {"    within", "\twithin", "tab"},
                   {"    within", "　　within", "full-width space"},
                   {"    within", "  　within", "full-width space"},
                   {"    within", "\u00a0\u00a0\u00a0\u00a0within", "no-break space"},
                   {"      - split", "　　　- split", "full-width space"},
                   {"    do: heal", "do: heal", "belongs to a step"},
                   {"  - title: The end\n    do: heal all", "    title: The end", "write “- title”"}});
}

TEST(Mistakes, InPunctuation) {
    expectReports({{"LEADING, all", "LEADING，all", "， is a full-width character"},
                   {"A@5: create", "A@5：create", "： is a full-width character"},
                   {"A: set", "A：set", "： is a full-width character"},
                   {"split 5", "split　5", "full-width space"},
                   {"- split 5", "-　split 5", "full-width space"},
                   {"servers: 5", "servers: ５", "５ is a full-width character"},
                   {"within: 40", "within：40", "： is a full-width character"},
                   {"heal, zh", "heal，zh", "， is a full-width character"},
                   {"heal, zh: ", "heal, zh：", "： is a full-width character"},
                   {"恢复}", "恢复｝", "｝ is a full-width character"},
                   {"serve\", 4", "serve\"，4", "， is a full-width character"},
                   {"\"3\", \"5\", Nobody", "3，5，Nobody", "， is a full-width character"},
                   {"\"It is cut off.\"", "“Note: cut off”", "typographic quotation mark"},
                   {"within: 40", "within:40", "a space is missing after “within:”"},
                   {"- title: The end", "-title: The end", "a space is missing after “-”"},
                   {"A: set", "A:set", "Write “A: set /x 1”"},
                   {"\"A client writes\"", "\"A\" writes", "text follows a closing quotation mark"},
                   {"A client writes", "C:\\data", "backslash"},
                   {"The end", "The\x01end", "control character"}});
}

TEST(Mistakes, AnUnclosedBracketOrQuotationMarkIsReportedWithItsStart) {
    for (const std::string ending : {"all serve]", "恢复}", "writes\"", "off.\""}) {
        const std::size_t last = kHandwritten.find(ending) + ending.size() - 1;
        const std::string line = std::to_string(std::ranges::count(kHandwritten.substr(0, last), '\n') + 1);
        const std::string all = listed(read(std::string(kHandwritten).erase(last, 1)).faults);
        EXPECT_NE(all.find("starts on line " + line + ")"), std::string::npos) << all;
    }
}

TEST(Mistakes, InQuoting) {
    expectReports({{"Split and heal", "Split, heal and merge", "put the whole value in quotation marks"},
                   {"Split and heal", "Split: heal", "put the whole text in quotation marks"},
                   {"The end", "Step 3: the end", "put the whole text in quotation marks"},
                   {"The end", "`ls` again", "put the whole text in quotation marks"},
                   {"The end", "*The* end", "put the whole text in quotation marks"},
                   {"The end", "[draft]", "put it in quotation marks"},
                   {"Nobody]", "Nobody: no quorum]", "put the whole text in quotation marks"},
                   {"A: waits", "A: waits, then fails", "put the whole label in quotation marks"},
                   {"\"1, 2 and 3 serve\"", "1, 2 and 3 serve", "contains a comma in quotation marks"}});
}

TEST(Mistakes, InWords) {
    expectReports({{"5 is LEADING", "5 is leading", "Write “5 is LEADING”"},
                   {"5 is LEADING", "5 IS Leading", "Write “5 is LEADING”"},
                   {"start all", "Start all", "Write “start all”"},
                   {"start all", "strat all", "Did you mean “start all”?"},
                   {"A: set", "a: set", "must start with a capital letter"},
                   {"A receives", "A recieves", "Did you mean “A receives Created”?"},
                   {"sent NEWLEADER", "sent NewLeader", "Did you mean “NEWLEADER”?"},
                   {"[NEWLEADER]", "[PING]", "Valid messages: VOTE, REQUEST"},
                   {"logged /x", "logged x", "must start with a slash"},
                   {"until: [5", "untill: [5", "Unknown key “untill”. Did you mean “until”?"},
                   {"title: The end", "Title: The end", "Did you mean “title”?"},
                   {"answers:", "answer:", "Did you mean “answers”?"},
                   {"zh: 分区", "cn: 分区", "Did you mean “zh”?"},
                   {"within: 40 s", "colour: red", "Valid keys: title, text"},
                   {"within: 40 s", "do: start 1", "Duplicate key “do”"},
                   {"show: logs", "show: log", "Did you mean “logs”?"},
                   {"show: logs", "show: everything", "one of: votes, logs, timeline, clients"},
                   {"{A: waits}", "{B: waits}", "Client B has not run any command"},
                   {"{A: waits}", "waits", "a text for each client"},
                   {"A: set", "A@1: set", "already connected"},
                   {"right: C", "right: D", "a letter from A to C, or a number from 1 to 3"},
                   {"right: C", "right: Nobody", "write “right: C”"},
                   {"right: C", "right: 5", "write “right: B”"}});
}

TEST(Mistakes, ThatEarlierVersionsAcceptedAreWarnings) {
    expectReports(
        {{"right: C", "right: 3",
          "the correct answer is “Nobody”. To confirm this, write “right: C”. For "
          "the answer “3”, write “right: A”."},
         {"Who leads?", std::string(97, 'x'), "“ask” is too long for a projector"},
         {"title: The end", "text: " + std::string(251, 'x') + "\n    title: The end", "250 English or 125"},
         {"en: Five servers start.", "en: [draft]", "put it in quotation marks"},
         {"receives Created", "receives Created，all serve", "full-width character"}},
        true);
}

TEST(LessonComments, ATextThatACommentCutsShortIsReported) {
    const auto isReported = [](const std::string& title) {
        return listed(read("# 选举\r\ntitle: " + title + "\r\n").warnings).find("starts a comment") !=
               std::string::npos;
    };
    for (const char* title : {"Server #3 starts", "服务器 #3 启动", "#3 starts"})
        EXPECT_TRUE(isReported(title)) << title;
    for (const char* title : {"\"Server #3 starts\"", "Server#3", "Server # a comment", "|\n  Server #3"})
        EXPECT_FALSE(isReported(title)) << title;
}

} // namespace
} // namespace zk::lesson
