#include "viv/server/service.h"

#include "host/process_status.h"
#include "host/quit.h"
#include "viv/server/file_access_windows.h"

#include "viv/common/system_windows.h"

namespace zk::viv {

namespace {

constexpr DWORD kRestartAfterMs = 5000, kStatePollMs = 50;
constexpr DWORD kStateChangeTimeoutMs = 120'000; // Long enough to start or stop with millions of znodes.

struct CloseService {
    void operator()(SC_HANDLE handle) const { CloseServiceHandle(handle); }
};
using ServiceHandle = std::unique_ptr<std::remove_pointer_t<SC_HANDLE>, CloseService>;

// Returns the error of the service API call that has just failed.
Error serviceError(const std::string& name) {
    const DWORD number = GetLastError();
    const Error error = systemError(Core::tr("Service %1", name), number);
    switch (number) {
    case ERROR_ACCESS_DENIED:
        return {error.code, Core::tr("Managing services requires administrator rights. Open a terminal with "
                                     "\"Run as administrator\" and run the command again.")};
    case ERROR_SERVICE_EXISTS:
        return {error.code, Core::tr("The service %1 already exists. Choose another name with --name, or "
                                     "remove the existing service with viv server uninstall.",
                                     name)};
    case ERROR_SERVICE_DOES_NOT_EXIST:
        return {error.code,
                Core::tr("The service %1 does not exist. Use --name to select another service.", name)};
    default: return error;
    }
}

// Quotes one argument for CommandLineToArgvW, which needs backslashes doubled before a quotation mark.
std::string quoteArgument(const std::string& text) {
    std::string word = "\"";
    std::size_t backslashes = 0;
    for (const char character : text) {
        if (character == '"') word.append(backslashes + 1, '\\');
        backslashes = character == '\\' ? backslashes + 1 : 0;
        word += character;
    }
    return word.append(backslashes, '\\') + '"';
}

Result<void> allowFilesOf(const Service& service) {
    for (const std::string& folder : service.writes)
        if (auto done = protectDataFolder(folder); !done) return done;
    for (const std::string& file : service.reads)
        if (auto done = letServiceRead(file); !done) return done;
    return letServiceRead(utf8(ownProgram()));
}

// Waits until the service has finished starting or stopping, or until the timeout. Returns its state.
DWORD settledState(SC_HANDLE service) {
    SERVICE_STATUS status{};
    for (DWORD waited = 0; QueryServiceStatus(service, &status) && waited < kStateChangeTimeoutMs;
         waited += kStatePollMs) {
        if (status.dwCurrentState != SERVICE_START_PENDING && status.dwCurrentState != SERVICE_STOP_PENDING)
            break;
        Sleep(kStatePollMs);
    }
    return status.dwCurrentState;
}

Result<void> start(SC_HANDLE made, const Service& service) {
    if (auto allowed = allowFilesOf(service); !allowed) return allowed;
    if (!StartServiceA(made, 0, nullptr)) return serviceError(service.name);
    if (settledState(made) == SERVICE_STOPPED)
        return Error{boost::system::errc::make_error_code(boost::system::errc::operation_canceled),
                     Core::tr("The service %1 failed to start, so it was not installed.", service.name)};

    std::string text = service.description;
    SERVICE_DESCRIPTIONA description{text.data()};
    ChangeServiceConfig2A(made, SERVICE_CONFIG_DESCRIPTION, &description);

    SC_ACTION restart{SC_ACTION_RESTART, kRestartAfterMs};
    SERVICE_FAILURE_ACTIONSA onFailure{INFINITE, nullptr, nullptr, 1, &restart};
    ChangeServiceConfig2A(made, SERVICE_CONFIG_FAILURE_ACTIONS, &onFailure);
    SERVICE_FAILURE_ACTIONS_FLAG alsoByExitStatus{TRUE};
    ChangeServiceConfig2W(made, SERVICE_CONFIG_FAILURE_ACTIONS_FLAG, &alsoByExitStatus);
    return {};
}

// The state of this process's service. It is static because Windows passes no context to the callbacks.
struct Running {
    static void reportState(DWORD state) {
        SERVICE_STATUS report{};
        report.dwServiceType = SERVICE_WIN32_OWN_PROCESS;
        report.dwCurrentState = state;
        if (state == SERVICE_RUNNING) {
            report.dwControlsAccepted = SERVICE_ACCEPT_STOP | SERVICE_ACCEPT_SHUTDOWN;
        } else if (state != SERVICE_STOPPED) {
            report.dwWaitHint = kStateChangeTimeoutMs;
        } else if (status != 0) {
            report.dwWin32ExitCode = ERROR_SERVICE_SPECIFIC_ERROR;
            report.dwServiceSpecificExitCode = DWORD(status);
        }
        SetServiceStatus(handle, &report);
    }
    static void WINAPI control(DWORD request) {
        if (request != SERVICE_CONTROL_STOP && request != SERVICE_CONTROL_SHUTDOWN) return;
        reportState(SERVICE_STOP_PENDING);
        host::askToEnd(host::processId());
    }
    static void WINAPI run(DWORD, char** names) {
        handle = RegisterServiceCtrlHandlerA(names[0], control);
        reportState(SERVICE_START_PENDING);
        status = work([](const StartOutcome& outcome) {
            if (outcome.problem.empty()) reportState(SERVICE_RUNNING);
        });
        reportState(SERVICE_STOPPED);
    }

    static inline std::function<int(const Report&)> work;
    static inline SERVICE_STATUS_HANDLE handle = nullptr;
    static inline int status = 0;
};

} // namespace

Result<void> installService(const Service& service) {
    const ServiceHandle all(OpenSCManagerA(nullptr, nullptr, SC_MANAGER_CREATE_SERVICE));
    if (!all) return serviceError(service.name);
    std::string line = quoteArgument(utf8(ownProgram()));
    for (const std::string& argument : service.arguments)
        line += " " + quoteArgument(argument);
    const ServiceHandle made(CreateServiceA(all.get(), service.name.c_str(), nullptr, SERVICE_ALL_ACCESS,
                                            SERVICE_WIN32_OWN_PROCESS, SERVICE_AUTO_START,
                                            SERVICE_ERROR_NORMAL, line.c_str(), nullptr, nullptr, nullptr,
                                            "NT AUTHORITY\\LocalService", ""));
    if (!made) return serviceError(service.name);
    Result<void> started = start(made.get(), service);
    if (!started) DeleteService(made.get());
    return started;
}

std::vector<Sentence> accessWarnings(const Service& service) {
    std::vector<Sentence> warnings;
    for (const std::string& file : service.reads)
        if (allUsersCanRead(file) || allUsersCanModify(file))
            warnings.push_back(
                Core::tr("All users of this computer have access to %1, including any passwords in it. "
                         "To restrict it, run: icacls \"%1\" /inheritance:r /grant:r *S-1-5-18:F "
                         "*S-1-5-32-544:F *S-1-5-19:R",
                         file));

    for (const std::string& folder : service.writes)
        if (allUsersCanModify(folder))
            warnings.push_back(
                Core::tr("All users of this computer can modify %1. Its permissions were left unchanged, "
                         "because the folder also contains other files. Give the server its own data folder.",
                         folder));

    if (const std::string program = utf8(ownProgram()); allUsersCanModify(program))
        warnings.push_back(
            Core::tr("All users of this computer can replace %1, which the service runs. Install Vivarium "
                     "under Program Files, and then reinstall the service.",
                     program));
    return warnings;
}

Result<void> removeService(const std::string& name) {
    const ServiceHandle all(OpenSCManagerA(nullptr, nullptr, SC_MANAGER_CONNECT));
    if (!all) return serviceError(name);
    const ServiceHandle service(
        OpenServiceA(all.get(), name.c_str(), SERVICE_STOP | SERVICE_QUERY_STATUS | DELETE));
    if (!service) return serviceError(name);
    SERVICE_STATUS status{};
    if (settledState(service.get()) != SERVICE_STOPPED &&
        !ControlService(service.get(), SERVICE_CONTROL_STOP, &status))
        return serviceError(name);
    if (settledState(service.get()) != SERVICE_STOPPED)
        return systemError(Core::tr("Service %1", name), ERROR_SERVICE_REQUEST_TIMEOUT);
    if (!DeleteService(service.get())) return serviceError(name);
    return {};
}

Result<int> runAsService(const std::function<int(const Report&)>& work) {
    Running::work = work;
    char anyName[] = "";
    const SERVICE_TABLE_ENTRYA table[] = {{anyName, Running::run}, {}};
    if (!StartServiceCtrlDispatcherA(table))
        return systemError(Core::tr("This command can only be run by the Windows service manager. To create "
                                    "a service, use viv server install"));
    return Running::status;
}

} // namespace zk::viv
