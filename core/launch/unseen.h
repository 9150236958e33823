// kUnseen: given to process::child, it keeps a program of the command line from opening a window. On
// Windows it would where the program that starts it has no console, as the window has none.
#pragma once

#include "launch/boost_process.h"

namespace zk::launch {

#if defined(_WIN32)
inline constexpr auto& kUnseen = process::windows::create_no_window;
#else
inline constexpr process::extend::handler kUnseen;
#endif

} // namespace zk::launch
