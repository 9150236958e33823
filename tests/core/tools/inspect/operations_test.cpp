// The transaction table, its filters and formats, and the timeline.
#include "tests/core/tools/inspect/directory_builder.h"

#include "inspect/moment.h"
#include "inspect/operations.h"
#include "inspect/timeline.h"
#include "inspect/versions.h"

#include <gtest/gtest.h>

#include <sstream>

namespace zk::inspect {
namespace {

using RowTexts = std::vector<std::string>;

RowTexts describeOperations(const std::vector<Operation>& operations) {
    RowTexts texts;
    for (const Operation& operation : operations)
        texts.push_back(std::to_string(operation.zxid.counter()) + " " + std::string(operation.op) + " " +
                        operation.path);
    return texts;
}

class OperationTable : public testing::Test {
  protected:
    OperationTable() {
        builder.createSession();
        builder.create("/app", "12345");
        builder.create("/apple", std::nullopt);
        builder.as(0xb2).createEphemeral("/app/Lock", "x");
        builder.multi({builder.part(jute::OpCode::SetData, jute::SetDataTxn{"/app", "v", 1}),
                       builder.part(jute::OpCode::Delete, jute::DeleteTxn{"/apple"})});
        builder.closeSession();
        builder.as(0xc3).error(jute::ErrorCode::NodeExists);
        builder.multi({});
    }

    std::shared_ptr<const Selection> select(std::string_view text) const {
        const auto directory = builder.open();
        return Selection::of(directory, parseFilter(text, *directory).value()).value();
    }
    RowTexts matching(std::string_view text) const {
        return describeOperations(select(text)->rows(0, 100).value());
    }
    std::string written(std::string_view text, Selection::Format format) const {
        std::ostringstream out;
        select(text)->write(out, format).value();
        return out.str();
    }

    DirectoryBuilder builder;
};

TEST_F(OperationTable, HasARowForEachOperation) {
    EXPECT_EQ(matching(""), (RowTexts{"1 createSession ", "2 create /app", "3 create /apple",
                                      "4 create /app/Lock", "5 setData /app", "5 delete /apple",
                                      "6 closeSession ", "6 delete /app/Lock", "7 error ", "8 multi "}));
    RowTexts details;
    const std::vector<Operation> rows = select("")->rows(0, 100).value();
    for (const Operation& row : rows)
        details.push_back(row.details);
    EXPECT_EQ(details,
              (RowTexts{"timeout 30000 ms", "5 bytes", "null", "ephemeral, 1 byte", "version 1, 1 byte", "",
                        "", "ephemeral, session ended", "NodeExists", "no operations"}));
    EXPECT_EQ(describeOperations(operationsOf(builder.open()->read(4).value())), matching("from:1.5 to:1.5"));
}

TEST_F(OperationTable, AppliesFilters) {
    EXPECT_EQ(matching("path:/app/"),
              (RowTexts{"2 create /app", "4 create /app/Lock", "5 setData /app", "6 delete /app/Lock"}));
    EXPECT_EQ(matching("OP:Delete,error"), (RowTexts{"5 delete /apple", "6 delete /app/Lock", "7 error "}));
    EXPECT_EQ(matching("op:multi"), (RowTexts{"5 setData /app", "5 delete /apple", "8 multi "}));
    EXPECT_EQ(matching("lock APP op: create"), RowTexts{"4 create /app/Lock"});
    EXPECT_EQ(matching("session:0xC3"), matching("session:195"));
    EXPECT_EQ(matching("session:c3"), (RowTexts{"7 error ", "8 multi "}));
    EXPECT_EQ(matching("from:2026-03-01 12:00:01Z to:\"12:00:02 UTC\""),
              (RowTexts{"2 create /app", "3 create /apple"}));
    EXPECT_EQ(matching("from:12:00Z to:12:00Z"), matching(""));
    EXPECT_EQ(matching("op\uff1acreate\u3000from\uff1a1\u00b74"), RowTexts{"4 create /app/Lock"});
    EXPECT_EQ(matching("10.0.0.1:2181"), RowTexts{});
    EXPECT_EQ(matching("op:"), matching(""));
    for (const char* const text : {"op:remove", "session:xyz", "path:app", "from:25:00", "to:2026-02-30"})
        EXPECT_FALSE(parseFilter(text, *builder.open())) << text;
}

TEST_F(OperationTable, RefusesAFilterThatCannotMatch) {
    const auto directory = builder.open();
    for (const char* const text : {"path://app", "path:/app/../apple", "path:/app/.", "path:/a\x01",
                                   "app//Lock", "/./", "path:/app op:closeSession",
                                   "app op:error,createSession", "from:1.5 to:1.4", "from:1.2 from:12:00Z"})
        EXPECT_FALSE(parseFilter(text, *directory)) << text;
    EXPECT_EQ(matching("path:/apple op:error,delete"), RowTexts{"5 delete /apple"});
    EXPECT_EQ(matching("app/ op:create"), RowTexts{"4 create /app/Lock"});
    EXPECT_FALSE(findDeleted(*directory, "//app", {10}));
}

TEST_F(OperationTable, FindsAPercentEncodedNameInBothForms) {
    const std::string path = "/app/override%3A%2F%2F10.0.0.1%3A20880%2Fshop";
    builder.create(path);
    builder.remove(path);

    for (const char* const text : {"10.0.0.1%3A20880", "10.0.0.1:20880", "override://10.0.0.1"}) {
        EXPECT_EQ(matching(text).size(), 2U) << text;
        EXPECT_EQ(findDeleted(*builder.open(), text, {10}).value().size(), 1U) << text;
    }
}

TEST_F(OperationTable, ATimeInAFilterNeedsNoQuotationMarks) {
    EXPECT_EQ(matching("from:Sun Mar 01 12:00:01 UTC 2026 apple to:3/1/26, 12:00:03 PM UTC"),
              RowTexts{"3 create /apple"});
    EXPECT_FALSE(parseFilter("from:Sun Mar 01 12:00:01 XYZ 2026", *builder.open()));
}

TEST_F(OperationTable, MarksAFailedMultiAsRolledBack) {
    const auto failure = [](jute::ErrorCode code) {
        return DirectoryBuilder::part(jute::OpCode::Error, jute::ErrorTxn{static_cast<std::int32_t>(code)});
    };
    // Apache logs the operations before the failure, and Vivarium logs errors in their place.
    std::vector<jute::SubTxn> parts(6, builder.part(jute::OpCode::Delete, jute::DeleteTxn{"/app"}));
    parts.push_back(builder.part(jute::OpCode::SetData, jute::SetDataTxn{"/app", "w", 2}));
    parts.push_back(failure(jute::ErrorCode::NoNode));
    builder.advance(60'000).multi(parts);
    builder.multi({failure(jute::ErrorCode::Ok), failure(jute::ErrorCode::BadVersion)});

    RowTexts details;
    const std::vector<Operation> rows = select("")->rows(0, 100).value();
    for (const Operation& row : rows) {
        EXPECT_EQ(row.rolledBack, row.zxid >= Zxid(1, 9)) << row.zxid.counter();
        if (row.rolledBack) details.push_back(row.details);
    }
    details.erase(details.begin(), details.begin() + 5);
    EXPECT_EQ(details, (RowTexts{"rolled back", "rolled back, version 2, 1 byte", "rolled back, NoNode",
                                 "rolled back", "rolled back, BadVersion"}));
    for (const auto format : {Selection::Format::Text, Selection::Format::JsonLines, Selection::Format::Csv})
        EXPECT_NE(written("from:1.9 op:setData", format).find("rolled back"), std::string::npos);
    EXPECT_TRUE(
        written("from:1.9 op:setData", Selection::Format::JsonLines).ends_with("\"rolledBack\":true}\n"));

    const auto directory = builder.open();
    EXPECT_EQ(timelineOf(*directory, 1).bars.at(0).deletes, 2u);
    EXPECT_EQ(timelineOf(*directory, 2).bars.at(1).deletes, 0u);
    EXPECT_TRUE(findBursts(*directory).value().empty());
    EXPECT_EQ(findDeleted(*directory, "/app", {10}).value().size(), 2u);
    EXPECT_EQ(versionsOf(*directory, "/app", {}).value().list.back().zxid, Zxid(1, 5));
}

TEST_F(OperationTable, FindsRowsAnywhereInALongLog) {
    for (int number = 0; number < 1500; ++number) {
        builder.setData("/app", "v");
        builder.multi({builder.part(jute::OpCode::Check, jute::CheckVersionTxn{"/app", 0}),
                       builder.part(jute::OpCode::Delete, jute::DeleteTxn{"/x/" + std::to_string(number)})});
        if (number == 700) builder.roll();
    }

    for (const char* const filter : {"", "op:delete", "path:/x 14", "from:1.2100"}) {
        SCOPED_TRACE(filter);
        const auto selection = select(filter);
        const std::vector<Operation> all = selection->rows(0, SIZE_MAX).value();
        ASSERT_EQ(all.size(), selection->size());

        for (std::size_t first = 0; first + 2 <= all.size(); first += 1 + all.size() / 41) {
            EXPECT_EQ(describeOperations(selection->rows(first, 2).value()),
                      describeOperations({all[first], all[first + 1]}));
            const std::size_t row = selection->rowOf(all[first].zxid);
            EXPECT_EQ(all.at(row).zxid, all[first].zxid);
            EXPECT_TRUE(row == 0 || all[row - 1].zxid < all[first].zxid);
        }

        EXPECT_EQ(selection->rowOf(Zxid(2, 0)), all.size());
        EXPECT_TRUE(selection->rows(all.size(), 5).value().empty());
    }
}

TEST_F(OperationTable, WritesEachFormatWithPathsAsText) {
    const std::string time = isoTime({DirectoryBuilder::kStart.ms + 4000});
    EXPECT_EQ(written("op:setData", Selection::Format::Text),
              time + "  0x100000005  0xb2                setData        /app  version 1, 1 byte, in multi\n");
    EXPECT_EQ(
        written("op:setData", Selection::Format::JsonLines),
        R"({"zxid":"0x100000005","time":")" + time +
            R"(","session":"0xb2","op":"setData","path":"/app","txn":"multi","details":"version 1, 1 byte",)"
            R"("rolledBack":false})"
            "\n");
    EXPECT_EQ(written("op:setData", Selection::Format::Csv),
              "\xEF\xBB\xBFtime,zxid,session,op,path,txn,details\r\n" + time +
                  ",0x100000005,0xb2,setData,/app,multi,\"version 1, 1 byte\"\r\n");

    builder.remove("/\x1b\n\"\\,=1\xff\u4e2d");
    const std::pair<Selection::Format, std::string> expected[] = {
        {Selection::Format::Text, "/\\x1b\\x0a\"\\,=1\xff\u4e2d\n"},
        {Selection::Format::JsonLines, "\"/\\u001b\\u000a\\\"\\\\,=1\\ufffd\u4e2d\""},
        {Selection::Format::Csv, "\"/  \"\"\\,'=1\ufffd\u4e2d\""}};
    for (const auto& [format, path] : expected)
        EXPECT_NE(written("from:1.9", format).find(path), std::string::npos) << written("from:1.9", format);
}

TEST_F(OperationTable, ReportsCancellationAndFailedOutput) {
    const OnProgress cancel = [](const Progress&) { return false; };
    const auto directory = builder.open();
    EXPECT_TRUE(
        isCancelled(Selection::of(directory, parseFilter("app", *directory).value(), cancel).error()));
    std::ostringstream out;
    EXPECT_TRUE(isCancelled(select("")->write(out, Selection::Format::Text, cancel).error()));
    out.setstate(std::ios::badbit);
    EXPECT_FALSE(select("")->write(out, Selection::Format::Text));
}

TEST(ActivityTimeline, CountsWritesAndMarksLandmarks) {
    DirectoryBuilder builder;
    builder.create("/a");
    builder.remove("/a");
    builder.snapshot();
    builder.setLogging(false);
    builder.create("/lost");
    builder.setLogging(true);
    builder.createEphemeral("/e");
    builder.newEpoch();
    builder.closeSession();
    const auto directory = builder.open();

    const Timeline timeline = timelineOf(*directory, 2);
    EXPECT_EQ(timeline.to.ms - timeline.from.ms, 4000);
    for (const Timeline::Bar& bar : timeline.bars) {
        EXPECT_EQ(bar.transactions, 2u);
        EXPECT_EQ(bar.deletes, 1u);
    }
    std::vector<std::pair<Landmark::Kind, Zxid>> landmarks;
    for (const Landmark& landmark : timeline.landmarks)
        landmarks.emplace_back(landmark.kind, landmark.zxid);
    EXPECT_EQ(landmarks, (decltype(landmarks){{Landmark::Kind::Snapshot, {0, 0}},
                                              {Landmark::Kind::Epoch, {1, 1}},
                                              {Landmark::Kind::Snapshot, {1, 2}},
                                              {Landmark::Kind::Gap, {1, 4}},
                                              {Landmark::Kind::Epoch, {2, 1}}}));
    const Timeline zoomed = timelineOf(*directory, 1, std::pair(directory->timeAt(1), directory->timeAt(1)));
    EXPECT_EQ(zoomed.bars.at(0).transactions, 1u);
    EXPECT_EQ(zoomed.landmarks.size(), 1u);
}

TEST(ActivityTimeline, FindsARecursiveDeleteAmongLockTraffic) {
    DirectoryBuilder builder;
    builder.every(5);
    const auto lockOnce = [&builder](SessionId session) {
        builder.as(session).create("/lock");
        builder.remove("/lock");
    };
    for (int number = 0; number < 30; ++number) {
        builder.as(1).create("/app/jobs/" + std::to_string(number));
        lockOnce(2);
    }
    const Zxid first = builder.last().next();
    for (int number = 0; number < 30; ++number) {
        builder.as(1).remove("/app/jobs/" + std::to_string(number));
        lockOnce(2);
    }
    const Zxid last = builder.as(1).remove("/app/jobs");
    for (int number = 0; number < 30; ++number)
        lockOnce(1);
    builder.advance(60'000).remove("/other");

    const auto directory = builder.open();
    const std::vector<Burst> bursts = findBursts(*directory).value();
    ASSERT_EQ(bursts.size(), 1u);
    EXPECT_EQ(bursts[0].path, "/app/jobs");
    EXPECT_EQ(bursts[0].deletes, 31u);
    EXPECT_EQ(bursts[0].session, 1);
    EXPECT_EQ(directory->zxidAt(bursts[0].first), first);
    EXPECT_EQ(directory->zxidAt(bursts[0].last), last);
}

} // namespace
} // namespace zk::inspect
