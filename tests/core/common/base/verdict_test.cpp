#include "base/verdict.h"

#include "base/verdict_json.h"

#include <boost/json/serialize.hpp>
#include <gtest/gtest.h>

namespace zk {
namespace {

Verdict::Omission omissionOf(const std::string& id, const std::string& remedy = {}) {
    return {id, Sentence::data("No " + id + "."), Sentence::data(remedy)};
}

Verdict::Omission minorOmissionOf(const std::string& id) {
    return {id, Sentence::data("No " + id + "."), {}, Verdict::Omission::Effect::NarrowsScope};
}

Verdict examinedVerdict() {
    Verdict verdict;
    verdict.setExamined(Sentence::data("All is well."), Sentence::data("The logs agree."));
    return verdict;
}

TEST(Verdict, CannotTellUntilSomethingIsExamined) {
    Verdict verdict;
    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::CannotTell);
    EXPECT_FALSE(verdict.isClean());
    EXPECT_EQ(verdict.summary(), "Nothing was examined.");

    verdict.omit(minorOmissionOf("logs"));
    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::CannotTell);
    EXPECT_EQ(verdict.summary(), "No logs.");
}

TEST(Verdict, CompleteEvidenceGivesAPlainStatement) {
    const Verdict verdict = examinedVerdict();
    EXPECT_TRUE(verdict.isClean());
    EXPECT_EQ(verdict.summary(), "All is well.");
    EXPECT_TRUE(verdict.remedy().empty());
}

TEST(Verdict, AnyOmissionWithholdsThePlainStatement) {
    Verdict verdict = examinedVerdict();
    verdict.omit(minorOmissionOf("metrics"));
    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::NoneFound);
    EXPECT_FALSE(verdict.isClean());
    EXPECT_EQ(verdict.summary(), "The logs agree. No metrics.");

    verdict.omit(omissionOf("trees"));
    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::CannotTell);
    EXPECT_EQ(verdict.summary(), "The logs agree. No trees. No metrics.");
    EXPECT_TRUE(verdict.hasOmission("trees"));
    EXPECT_FALSE(verdict.hasOmission("logs"));
}

TEST(Verdict, AFindingKeepsTheOmissions) {
    Verdict verdict;
    verdict.setFound(Sentence::data("A log is damaged."));
    verdict.omit(omissionOf("trees"));
    verdict.setExamined(Sentence::data("All is well."), Sentence::data("The logs agree."));
    EXPECT_EQ(verdict.outcome(), Verdict::Outcome::Found);
    EXPECT_EQ(verdict.summary(), "A log is damaged. No trees.");
}

TEST(Verdict, RepeatsNoOmissionOrRemedy) {
    Verdict verdict;
    verdict.omit(omissionOf("a", "Authenticate."));
    verdict.omit(omissionOf("a", "Authenticate."));
    verdict.omit(omissionOf("b"));
    verdict.omit(omissionOf("c", "Authenticate."));
    verdict.omit(omissionOf("d", "Retry."));
    EXPECT_EQ(verdict.summary(), "No a. No b. No c. No d.");
    EXPECT_EQ(verdict.remedy(), "Authenticate. Retry.");
}

TEST(Verdict, IsAddedToJsonAsOneField) {
    Verdict verdict = examinedVerdict();
    verdict.omit(omissionOf("trees", "Retry."));

    boost::json::object result{{"count", 1}};
    addAssessment(result, verdict);
    EXPECT_EQ(boost::json::serialize(result),
              R"({"count":1,"assessment":{"outcome":"cannot-tell","message":"The logs agree. No trees.",)"
              R"("omissions":[{"id":"trees","message":"No trees.","remedy":"Retry."}]}})");
}

} // namespace
} // namespace zk
