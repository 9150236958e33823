#include "ui/common/models/shortcuts.h"

#include <gtest/gtest.h>

namespace viv::test {
namespace {

std::string keysText(Shortcut shortcut, bool macos) {
    return QKeySequence::listToString(keysOf(shortcut, macos)).toStdString();
}

TEST(Shortcuts, OnMacosAvoidTheApplicationSwitcherAndForwardDelete) {
    EXPECT_EQ(keysText(Shortcut::NextTab, true), "Meta+Tab");
    EXPECT_EQ(keysText(Shortcut::PreviousTab, true), "Meta+Shift+Tab");
    EXPECT_EQ(keysText(Shortcut::Help, true), "Ctrl+?; F1");
    EXPECT_EQ(keysText(Shortcut::Delete, true), "Ctrl+Backspace; Del");
}

TEST(Shortcuts, ElsewhereUseCtrlTab) {
    EXPECT_EQ(keysText(Shortcut::NextTab, false), "Ctrl+Tab");
    EXPECT_EQ(keysText(Shortcut::PreviousTab, false), "Ctrl+Shift+Tab");
}

} // namespace
} // namespace viv::test
