// Reads lines from the Windows console, which provides its own line editing and history. Input is read as
// UTF-16, because the byte API would return it in the local code page.
#include "viv/shell/line_reader.h"

#include "viv/common/system_windows.h"

#include <conio.h>

#include <iostream>

namespace zk::viv {

namespace {

class ConsoleReader : public LineReader {
  public:
    std::optional<std::string> read(const std::string& prompt) override {
        constexpr wchar_t kCtrlZ = 26; // the end of the input
        std::cout << prompt << std::flush;
        std::wstring line;
        while (!line.ends_with(L'\n')) {
            wchar_t piece[8192];
            DWORD count = 0;
            if (!ReadConsoleW(GetStdHandle(STD_INPUT_HANDLE), piece, std::size(piece), &count, nullptr) ||
                count == 0)
                return std::nullopt;
            line.append(piece, count);
        }
        if (line.starts_with(kCtrlZ)) return std::nullopt;
        return utf8(line.erase(line.find_last_not_of(L"\r\n") + 1));
    }
    bool isTerminal() const override { return true; }
    bool discardWaitingLines() override {
        return _kbhit() != 0 && FlushConsoleInputBuffer(GetStdHandle(STD_INPUT_HANDLE));
    }
};

} // namespace

std::unique_ptr<LineReader> makeTerminalReader(Completer, std::string) {
    DWORD mode = 0;
    if (!GetConsoleMode(GetStdHandle(STD_INPUT_HANDLE), &mode)) return makePlainReader();
    return std::make_unique<ConsoleReader>();
}

} // namespace zk::viv
