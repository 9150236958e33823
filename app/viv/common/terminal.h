// Terminal detection, output encoding and password prompts.
#pragma once

#include <optional>
#include <span>
#include <string>

namespace zk::viv {

// Each field is true if that output stream (standard output or standard error) is a terminal.
struct Terminals {
    bool out = false, err = false;
};
Terminals terminals();

// Returns the number of columns of standard output, or nothing if it is not a terminal.
std::optional<std::size_t> terminalWidth();
// Returns true if standard output is a terminal that displays colours. On Windows, this also enables them.
bool terminalHasColours();

// Returns true if standard input and standard error are terminals, so that the user can answer a question.
bool canAskUser();
// Prints the question on standard error, and returns true if the user answers yes. Ctrl+D declines.
bool askYesOrNo(const std::string& question);
// Returns true if a user started this program directly, and not through a script. Windows cannot distinguish
// the two, so the result is always false there.
bool wasStartedByHand();

// Switches the terminal to UTF-8 output until the program exits. Only Windows needs this.
void printUtf8();

// Makes standard input deliver its bytes unchanged. Only Windows needs this.
void useBinaryInput();

// Waits for standard input, and reads what has arrived, bypassing std::cin. Returns the number of bytes,
// which is 0 at the end of the input and after an error.
std::size_t readAvailableInput(std::span<char> buffer);

// Prompts without echoing the input. Returns nothing if there is no terminal or the user presses Ctrl+C.
std::optional<std::string> promptForSecret(const std::string& question);

} // namespace zk::viv
