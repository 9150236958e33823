#include "viv/common/terminal.h"

#include "viv/common/system_windows.h"

#include <conio.h>
#include <fcntl.h>
#include <io.h>

#include <cstdio>
#include <cstdlib>

namespace zk::viv {

Terminals terminals() {
    return {_isatty(_fileno(stdout)) != 0, _isatty(_fileno(stderr)) != 0};
}

std::optional<std::size_t> terminalWidth() {
    CONSOLE_SCREEN_BUFFER_INFO screen{};
    if (!GetConsoleScreenBufferInfo(GetStdHandle(STD_OUTPUT_HANDLE), &screen)) return std::nullopt;
    return static_cast<std::size_t>(screen.srWindow.Right - screen.srWindow.Left + 1);
}

bool terminalHasColours() {
    const HANDLE output = GetStdHandle(STD_OUTPUT_HANDLE);
    DWORD mode = 0;
    return GetConsoleMode(output, &mode) && SetConsoleMode(output, mode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
}

bool canAskUser() {
    return _isatty(_fileno(stdin)) != 0 && terminals().err;
}

bool wasStartedByHand() {
    return false;
}

void printUtf8() {
    if (!terminals().out) _setmode(_fileno(stdout), _O_BINARY); // Preserves the line endings of values.
    static const UINT usual = GetConsoleOutputCP();
    if (usual == 0) return; // there is no terminal
    SetConsoleOutputCP(CP_UTF8);
    std::atexit([] { SetConsoleOutputCP(usual); });
}

std::optional<std::string> promptForSecret(const std::string& question) {
    if (_isatty(_fileno(stderr)) == 0) return std::nullopt;
    constexpr int kCtrlC = 3;
    std::fputs(question.c_str(), stderr);
    std::wstring answer;
    int character = _getwch();
    for (; character != '\r' && character != '\n' && character != kCtrlC; character = _getwch()) {
        if (character != '\b')
            answer += static_cast<wchar_t>(character);
        else if (!answer.empty())
            answer.pop_back();
    }
    std::fputs("\n", stderr);
    return character == kCtrlC ? std::nullopt : std::optional(utf8(answer));
}

void useBinaryInput() {
    _setmode(_fileno(stdin), _O_BINARY);
}

std::size_t readAvailableInput(std::span<char> buffer) {
    const int count = _read(_fileno(stdin), buffer.data(), static_cast<unsigned>(buffer.size()));
    return count > 0 ? static_cast<std::size_t>(count) : 0;
}

} // namespace zk::viv
