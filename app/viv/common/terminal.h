// Terminal detection, output encoding and password prompts.
#pragma once

#include <optional>
#include <string>

namespace zk::viv {

// Each field is true if that output stream (standard output or standard error) is a terminal.
struct Terminals {
    bool out = false, err = false;
};
Terminals terminals();

// Switches the terminal to UTF-8 output until the program exits. Only Windows needs this.
void printUtf8();

// Prompts without echoing the input. Returns nothing if there is no terminal or the user presses Ctrl+C.
std::optional<std::string> promptForSecret(const std::string& question);

} // namespace zk::viv
