// The command runs in a job object, so that its children can be ended with it. Names are passed in UTF-8, as
// the program's manifest specifies.
#include "launch/user_command.h"

#include "base/parse.h"
#include "host/quit.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <memory>
#include <system_error>

#include <windows.h>

namespace zk::launch {

namespace {

constexpr DWORD kCommandPollMs = 10;

using Handle = std::unique_ptr<void, decltype([](HANDLE handle) { CloseHandle(handle); })>;
using Streams = std::array<HANDLE, 3>; // Standard input, output and error.
using Print = std::function<void(std::string_view)>;

std::wstring utf16(std::string_view text) {
    std::wstring wide(text.size(), L'\0');
    wide.resize(std::size_t(
        MultiByteToWideChar(CP_UTF8, 0, text.data(), int(text.size()), wide.data(), int(wide.size()))));
    return wide;
}

std::string variableOr(const char* name, const char* fallback) {
    const char* const value = std::getenv(name);
    return value != nullptr ? value : fallback;
}

bool hasExtension(const std::string& name, std::string_view extension) {
    return name.size() > extension.size() &&
           _strnicmp(&name[name.size() - extension.size()], extension.data(), extension.size()) == 0;
}

// Searches as cmd.exe does, and returns an empty text if there is no such program. A file without an
// extension is skipped, because it is usually the Unix version of a script.
std::string findProgram(std::string name) {
    std::ranges::replace(name, '/', '\\');
    const std::string path = variableOr("PATH", ""), known = variableOr("PATHEXT", ".COM;.EXE;.BAT;.CMD");
    std::vector<std::string_view> extensions = listItems(known, ';');
    if (std::ranges::any_of(extensions, std::bind_front(hasExtension, name))) extensions = {""};

    std::vector<std::string> stems;
    if (name.find_first_of("\\:") != std::string::npos) {
        stems.push_back(name);
    } else {
        if (NeedCurrentDirectoryForExePathA(name.c_str())) stems.push_back(".\\" + name);
        for (const std::string_view directory : listItems(path, ';'))
            std::erase(stems.emplace_back(std::string(directory) + "\\" + name), '"');
    }

    for (const std::string& stem : stems)
        for (const std::string_view extension : extensions) {
            const std::string file = stem + std::string(extension);
            const DWORD attributes = GetFileAttributesW(utf16(file).c_str());
            if (attributes != INVALID_FILE_ATTRIBUTES && (attributes & FILE_ATTRIBUTE_DIRECTORY) == 0)
                return file;
        }
    return {};
}

// cmd.exe has no escape for a percent sign on its command line, but does not expand a variable's value again.
constexpr const char* kPercentVariable = "VIV_PERCENT";

// Quotes an argument by the rules of the C runtime. For a batch file, it is also protected from cmd.exe.
std::string quotedArgument(const std::string& word, bool isForBatchFile) {
    const char* const special = isForBatchFile ? " \t\"&|<>^()%!" : " \t\n\"";
    if (!word.empty() && word.find_first_of(special) == std::string::npos) return word;

    std::string quoted = "\"";
    std::size_t backslashes = 0;
    for (const char c : word) {
        if (c == '"') quoted += std::string(backslashes, '\\') + (isForBatchFile ? '"' : '\\');
        if (c == '%' && isForBatchFile) quoted += std::string("%") + kPercentVariable;
        quoted += c;
        backslashes = c == '\\' ? backslashes + 1 : 0;
    }
    return quoted + std::string(backslashes, '\\') + '"';
}

std::wstring environmentBlock(const std::map<std::string, std::string>& added) {
    const auto isBefore = [](const std::wstring& left, const std::wstring& right) {
        return CompareStringOrdinal(left.c_str(), -1, right.c_str(), -1, TRUE) == CSTR_LESS_THAN;
    };
    std::map<std::wstring, std::wstring, decltype(isBefore)> entries;
    wchar_t* const inherited = GetEnvironmentStringsW();
    for (std::wstring_view entry = inherited; !entry.empty(); entry = entry.data() + entry.size() + 1)
        entries.emplace(entry.substr(0, entry.find(L'=', 1)), entry);
    FreeEnvironmentStringsW(inherited);
    for (const auto& [name, value] : added)
        entries[utf16(name)] = utf16(name + "=" + value);

    std::wstring block;
    for (const auto& [name, entry] : entries)
        block += entry + L'\0';
    return block;
}

// A command and all processes that it starts. They are killed with this object, unless release() is called.
class CommandJob {
  public:
    // If `mayBreakAway` is true, a process can leave the job, and so can the children of a nested job.
    explicit CommandJob(bool mayBreakAway) : breakaway_(mayBreakAway ? JOB_OBJECT_LIMIT_BREAKAWAY_OK : 0) {}

    // Starts the command. If that fails, it prints the cause and returns the status.
    std::optional<int> start(UserCommand command, const Streams& streams, DWORD flags, const Print& print) {
        const auto fail = [&](int status, const std::string& cause) {
            print("Cannot run " + command.words.front() + ": " + cause + "\n");
            return status;
        };
        std::string program = findProgram(command.words.front());
        if (program.empty())
            return fail(127, "there is no such program in the current directory or on the PATH");

        const bool isBatchFile = hasExtension(program, ".bat") || hasExtension(program, ".cmd");
        std::string line = quotedArgument(program, isBatchFile);
        for (std::size_t index = 1; index < command.words.size(); ++index)
            line += " " + quotedArgument(command.words[index], isBatchFile);
        if (isBatchFile) {
            if (line.find_first_of("\r\n") != std::string::npos)
                return fail(126, "an argument of a batch file cannot contain a line break");
            if (line.find('%') != std::string::npos) command.variables[kPercentVariable] = "%";
            program = variableOr("SystemRoot", "C:\\Windows") + "\\System32\\cmd.exe";
            line = "cmd.exe /d /v:off /s /c \"" + line + '"';
        }

        const DWORD error =
            create(utf16(program), utf16(line), environmentBlock(command.variables), streams, flags);
        if (error != ERROR_SUCCESS) return fail(126, std::system_category().message(int(error)));
        return std::nullopt;
    }

    // Returns the command's status if it exits within the timeout.
    std::optional<int> wait(DWORD timeoutMs) const {
        if (WaitForSingleObject(process_.get(), timeoutMs) == WAIT_TIMEOUT) return std::nullopt;
        DWORD status = 1;
        GetExitCodeProcess(process_.get(), &status);
        return int(status);
    }

    void kill() const {
        TerminateJobObject(job_.get(), 1);
        TerminateProcess(process_.get(), 1); // Windows may have refused to add it to the job.
        wait(INFINITE);
    }

    void release() const { setLimits(0); }

  private:
    void setLimits(DWORD flags) const {
        JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
        limits.BasicLimitInformation.LimitFlags = flags | breakaway_;
        SetInformationJobObject(job_.get(), JobObjectExtendedLimitInformation, &limits, sizeof limits);
    }

    // The process inherits only its streams, and not the servers' sockets. Returns the system's error number.
    DWORD create(const std::wstring& program, std::wstring line, std::wstring environment,
                 const Streams& streams, DWORD flags) {
        std::vector<HANDLE> inherited;
        for (const HANDLE stream : streams)
            if (std::ranges::count(inherited, stream) == 0 &&
                SetHandleInformation(stream, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT))
                inherited.push_back(stream);

        STARTUPINFOEXW start{};
        start.StartupInfo.cb = sizeof start;
        start.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
        start.StartupInfo.hStdInput = streams[0];
        start.StartupInfo.hStdOutput = streams[1];
        start.StartupInfo.hStdError = streams[2];

        SIZE_T size = 0;
        InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
        std::vector<char> attributes(size);
        start.lpAttributeList = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(attributes.data());
        InitializeProcThreadAttributeList(start.lpAttributeList, 1, 0, &size);
        if (!inherited.empty())
            UpdateProcThreadAttribute(start.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                                      inherited.data(), inherited.size() * sizeof(HANDLE), nullptr, nullptr);

        // The process is suspended until it is in the job, so that none of its children can start outside it.
        PROCESS_INFORMATION made{};
        flags |= CREATE_SUSPENDED | CREATE_UNICODE_ENVIRONMENT | EXTENDED_STARTUPINFO_PRESENT;
        const bool started =
            CreateProcessW(program.c_str(), line.data(), nullptr, nullptr, !inherited.empty(), flags,
                           environment.data(), nullptr, &start.StartupInfo, &made);
        const DWORD error = GetLastError();
        DeleteProcThreadAttributeList(start.lpAttributeList);
        if (!started) return error;

        process_.reset(made.hProcess);
        setLimits(JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE);
        AssignProcessToJobObject(job_.get(), made.hProcess);
        ResumeThread(made.hThread);
        CloseHandle(made.hThread);
        return ERROR_SUCCESS;
    }

    const DWORD breakaway_;
    Handle job_{CreateJobObjectW(nullptr, nullptr)}, process_;
};

// Passes on the output that is waiting in the pipe. Returns false if there is none.
bool relayOutput(HANDLE pipe, const Print& print) {
    DWORD size = 0;
    if (!PeekNamedPipe(pipe, nullptr, 0, nullptr, &size, nullptr) || size == 0) return false;

    std::string bytes(size, '\0');
    if (!ReadFile(pipe, bytes.data(), size, &size, nullptr)) return false;
    print({bytes.data(), size});
    return true;
}

} // namespace

Foreground::Foreground() = default;

Foreground::End Foreground::run(const UserCommand& command) const {
    // The terminal sends Ctrl+C to the command itself. Windows cannot pass on any other request to stop.
    std::atomic<bool> mustStop = false;
    const host::EndSignals signals([&mustStop](int number) { mustStop = number == SIGTERM; });

    CommandJob job(true);
    const Streams streams{GetStdHandle(STD_INPUT_HANDLE), GetStdHandle(STD_OUTPUT_HANDLE),
                          GetStdHandle(STD_ERROR_HANDLE)};
    std::optional<int> status =
        job.start(command, streams, 0, [](std::string_view text) { std::cerr << text; });
    while (!status && !mustStop)
        status = job.wait(kCommandPollMs);

    if (status)
        job.release(); // A build tool's daemon keeps running, as it would without this program.
    else
        job.kill();
    return {status.value_or(128 + SIGTERM)};
}

bool Foreground::wasInterrupted() {
    return false;
}

std::optional<int> runUnattended(const UserCommand& command, const Print& print,
                                 const std::function<bool()>& proceed) {
    constexpr DWORD kPipeBytes = 1 << 20;
    HANDLE from = nullptr, to = nullptr;
    if (!CreatePipe(&from, &to, nullptr, kPipeBytes)) {
        print("Cannot create a pipe: " + std::system_category().message(int(GetLastError())) + "\n");
        return 126;
    }
    const Handle reader(from), writer(to);
    const Handle noInput(CreateFileW(L"NUL", GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE, nullptr,
                                     OPEN_EXISTING, 0, nullptr));

    CommandJob job(false);
    std::optional<int> status = job.start(command, {noInput.get(), to, to}, CREATE_NO_WINDOW, print);
    if (status) return status;
    while (!status && proceed())
        status = job.wait(relayOutput(from, print) ? 0 : kCommandPollMs);

    job.kill();
    relayOutput(from, print);
    return status;
}

int endWithSignal(int number) {
    return 128 + number;
}

} // namespace zk::launch
