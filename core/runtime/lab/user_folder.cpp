#include "lab/user_folder.h"

#include <cstdlib>

namespace zk::lab {

std::string userFolder() {
    const auto variable = [](const char* name) {
        return std::string(std::getenv(name) ? std::getenv(name) : "");
    };
    if (const std::string data = variable("XDG_DATA_HOME"); !data.empty()) return data + "/vivarium";
    if (const std::string data = variable("LOCALAPPDATA"); !data.empty()) return data + "/vivarium";

    const std::string home = variable("HOME").empty() ? accountHome() : variable("HOME");
    return home.empty() ? home : home + "/.local/share/vivarium";
}

std::string exportRecordsFolder() {
    const std::string data = userFolder();
    return data.empty() ? data : data + "/folders";
}

} // namespace zk::lab
