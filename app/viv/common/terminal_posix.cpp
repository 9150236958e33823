#include "viv/common/terminal.h"

#include <fcntl.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

namespace zk::viv {

Terminals terminals() {
    return {::isatty(STDOUT_FILENO) != 0, ::isatty(STDERR_FILENO) != 0};
}

std::optional<std::size_t> terminalWidth() {
    winsize size{};
    if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return std::nullopt;
    return size.ws_col;
}

bool terminalHasColours() {
    const char* const type = std::getenv("TERM");
    return terminals().out && type != nullptr && std::string_view(type) != "dumb";
}

bool canAskUser() {
    return ::isatty(STDIN_FILENO) != 0 && terminals().err;
}

// An interactive shell gives each command its own process group. The commands of a script share the script's.
bool wasStartedByHand() {
    return ::getpgrp() == ::getpid();
}

void printUtf8() {}

// If standard input is redirected, the prompt uses /dev/tty.
std::optional<std::string> promptForSecret(const std::string& question) {
    const int terminal = ::isatty(STDIN_FILENO) != 0 ? ::dup(STDIN_FILENO) : ::open("/dev/tty", O_RDWR);
    termios usual{};
    if (terminal < 0 || ::tcgetattr(terminal, &usual) != 0) return std::nullopt;

    termios silent = usual;
    silent.c_lflag &= ~static_cast<tcflag_t>(ECHO | ISIG); // A signal must not leave echo turned off.
    ::tcsetattr(terminal, TCSAFLUSH, &silent);

    const auto say = [terminal](const std::string& text) {
        if (::write(terminal, text.data(), text.size()) < 0) // The terminal may be open for reading only.
            (void)!::write(STDERR_FILENO, text.data(), text.size());
    };
    say(question);

    constexpr char kCtrlC = '\x03';
    std::string answer;
    char character = '\n';
    while (::read(terminal, &character, 1) == 1 && character != '\n' && character != kCtrlC)
        answer += character;
    say("\n");

    ::tcsetattr(terminal, TCSADRAIN, &usual);
    ::close(terminal);
    return character == kCtrlC ? std::nullopt : std::optional(answer);
}

void useBinaryInput() {}

std::size_t readAvailableInput(std::span<char> buffer) {
    for (;;) {
        const ssize_t count = ::read(STDIN_FILENO, buffer.data(), buffer.size());
        if (count >= 0) return static_cast<std::size_t>(count);
        if (errno != EINTR) return 0;
    }
}

} // namespace zk::viv
