#include "viv/libraries/libraries.h"
#include "viv/libraries/stubs.h"

#include <cerrno>
#include <stdexcept>
#include <string>

#include <dlfcn.h>
#include <sys/wait.h>
#include <unistd.h>

namespace zk::viv {

void vivResolveStub(Stub* stub) {
    const int savedErrno = errno;
    void* const library = dlopen(stub->library, RTLD_NOW | RTLD_LOCAL); // It is never unloaded.
    void* const address = library != nullptr ? dlsym(library, stub->function) : nullptr;
    if (address == nullptr) {
        const char* const cause = dlerror();
        throw std::runtime_error(std::string("Cannot load ") + stub->library + " (" +
                                 (cause != nullptr ? cause : stub->function) +
                                 "). Install or repair the package that contains this library.");
    }
    stub->address = reinterpret_cast<void (*)()>(address);
    errno = savedErrno;
}

void loadLibraries() {
    for (Stub* const stub : allStubs())
        vivResolveStub(stub);
}

void checkLibraries() {
    const pid_t child = fork();
    if (child == 0) {
        try {
            loadLibraries();
        } catch (const std::exception&) {
            _exit(1);
        }
        _exit(0);
    }
    // If the child did not confirm success, loading them here either works or reports the cause.
    int status = 0;
    if (child < 0 || waitpid(child, &status, 0) != child || status != 0) loadLibraries();
}

} // namespace zk::viv
