// Windows has no fork(), so the program starts a second copy of itself. An environment variable names the
// pipe on which the child reports "+" followed by a warning, if any, or "-" followed by the error.
#include "viv/common/background.h"

#include "viv/common/system_windows.h"

#include <cstdlib>
#include <utility>
#include <vector>

namespace zk::viv {

namespace {

constexpr const char* kPipeVariable = "VIVARIUM_REPORT_TO";

[[noreturn]] void runAndExit(const std::function<int(const Report&)>& work, HANDLE pipe) {
    // Processes started by `work` must inherit neither the variable nor the pipe.
    SetEnvironmentVariableA(kPipeVariable, nullptr);
    SetHandleInformation(pipe, HANDLE_FLAG_INHERIT, 0);
    std::exit(work([&pipe](const StartOutcome& outcome) {
        if (pipe == nullptr) return;
        const std::string report = outcome.problem.empty() ? "+" + outcome.warning : "-" + outcome.problem;
        DWORD written = 0;
        WriteFile(pipe, report.data(), DWORD(report.size()), &written, nullptr);
        CloseHandle(std::exchange(pipe, nullptr));
    }));
}

// Starts the child, which inherits only the pipe. If it inherited standard output, a caller reading that
// output would wait until the child exits too.
Result<long> startChild(HANDLE pipe) {
    SetHandleInformation(pipe, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);

    SIZE_T size = 0;
    InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    std::vector<char> room(size);
    STARTUPINFOEXW start{};
    start.StartupInfo.cb = sizeof start;
    start.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
    start.lpAttributeList = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(room.data());
    InitializeProcThreadAttributeList(start.lpAttributeList, 1, 0, &size);
    UpdateProcThreadAttribute(start.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, &pipe, sizeof pipe,
                              nullptr, nullptr);

    SetEnvironmentVariableA(kPipeVariable, std::to_string(HandleToLong(pipe)).c_str());
    std::wstring line = GetCommandLineW();
    PROCESS_INFORMATION made{};
    const bool started = CreateProcessW(ownProgram().c_str(), line.data(), nullptr, nullptr, TRUE,
                                        DETACHED_PROCESS | EXTENDED_STARTUPINFO_PRESENT, nullptr, nullptr,
                                        &start.StartupInfo, &made);
    const DWORD why = GetLastError();

    SetEnvironmentVariableA(kPipeVariable, nullptr);
    DeleteProcThreadAttributeList(start.lpAttributeList);
    if (!started) return systemError(Core::tr("Cannot start a background process"), why);

    CloseHandle(made.hThread);
    CloseHandle(made.hProcess);
    return long(made.dwProcessId);
}

} // namespace

Result<BackgroundProcess> runInBackground(const std::function<int(const Report&)>& work) {
    if (const char* const pipe = std::getenv(kPipeVariable)) runAndExit(work, LongToHandle(std::atol(pipe)));

    HANDLE from = nullptr, to = nullptr;
    if (!CreatePipe(&from, &to, nullptr, 0))
        return systemError(Core::tr("Cannot start a background process"));
    const Result<long> process = startChild(to);
    CloseHandle(to);

    std::string report;
    char piece[512];
    for (DWORD count = 0; ReadFile(from, piece, sizeof piece, &count, nullptr);)
        report.append(piece, count);
    CloseHandle(from);

    if (!process) return process.error();
    if (report.starts_with('+')) return BackgroundProcess{*process, report.substr(1)};
    return Error{boost::system::errc::make_error_code(boost::system::errc::operation_canceled),
                 report.empty() ? Core::tr("the server process exited without reporting an error")
                                : Sentence::phrase(report.substr(1))};
}

bool isBackgroundChild() {
    return std::getenv(kPipeVariable) != nullptr;
}

bool isRunning(long process) {
    const HANDLE open = OpenProcess(SYNCHRONIZE, FALSE, DWORD(process));
    if (open == nullptr) return GetLastError() == ERROR_ACCESS_DENIED;
    const bool runs = WaitForSingleObject(open, 0) == WAIT_TIMEOUT;
    CloseHandle(open);
    return runs;
}

void keepFilesPrivate() {} // A user's folders are private by default on Windows.

} // namespace zk::viv
