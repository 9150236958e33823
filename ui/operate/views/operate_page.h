// The pages of the Operate workspace, in the order of their tabs.
#pragma once

namespace viv {

enum class OperatePage { Health, Sessions, Activity, Space, Compare, Commands };
inline constexpr int kOperatePages = 6;

} // namespace viv
