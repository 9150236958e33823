#include "ui/labs/models/labs_model.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>

namespace viv {
namespace {

using zk::ensemble::SavedLab;

SavedLab lab(const std::string& name, std::vector<std::uint16_t> ports, int observers = 0) {
    SavedLab made;
    made.name = name;
    made.directory = "/labs/" + name;
    made.servers = int(ports.size()) - observers;
    made.observers = observers;
    made.clientPorts = std::move(ports);
    return made;
}

TEST(Labs, AreRowsThatSayWhatTheyHoldAndWhoHasThem) {
    LabsModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    SavedLab first = lab("lab", {2181, 2182, 2183}), second = lab("b", {2281, 2300}, 1), broken;
    first.dataBytes = 3 * 1024 * 1024;
    first.writtenMs = 1000;
    second.process = 4711;
    broken.name = "c";
    broken.problem = zk::Core::tr("zoo.cfg:1: tickTime is never");
    model.setLabs({first, second, broken}, {"/labs/lab"}, 1000 + 3 * 3600 * 1000);
    const auto cell = [&](int row, int column) { return model.index(row, column).data().toString(); };
    EXPECT_EQ(cell(0, LabsModel::Servers), QStringLiteral("3"));
    EXPECT_EQ(cell(0, LabsModel::Ports), QStringLiteral("2181\u20132183"));
    EXPECT_TRUE(cell(0, LabsModel::Data).startsWith(QStringLiteral("3")))
        << cell(0, LabsModel::Data).toStdString();
    EXPECT_EQ(cell(0, LabsModel::Written), QStringLiteral("3 h ago"));
    EXPECT_EQ(cell(0, LabsModel::State), QStringLiteral("open in this window"));
    EXPECT_EQ(cell(1, LabsModel::Servers), QStringLiteral("1 + 1 observer"));
    EXPECT_EQ(cell(1, LabsModel::Ports), QStringLiteral("2281, 2300"));
    EXPECT_TRUE(cell(1, LabsModel::State).contains(QStringLiteral("4711")));
    EXPECT_TRUE(cell(2, LabsModel::State).contains(QStringLiteral("tickTime")));
    EXPECT_EQ(cell(2, LabsModel::Data), QString());
    EXPECT_EQ(model.rowOf("b"), 1);
    EXPECT_EQ(model.rowOf("none"), -1);
}

TEST(Labs, ANewOneGetsANameAndPortsThatNoneHas) {
    EXPECT_EQ(freeLabName({}), QStringLiteral("lab"));
    const std::vector<SavedLab> labs = {lab("Lab", {2181, 2182, 2183}), lab("lab 2", {2284})};
    EXPECT_EQ(freeLabName(labs), QStringLiteral("lab 3"));
    EXPECT_EQ(freeLabName(labs, QStringLiteral("demo")), QStringLiteral("demo"));
    EXPECT_EQ(freeLabPort({}, 3), 2181);
    EXPECT_EQ(freeLabPort(labs, 3), 2281);
    EXPECT_EQ(freeLabPort(labs, 4), 2381);
    EXPECT_EQ(labAtPorts(labs, 2179, 3), &labs[0]);
    EXPECT_EQ(labAtPorts(labs, 2179, 2), nullptr);
}

TEST(Labs, TheQuorumIsPutIntoWords) {
    EXPECT_TRUE(quorumText(3).startsWith(QStringLiteral("The quorum is 2 of 3")));
    EXPECT_FALSE(quorumText(3).contains(QStringLiteral("even")));
    EXPECT_TRUE(quorumText(4).contains(QStringLiteral("even number of servers adds no fault tolerance")));
    EXPECT_TRUE(quorumText(9).contains(QStringLiteral("tolerates 4 server failures")));
}

} // namespace
} // namespace viv
