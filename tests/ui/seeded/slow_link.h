// The fixture for tests of particular situations in the window, on a slow link and in virtual time.
#pragma once

#include "tests/ui/seeded/desktop.h"
#include "ui/changes/models/journal.h"
#include "ui/common/views/notice_bar.h"
#include "ui/znode/views/children_page.h"
#include "ui/znode/views/node_page.h"

#include <gtest/gtest.h>

#include <QDirIterator>

namespace viv::test {

class SlowLink : public testing::Test {
  protected:
    NodePage& page() { return desktop.window().page(); }
    Session& session() { return desktop.session(desktop.tab()); }
    const RemoteServer::Tree& stored() { return desktop.server().tree(); }
    bool noticeHas(const char* text) {
        return desktop.window().notices().sentence().contains(QLatin1String(text));
    }
    void open(const std::string& path) {
        desktop.goTo(path);
        desktop.runFor(2000);
    }
    void replaceValue(const std::string& path, const std::string& text) {
        open(path);
        ASSERT_TRUE(desktop.click(&page().editor().edit()));
        desktop.press("Ctrl+A");
        desktop.type(text);
    }
    void pressF2On(const std::string& path) {
        const ChildrenModel& model = page().childrenPage().model();
        ASSERT_TRUE(
            desktop.click(*page().childrenPage().findChild<Table*>(), model.index(model.rowOf(path), 0)));
        desktop.press("F2");
    }
    void deleteOnServer(const std::string& path) {
        desktop.server().changeLater({}, path, std::nullopt);
        desktop.runFor(2000);
    }
    bool historyHas(int changes) {
        return desktop.runUntil([&] { return Journal::of(session()).rowCount() == changes; });
    }
    std::string dialogText() {
        return desktop.dialog() != nullptr ? desktop.dialog()->findChild<CodeEditor*>()->text() : "";
    }
    QFileInfoList draftFiles() {
        QFileInfoList files;
        for (QDirIterator entry(desktop.folder(), {QStringLiteral("drafts")}, QDir::Files,
                                QDirIterator::Subdirectories);
             entry.hasNext();)
            files += QFileInfo(entry.next());
        return files;
    }

    Desktop desktop{1, 150};
};

} // namespace viv::test
