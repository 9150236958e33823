// The part of terminal.h that is the same on all systems.
#include "viv/common/terminal.h"

#include "base/characters.h"
#include "base/parse.h"

#include <cstdio>
#include <iostream>

namespace zk::viv {

bool askYesOrNo(const std::string& question) {
    std::cerr << question << " [y/N] ";
    std::string line;
    std::getline(std::cin, line);
    std::cin.clear(); // After Ctrl+D, the program can continue to read.
    std::clearerr(stdin);

    const std::string response = lowered(trimmed(line));
    return response == "y" || response == "yes";
}

} // namespace zk::viv
