// The terminal through libedit.
#include "viv/shell/line_reader.h"

#include "base/bytes.h"
#include "base/characters.h"
#include "shell/complete.h"
#include "shell/words.h"

#include <fcntl.h>
#include <histedit.h>
#include <langinfo.h>
#include <poll.h>
#include <pthread.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <utility>

namespace zk::viv {

namespace {

constexpr int kHistoryLines = 1000;
// While a command runs, the terminal collects lines itself. Linux then silently cuts them at this length.
constexpr std::size_t kTypeAheadBytes = 4095;

bool hasPendingInput() {
    int bytes = 0;
    return ::ioctl(STDIN_FILENO, FIONREAD, &bytes) == 0 && bytes > 0;
}

// Selects a UTF-8 locale, because libedit drops the characters that its locale lacks. Returns false if the
// system has none.
bool selectUtf8Locale() {
    return std::ranges::any_of(std::initializer_list<const char*>{"", "C.UTF-8", "en_US.UTF-8", "UTF-8"},
                               [](const char* name) {
                                   return std::setlocale(LC_CTYPE, name) != nullptr &&
                                          std::string_view(nl_langinfo(CODESET)) == "UTF-8";
                               });
}

// Appends the terminal's next byte, or returns false at the end of the input. Like libedit's own reader, it
// restores the terminal's mode and redraws the line after SIGCONT.
bool readTerminalByte(EditLine* edit, std::string& bytes) {
    static constinit std::atomic<bool> continued = false;
    termios mode{};
    ::tcgetattr(STDIN_FILENO, &mode);
    struct sigaction action{}, previous{};
    action.sa_handler = [](int) { continued = true; };
    ::sigaction(SIGCONT, &action, &previous);
    char byte = 0;
    ssize_t count = 0;
    while ((count = ::read(STDIN_FILENO, &byte, 1)) < 0 && (errno == EINTR || errno == EAGAIN)) {
        if (errno == EAGAIN) ::fcntl(STDIN_FILENO, F_SETFL, ::fcntl(STDIN_FILENO, F_GETFL) & ~O_NONBLOCK);
        if (!continued.exchange(false)) continue;
        ::tcsetattr(STDIN_FILENO, TCSADRAIN, &mode);
        el_set(edit, EL_REFRESH);
    }
    ::sigaction(SIGCONT, &previous, nullptr);
    if (count == 1) bytes += byte;
    return count == 1;
}

// Makes Ctrl+C arrive as a character instead of a signal while libedit edits a line. libedit restores the
// terminal when the line is complete, so Ctrl+C still interrupts a command.
void readInterruptAsCharacter() {
    termios mode{};
    if (::tcgetattr(STDIN_FILENO, &mode) != 0 || (mode.c_lflag & ICANON) != 0) return;
    mode.c_cc[VINTR] = _POSIX_VDISABLE;
    ::tcsetattr(STDIN_FILENO, TCSANOW, &mode);
}

bool continuesCharacter(char byte) {
    return (byte & 0xC0) == 0x80;
}

// Returns true if more bytes are needed to decide whether these start with a UTF-8 character.
bool isPartialCharacter(std::string_view bytes) {
    return bytes.empty() || (!firstCharacter(bytes).valid && !continuesCharacter(bytes.front()) &&
                             bytes.size() < 4 && std::ranges::all_of(bytes.substr(1), continuesCharacter));
}

class TerminalReader : public LineReader {
  public:
    TerminalReader(Completer completer, std::string historyFile)
        : completer_(std::move(completer)), historyFile_(std::move(historyFile)),
          edit_(el_init("viv", stdin, stdout, stderr)), history_(history_init()) {
        el_set(edit_, EL_CLIENTDATA, this);
        el_set(edit_, EL_PROMPT, &TerminalReader::prompt);
        el_set(edit_, EL_EDITOR, "emacs");
        el_set(edit_, EL_SIGNAL, 1);
        el_wset(edit_, EL_GETCFN, &TerminalReader::readCharacter);
        el_set(edit_, EL_ADDFN, "viv-complete", "complete the word", &TerminalReader::complete);
        el_set(edit_, EL_BIND, "^I", "viv-complete", nullptr);
        history(history_, &event_, H_SETSIZE, kHistoryLines);
        history(history_, &event_, H_SETUNIQUE, 1);
        el_set(edit_, EL_HIST, history, history_);
        // Something else has been saved under that name, so it is neither read nor replaced.
        std::error_code missing;
        if (const auto size = std::filesystem::file_size(historyFile_, missing);
            !missing && size > kLineLimit)
            historyFile_.clear();
        if (!historyFile_.empty()) history(history_, &event_, H_LOAD, historyFile_.c_str());
    }
    ~TerminalReader() override {
        if (!historyFile_.empty()) save();
        history_end(history_);
        el_end(edit_);
    }

    std::optional<std::string> read(const std::string& text) override {
        prompt_ = text;
        wasTypedAhead_ = false;
        int count = 0;
        reading_ = true;
        const char* got = nullptr;
        do
            got = el_gets(edit_, &count);
        while (std::exchange(isCancelled_, false) && got != nullptr);
        reading_ = false;
        if (!got || count <= 0) return std::nullopt;
        std::string line(got, static_cast<std::size_t>(count));
        while (!line.empty() && (line.back() == '\n' || line.back() == '\r'))
            line.pop_back();
        if (wasTypedAhead_ && line.size() == kTypeAheadBytes) {
            ::tcflush(STDIN_FILENO, TCIFLUSH); // The following lines may depend on this one.
            std::fputs(
                "The terminal has cut this line, because it arrived while a command was running. It was "
                "not run, and any further input was discarded. Paste it again at the prompt.\n",
                stderr);
            return std::string();
        }
        // The invalid input is passed on as an invalid byte, so that the interpreter rejects the line.
        if (const std::size_t at = line.find("\uFFFD"); sawInvalidInput_ && at != std::string::npos)
            return line.replace(at, 1, "\xFF");
        if (shell::mayBeKept(line)) history(history_, &event_, H_ENTER, line.c_str());
        return line;
    }
    bool isTerminal() const override { return true; }
    // A long paste arrives in pieces, so this reads until the terminal has been quiet for a moment.
    bool discardWaitingLines() override {
        constexpr int kQuietMs = 200;
        if (!hasPendingInput()) return false;

        pollfd input{STDIN_FILENO, POLLIN, 0};
        char piece[kTypeAheadBytes + 1];
        while (::poll(&input, 1, kQuietMs) > 0 && ::read(STDIN_FILENO, piece, sizeof piece) > 0) {
        }
        ::tcflush(STDIN_FILENO, TCIFLUSH);
        return true;
    }
    // As after a pause (Ctrl+Z, fg): libedit draws its line anew when the process is told to go on.
    void redraw() override {
        if (reading_) ::pthread_kill(thread_, SIGCONT);
    }

  private:
    static TerminalReader& of(EditLine* edit) {
        void* self = nullptr;
        el_get(edit, EL_CLIENTDATA, &self);
        return *static_cast<TerminalReader*>(self);
    }

    // libedit turns off the terminal's echo only after it has printed the prompt, so text that is typed in
    // between would appear twice. At this point, its signal handlers are ready to restore the terminal.
    static char* prompt(EditLine* edit) {
        el_set(edit, EL_PREP_TERM, 1);
        readInterruptAsCharacter();
        if (hasPendingInput()) of(edit).wasTypedAhead_ = true;
        return of(edit).prompt_.data();
    }

    // Reads an invalid byte as U+FFFD. libedit would drop it, and the rest could be another valid command.
    static int readCharacter(EditLine* edit, wchar_t* result) {
        TerminalReader& self = of(edit);
        while (isPartialCharacter(self.pending_))
            if (!readTerminalByte(edit, self.pending_)) return 0;
        // As in other shells, Ctrl+C marks the end of the line (Ctrl+E moves there), and discards the line.
        if (self.pending_.starts_with('\x03')) {
            self.pending_ = "\x05^C\n";
            self.isCancelled_ = true;
        }
        const Character character = firstCharacter(self.pending_);
        self.pending_.erase(0, character.bytes);
        if (!character.valid) self.sawInvalidInput_ = true;
        *result = character.valid ? static_cast<wchar_t>(character.code) : L'\uFFFD';
        return 1;
    }

    // Without the values of znodes, which only this session's own history has.
    void save() {
        History* const saved = history_init();
        HistEvent event{};
        history(saved, &event, H_SETSIZE, kHistoryLines);
        history(saved, &event, H_SETUNIQUE, 1);
        for (int at = history(history_, &event_, H_LAST); at != -1; at = history(history_, &event_, H_PREV)) {
            std::string kept = shell::withoutValues(event_.str);
            // libedit drops one trailing space when it recalls a line, but a new value must follow a space.
            if (kept != event_.str && kept.ends_with(' ')) kept += ' ';
            if (!kept.empty()) history(saved, &event, H_ENTER, kept.c_str());
        }
        history(saved, &event, H_SAVE, historyFile_.c_str());
        history_end(saved);
    }

    static unsigned char complete(EditLine* edit, int) {
        const LineInfo* const info = el_line(edit);
        const std::string line(info->buffer, info->cursor);
        const auto candidates = of(edit).completer_(line);
        if (candidates.empty()) return CC_ERROR;
        if (const std::string completed = shell::completedLine(line, candidates); completed != line) {
            el_deletestr(
                edit, static_cast<int>(std::ssize(line) - std::ranges::count_if(line, continuesCharacter)));
            return el_insertstr(edit, completed.c_str()) == 0 ? CC_REFRESH : CC_ERROR;
        }
        std::fputc('\n', stdout);
        for (const std::string& candidate : candidates)
            std::fprintf(stdout, "%s  ", withoutControls(candidate).c_str());
        std::fputc('\n', stdout);
        return CC_REDISPLAY;
    }

    Completer completer_;
    std::string historyFile_, prompt_;
    std::string pending_; // The bytes that were read, but not yet passed to libedit.
    bool sawInvalidInput_ = false;
    bool wasTypedAhead_ = false;                // True if input was waiting when the prompt appeared.
    bool isCancelled_ = false;                  // True from Ctrl+C until libedit has returned that line.
    const pthread_t thread_ = ::pthread_self(); // that reads
    std::atomic<bool> reading_ = false;
    EditLine* edit_;
    History* history_;
    HistEvent event_{};
};

} // namespace

std::unique_ptr<LineReader> makeTerminalReader(Completer completer, std::string historyFile) {
    if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO) || !selectUtf8Locale()) return makePlainReader();
    return std::make_unique<TerminalReader>(std::move(completer), std::move(historyFile));
}

} // namespace zk::viv
