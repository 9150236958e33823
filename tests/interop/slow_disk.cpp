// Simulates a slow disk when it is loaded with LD_PRELOAD: while the file that SLOW_DISK_FLAG names exists,
// every fdatasync takes 300 ms longer.
#include <cstdlib>
#include <sys/syscall.h>
#include <unistd.h>

extern "C" int fdatasync(int file) {
    const char* flag = std::getenv("SLOW_DISK_FLAG");
    if (flag != nullptr && access(flag, F_OK) == 0) usleep(300'000);
    return static_cast<int>(syscall(SYS_fdatasync, file));
}
