#include "base/sentence.h"

#include "base/result.h"
#include "jute/archive.h"

#include <gtest/gtest.h>

namespace zk {
namespace {

TEST(Sentence, PutsItsValuesWhereTheirPlacesAre) {
    const Sentence said = Core::tr("%2 before %1, and %2 again", 7, std::string("/a"));
    EXPECT_EQ(said.english(), "/a before 7, and /a again");
    EXPECT_EQ(said.text(), "%2 before %1, and %2 again");
    ASSERT_EQ(said.values().size(), 2U);
    EXPECT_TRUE(said.values()[0].isData());
}

TEST(Sentence, LeavesPlacesInDataAsTheyAre) {
    EXPECT_EQ(Core::tr("%1: %2", std::string("%2"), std::string("100 %1")).english(), "%2: 100 %1");
}

TEST(Sentence, IsTranslatedWithTheSentencesInItAndWithoutItsData) {
    const Sentence said = Core::tr("%1: %2", std::string("b"), Core::tr("a %1 b", std::string("a %1")));
    const auto translate = [](std::string_view text) {
        return std::string(text == "a %1 b" ? "<%1>" : text == "%1: %2" ? "%2 (%1)" : "not asked for");
    };
    EXPECT_EQ(said.translated(translate), "<a %1> (b)");
    EXPECT_EQ(Sentence().translated(translate), "");
}

TEST(Sentence, ChoosesEachPluralFormByThePrecedingPlaceholder) {
    const auto message = [](auto znodes, int bytes) {
        return Core::tr("%2 {byte|bytes} in %1 {znode|znodes} {is|are}", znodes, bytes);
    };
    EXPECT_EQ(message(1, 0), "0 bytes in 1 znode is");
    EXPECT_EQ(message(11, 1), "1 byte in 11 znodes are");
    EXPECT_EQ(message(std::string("1,001"), 2), "2 bytes in 1,001 znodes are");
    EXPECT_EQ(message(1, 2).translated([](std::string_view) { return std::string("%1 {a|b} %2"); }), "1 a 2");
}

TEST(Sentence, KeepsBracesThatAreNotPluralForms) {
    EXPECT_EQ(Core::tr("{a|b} %1 ${name} | {c|d {", 1), "{a|b} 1 ${name} | {c|d {");
    EXPECT_EQ(Core::tr("%1 %2", 1, std::string("{a|b}")), "1 {a|b}");
}

TEST(Sentence, SaysNothingByItself) {
    EXPECT_TRUE(Sentence().empty());
    EXPECT_TRUE(Sentence::data("").empty());
    EXPECT_EQ(Core::tr("%1.", Sentence()).english(), ".");
}

TEST(Sentence, OfAnErrorIsItsDetailOrElseWhatItsCodeSays) {
    const Error plain{Errc::Malformed, {}};
    EXPECT_EQ(plain.sentence(), "the data is malformed");
    EXPECT_FALSE(plain.sentence().isData()) << "it can be translated";
    EXPECT_EQ((Error{Errc::Malformed, Core::tr("byte %1", 3)}).message(), "byte 3");
}

} // namespace
} // namespace zk
