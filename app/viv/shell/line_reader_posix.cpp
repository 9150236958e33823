// The terminal through libedit.
#include "viv/shell/line_reader.h"

#include "base/bytes.h"
#include "shell/complete.h"
#include "shell/words.h"

#include <histedit.h>
#include <pthread.h>
#include <unistd.h>

#include <atomic>
#include <clocale>
#include <csignal>
#include <cstdio>
#include <filesystem>

namespace zk::viv {

namespace {

constexpr int kHistoryLines = 1000;

class TerminalReader : public LineReader {
  public:
    TerminalReader(Completer completer, std::string historyFile)
        : completer_(std::move(completer)), historyFile_(std::move(historyFile)),
          edit_(el_init("viv", stdin, stdout, stderr)), history_(history_init()) {
        std::setlocale(LC_CTYPE, "");
        el_set(edit_, EL_CLIENTDATA, this);
        el_set(edit_, EL_PROMPT, &TerminalReader::prompt);
        el_set(edit_, EL_EDITOR, "emacs");
        el_set(edit_, EL_SIGNAL, 1);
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
        int count = 0;
        reading_ = true;
        const char* const got = el_gets(edit_, &count);
        reading_ = false;
        if (!got || count <= 0) return std::nullopt;
        std::string line(got, static_cast<std::size_t>(count));
        while (!line.empty() && (line.back() == '\n' || line.back() == '\r'))
            line.pop_back();
        if (shell::mayBeKept(line)) history(history_, &event_, H_ENTER, line.c_str());
        return line;
    }
    bool isTerminal() const override { return true; }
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
    static char* prompt(EditLine* edit) { return of(edit).prompt_.data(); }

    // Without the values of znodes, which only this session's own history has.
    void save() {
        History* const saved = history_init();
        HistEvent event{};
        history(saved, &event, H_SETSIZE, kHistoryLines);
        history(saved, &event, H_SETUNIQUE, 1);
        for (int at = history(history_, &event_, H_LAST); at != -1; at = history(history_, &event_, H_PREV))
            history(saved, &event, H_ENTER, shell::withoutValues(event_.str).c_str());
        history(saved, &event, H_SAVE, historyFile_.c_str());
        history_end(saved);
    }

    static unsigned char complete(EditLine* edit, int) {
        const LineInfo* const info = el_line(edit);
        const std::string line(info->buffer, info->cursor);
        const auto candidates = of(edit).completer_(line);
        if (candidates.empty()) return CC_ERROR;
        const std::string more = shell::continuation(line, candidates);
        if (!more.empty()) return el_insertstr(edit, more.c_str()) == 0 ? CC_REFRESH : CC_ERROR;
        std::fputc('\n', stdout);
        for (const std::string& candidate : candidates)
            std::fprintf(stdout, "%s  ", withoutControls(candidate).c_str());
        std::fputc('\n', stdout);
        return CC_REDISPLAY;
    }

    Completer completer_;
    std::string historyFile_, prompt_;
    const pthread_t thread_ = ::pthread_self(); // that reads
    std::atomic<bool> reading_ = false;
    EditLine* edit_;
    History* history_;
    HistEvent event_{};
};

} // namespace

std::unique_ptr<LineReader> makeTerminalReader(Completer completer, std::string historyFile) {
    if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)) return makePlainReader();
    return std::make_unique<TerminalReader>(std::move(completer), std::move(historyFile));
}

} // namespace zk::viv
