#include "viv/common/background.h"

#include "base/parse.h"
#include "host/host_signals.h"
#include "viv/common/terminal_progress.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace zk::viv {

namespace {

Error systemError(const Sentence& what) {
    const boost::system::error_code code(errno, boost::system::system_category());
    return {code, Core::tr("%1: %2", what, code)};
}

void leaveTerminal() {
    ::setsid();
    host::surviveFailedWrites();
    for (const int number :
         {SIGHUP, SIGQUIT}) // Operators send these to a JVM under nohup, which survives them.
        std::signal(number, SIG_IGN);
    const int nothing = ::open("/dev/null", O_RDWR);
    if (nothing < 0) return;
    for (const int standard : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::dup2(nothing, standard);
    if (nothing > STDERR_FILENO) ::close(nothing);
}

// Returns the descriptors that the caller has passed to this program, apart from the standard streams. They
// have survived exec(), so none of them has FD_CLOEXEC.
std::vector<int> inheritedDescriptors() {
    std::vector<int> descriptors;
    std::error_code failure;
    for (std::filesystem::directory_iterator entry("/dev/fd", failure), end; !failure && entry != end;
         entry.increment(failure))
        if (const auto number = parseInteger<int>(entry->path().filename().string()))
            descriptors.push_back(*number);

    // The listing's own descriptor is closed by now, so fcntl() fails for it.
    std::erase_if(descriptors, [](int each) { return each <= STDERR_FILENO || ::fcntl(each, F_GETFD) != 0; });
    return descriptors;
}

void writeWhole(int to, const std::string& text) {
    for (std::size_t at = 0; at < text.size();) {
        const ssize_t count = ::write(to, text.data() + at, text.size() - at);
        if (count <= 0 && errno != EINTR) return;
        if (count > 0) at += static_cast<std::size_t>(count);
    }
}

std::string readWhole(int from) {
    std::string text;
    char piece[512];
    for (;;) {
        const ssize_t count = ::read(from, piece, sizeof piece);
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) return text;
        text.append(piece, static_cast<std::size_t>(count));
    }
}

} // namespace

Result<BackgroundProcess> runInBackground(const std::function<int(const Report&)>& work) {
    const std::vector<int> inherited = inheritedDescriptors();
    int ends[2];
    if (::pipe(ends) != 0) return systemError(Core::tr("Cannot start a background process"));
    for (const int end : ends)
        ::fcntl(end, F_SETFD, FD_CLOEXEC); // programs that the work starts would keep it open
    const pid_t child = ::fork();
    if (child < 0) return systemError(Core::tr("Cannot start a background process"));
    if (child == 0) {
        ::close(ends[0]);
        leaveTerminal();
        int out = ends[1];
        // The report is "+" followed by the warning, or "-" followed by the problem.
        const int status = work([&out, &inherited](const StartOutcome& outcome) {
            if (out < 0) return;
            // They stay open during the start, because an argument may name one, as in /dev/fd/3.
            for (const int descriptor : inherited)
                ::close(descriptor);
            writeWhole(out, outcome.problem.empty() ? "+" + outcome.warning : "-" + outcome.problem);
            ::close(out);
            out = -1;
        });
        ::_exit(status);
    }
    ::close(ends[1]);
    const auto progress = elapsedTimeOnTerminal("Starting"); // Its thread must not exist during fork().
    const std::string report = readWhole(ends[0]);
    ::close(ends[0]);
    if (report.starts_with('+')) return BackgroundProcess{static_cast<long>(child), report.substr(1)};
    int status = 0;
    ::waitpid(child, &status, 0);
    return Error{boost::system::errc::make_error_code(boost::system::errc::operation_canceled),
                 report.empty() ? Core::tr("the server process exited without reporting an error")
                                : Sentence::phrase(report.substr(1))};
}

bool isBackgroundChild() {
    return false;
}

bool isRunning(long process) {
    return ::kill(static_cast<pid_t>(process), 0) == 0 || errno == EPERM;
}

void keepFilesPrivate() {
    ::umask(077);
}

} // namespace zk::viv
