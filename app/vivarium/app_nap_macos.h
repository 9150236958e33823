// Exempts the console from App Nap. Otherwise macOS may delay the timers and the I/O of a hidden console, so
// that its sessions expire and its labs respond slowly to other programs.
#pragma once

namespace viv {

// Prevents App Nap until the process exits. The computer can still sleep. Call this function once, on the
// GUI thread. It exists only on macOS.
void preventAppNap();

} // namespace viv
