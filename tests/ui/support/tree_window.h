// TreeWindow: a LabWindow for tests of the tree, with the second client's ways to make large branches and
// what the tree shows of them. Its server keeps everything in memory.
#pragma once

#include "tests/ui/support/lab_window.h"

#include <QLineEdit>
#include <QPushButton>

namespace viv::test {

class TreeWindow : public LabWindow {
  protected:
    TreeWindow() {
        ours.directory.clear();
        ours.data = zk::ensemble::LabOptions::Data::Memory;
    }

    void makeMany(const std::string& parent, int from, int to) {
        for (int at = from; at < to;) {
            std::vector<zk::client::Op> ops;
            for (; at < to && ops.size() < 500; ++at)
                ops.push_back(zk::client::CreateOp{parent + "/n" + std::to_string(at),
                                                   "",
                                                   zk::jute::openAcl(),
                                                   zk::jute::CreateMode::Persistent,
                                                   {}});
            EXPECT_TRUE(ask<std::vector<zk::client::OpOutcome>>(
                [&](auto& client, auto done) { client.multi(ops, done); }));
        }
    }
    // Nobody but joe, whose password is "secret", may do anything with it from now on.
    void giveToJoe(const std::string& path) {
        zk::jute::Acl joe;
        joe.perms = 31;
        joe.id.scheme = "digest";
        joe.id.id = "joe:oesAybBun9icKJjQSTRN8OBueSc=";
        EXPECT_TRUE(
            ask<zk::jute::Stat>([&](auto& client, auto done) { client.setAcl(path, {joe}, -1, done); }));
    }
    std::vector<std::string> namesBelow(const std::string& path) {
        const auto children = ask<zk::client::Children>(
            [&](auto& client, auto done) { client.getChildren(path, nullptr, done); });
        return children ? children->names : std::vector<std::string>();
    }
    std::vector<std::string> shownBelow(const std::string& path) {
        std::vector<std::string> names;
        const QModelIndex parent = model().indexOf(path);
        for (int row = 0; row < model().rowCount(parent); ++row) {
            const std::string whole = model().pathOf(model().index(row, 0, parent));
            names.push_back(whole.substr(whole.rfind('/') + 1));
        }
        return names;
    }
    // Its row stands there and is open, with as many children as that.
    bool openBranch(const std::string& path, int children) {
        if (!go(path) || !wait([&] { return model().hasChildren(model().indexOf(path)); })) return false;
        tree().view().expand(model().indexOf(path));
        return wait([&] { return model().rowCount(model().indexOf(path)) == children; });
    }
    using LabWindow::press;
    bool press(QPushButton* button) {
        if (button == nullptr || !wait([&] { return button->isEnabled() && button->isVisible(); }))
            return false;
        button->click();
        return true;
    }
    TreeModel& model() { return tree().model(); }
};

} // namespace viv::test
