// Shutdown requests on Windows: Ctrl-C, Ctrl-Break, closing the terminal, logoff and system shutdown. For the
// last three, Windows terminates the process as soon as the handler returns. The handler therefore blocks
// until the program has shut down cleanly, for which Windows allows a few seconds.
// Other processes request a shutdown through a named event, which only this process's user may set.
#include "host/quit.h"

#include <csignal>
#include <mutex>
#include <string>
#include <utility>

#include <windows.h>

namespace zk::host {

namespace {

std::string endEventOf(DWORD process) {
    return "Global\\vivarium-end-" + std::to_string(process);
}

} // namespace

struct EndSignals::Impl {
    explicit Impl(std::function<void(int)> told) : arrived(std::move(told)) {
        const std::lock_guard lock(mutex);
        living = this;
        SetConsoleCtrlHandler(fromConsole, TRUE);
        event = CreateEventA(nullptr, TRUE, FALSE, endEventOf(GetCurrentProcessId()).c_str());
        if (event != nullptr && GetLastError() != ERROR_ALREADY_EXISTS) // An existing event is not ours.
            RegisterWaitForSingleObject(&waiting, event, fromProcess, nullptr, INFINITE, WT_EXECUTEONLYONCE);
    }
    ~Impl() {
        if (waiting != nullptr) UnregisterWaitEx(waiting, INVALID_HANDLE_VALUE);
        if (event != nullptr) CloseHandle(event);
        SetConsoleCtrlHandler(fromConsole, FALSE);
        const std::lock_guard lock(mutex);
        living = nullptr;
    }

    // Calls the handler. Returns false if there is none any more.
    static bool callHandler(int number) {
        const std::lock_guard lock(mutex);
        if (living == nullptr) return false;
        if (const auto arrived = std::exchange(living->arrived, nullptr)) arrived(number);
        return true;
    }
    static void CALLBACK fromProcess(void*, BOOLEAN) { callHandler(SIGTERM); }
    static BOOL WINAPI fromConsole(DWORD what) {
        const bool asked = what == CTRL_C_EVENT || what == CTRL_BREAK_EVENT;
        if (!callHandler(asked ? SIGINT : SIGTERM)) return FALSE;
        if (!asked) Sleep(INFINITE);
        return TRUE;
    }

    static inline std::mutex mutex; // Held while the handler runs.
    static inline Impl* living = nullptr;
    std::function<void(int)> arrived;
    HANDLE event = nullptr, waiting = nullptr;
};

EndSignals::EndSignals(std::function<void(int)> arrived)
    : impl_(std::make_unique<Impl>(std::move(arrived))) {}
EndSignals::~EndSignals() = default;

bool askToEnd(long process) {
    const HANDLE event = OpenEventA(EVENT_MODIFY_STATE, FALSE, endEventOf(DWORD(process)).c_str());
    if (event == nullptr) return false;
    const bool asked = SetEvent(event);
    CloseHandle(event);
    return asked;
}

} // namespace zk::host
