// Simulates a disk when it is loaded with LD_PRELOAD. While the file that SLOW_DISK_FLAG names exists, every
// fdatasync takes 300 ms. Otherwise it returns at once, however busy the real disk is.
#include <cstdlib>
#include <unistd.h>

extern "C" int fdatasync(int) {
    const char* flag = std::getenv("SLOW_DISK_FLAG");
    if (flag != nullptr && access(flag, F_OK) == 0) usleep(300'000);
    return 0;
}
