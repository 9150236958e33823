// The pages of the Operate workspace, in the order of their tabs.
#pragma once

namespace viv {

enum class OperatePage { Health, Sessions, Activity, Space, Commands };
inline constexpr int kOperatePages = 5;

// Returns the digit that shows the page together with Alt. Alt+5 opens a comparison, which is not a page.
constexpr int shortcutDigitOf(OperatePage page) {
    return page == OperatePage::Commands ? 6 : int(page) + 1;
}

} // namespace viv
