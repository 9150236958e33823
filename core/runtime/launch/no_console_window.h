// Pass kNoConsoleWindow to process::child to stop a command-line program from opening a console window.
// Windows opens one if the parent process has none, as is the case for a GUI program.
#pragma once

#include "launch/boost_process.h"

namespace zk::launch {

#if defined(_WIN32)
inline constexpr auto& kNoConsoleWindow = process::windows::create_no_window;
#else
inline constexpr process::extend::handler kNoConsoleWindow;
#endif

} // namespace zk::launch
