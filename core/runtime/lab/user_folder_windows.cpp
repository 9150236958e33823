#include "lab/user_folder.h"

#include "config/environment.h"

namespace zk::lab {

std::string accountHome() {
    return config::processVariable("USERPROFILE");
}

} // namespace zk::lab
