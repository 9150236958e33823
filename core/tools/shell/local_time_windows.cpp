#include "shell/local_time.h"

namespace zk::shell {

std::tm localTime(std::time_t seconds) {
    std::tm time{};
    return localtime_s(&time, &seconds) == 0 ? time : std::tm{};
}

} // namespace zk::shell
