// Simulates a disk when it is loaded with LD_PRELOAD. While the file that SLOW_DISK_FLAG names exists, every
// fdatasync takes a millisecond for each of its bytes. Otherwise it returns at once, however busy the real
// disk is.
#include <cstdlib>
#include <sys/stat.h>
#include <unistd.h>

extern "C" int fdatasync(int) {
    const char* flag = std::getenv("SLOW_DISK_FLAG");
    struct stat file = {};
    if (flag != nullptr && stat(flag, &file) == 0) usleep(static_cast<useconds_t>(file.st_size) * 1000);
    return 0;
}
