// LineReader: where the shell's lines come from: a terminal with editing, history and completion, or plain
// input.
#pragma once

#include "base/sentence.h"

#include <functional>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace zk::viv {

class LineReader {
  public:
    virtual ~LineReader() = default;
    // The next line without its end; nothing at the end of the input.
    virtual std::optional<std::string> read(const std::string& prompt) = 0;
    virtual bool isTerminal() const = 0;
    // Returns why read() stopped before the end of the input, or an empty message.
    virtual Sentence problem() const { return {}; }
    // Discards the lines that were pasted into a terminal or typed ahead. Returns true if there were any.
    virtual bool discardWaitingLines() { return false; }
    // Any thread, after something else was printed: the prompt and what has been typed stand there again.
    virtual void redraw() {}
};

// What may replace the word at the end of `line`: whole words.
using Completer = std::function<std::vector<std::string>(const std::string& line)>;

// The longest line of a script, in bytes.
inline constexpr std::size_t kLineLimit = 16 * 1024 * 1024;

// Reads a script from a stream, or from standard input, in any encoding that TextDecoder accepts.
std::unique_ptr<LineReader> makePlainReader(std::istream& in);
std::unique_ptr<LineReader> makePlainReader();
// Keeps its history in `historyFile` (empty: nowhere). Plain where standard input is not a terminal, or where
// this system has no library for editing.
std::unique_ptr<LineReader> makeTerminalReader(Completer completer, std::string historyFile);

} // namespace zk::viv
