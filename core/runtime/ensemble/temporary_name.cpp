#include "ensemble/temporary_name.h"

#include "base/characters.h"

#include <algorithm>

namespace zk::ensemble {

std::string temporaryName(std::string_view token, const std::vector<std::string>& command) {
    constexpr std::size_t kMaxWordBytes = 24;
    const auto isUnsafe = [](char c) { return !(isLetterOrDigit(c) || c == '.' || c == '-'); };

    std::string name = std::string(kTemporaryPrefix).append(token);
    for (std::size_t index = 0; index < std::min<std::size_t>(command.size(), 2); ++index) {
        // Other users can see the name, and an option or a variable may contain a password.
        const std::string& word = command[index];
        if (index > 0 && (word.starts_with('-') || word.find_first_of("=:") != std::string::npos)) break;

        std::string part = word.substr(word.find_last_of("/\\") + 1, kMaxWordBytes);
        std::ranges::replace_if(part, isUnsafe, '_');
        part.erase(part.find_last_not_of('.') + 1); // Windows does not allow a final full stop.
        if (!part.empty()) name += "+" + part;
    }
    return name;
}

std::string commandOfLab(std::string_view directory) {
    const std::string_view name = directory.substr(directory.rfind('/') + 1);
    const std::size_t separator = name.find('+');
    if (!name.starts_with(kTemporaryPrefix) || separator == std::string_view::npos) return {};

    std::string command(name.substr(separator + 1));
    std::ranges::replace(command, '+', ' ');
    return command;
}

} // namespace zk::ensemble
