#include "shell/local_time.h"

namespace zk::shell {

std::tm localTime(std::time_t seconds) {
    std::tm time{};
    return localtime_r(&seconds, &time) != nullptr ? time : std::tm{};
}

} // namespace zk::shell
