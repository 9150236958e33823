# Defines the interface library zk_options, which gives every target the same warnings, hardening and instrumentation.
include(CheckCXXSourceCompiles)
include(CheckLinkerFlag)

add_library(zk_options INTERFACE)
target_compile_definitions(zk_options INTERFACE VIV_VERSION="${PROJECT_VERSION}")
target_link_libraries(zk_options INTERFACE Threads::Threads)

# Warnings
target_compile_options(zk_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Woverloaded-virtual -Werror=format-security)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # GCC reports overlaps and overruns in std::string's own operator+ that do not exist.
  target_compile_options(zk_options INTERFACE -Wno-array-bounds -Wno-restrict -Wno-stringop-overflow -Wno-stringop-overread)
  if(CMAKE_CXX_COMPILER_VERSION MATCHES "^12")
    target_compile_options(zk_options INTERFACE -Wno-use-after-free) # It misreads the reference count of a QPointer.
  endif()
else()
  # Some versions of libstdc++ call their own deprecated function in std::stable_sort, and Clang reports that.
  check_cxx_source_compiles("#include <algorithm>\nint main() { int a[2]{}; std::stable_sort(a, a + 2); }" VIV_SORTS_QUIETLY
    FAIL_REGEX "deprecated")
  if(NOT VIV_SORTS_QUIETLY)
    target_compile_options(zk_options INTERFACE -Wno-deprecated-declarations)
  endif()
endif()

# Hardening, as with Debian's dpkg-buildflags and hardening=+all
target_compile_options(zk_options INTERFACE -fstack-protector-strong)
target_link_options(zk_options INTERFACE -fstack-protector-strong) # MinGW links its support library only with this option.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  target_compile_options(zk_options INTERFACE -fPIC) # Qt requires this instead of -fPIE.
  target_link_options(zk_options INTERFACE -pie LINKER:-z,relro,-z,now)
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    target_compile_options(zk_options INTERFACE -fstack-clash-protection -fcf-protection)
  elseif(CMAKE_SYSTEM_PROCESSOR STREQUAL "aarch64")
    target_compile_options(zk_options INTERFACE -fstack-clash-protection -mbranch-protection=standard)
  endif()
endif()
# The C library's checks need an optimised build. A level that the compiler or the packager has already chosen is kept.
set(CMAKE_REQUIRED_FLAGS -O2)
check_cxx_source_compiles("#ifndef _FORTIFY_SOURCE\n#error\n#endif\nint main() {}" VIV_FORTIFIED_ALREADY)
unset(CMAKE_REQUIRED_FLAGS)
if(NOT VIV_FORTIFIED_ALREADY)
  target_compile_definitions(zk_options INTERFACE $<$<CONFIG:Release,RelWithDebInfo,MinSizeRel>:_FORTIFY_SOURCE=2>)
endif()

# Instrumentation
if(VIV_SANITIZE)
  target_compile_definitions(zk_options INTERFACE _GLIBCXX_ASSERTIONS)
  target_compile_options(zk_options INTERFACE -fsanitize=${VIV_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  target_link_options(zk_options INTERFACE -fsanitize=${VIV_SANITIZE})
  # With sanitizers, GCC reports that the error of a successful Result is read, and that it cannot follow Asio's fences.
  target_compile_options(zk_options INTERFACE "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized;-Wno-tsan>")
endif()
if(VIV_SANITIZE MATCHES "undefined")
  # This check opens a pipe to inspect a virtual table. In the tests that exhaust file descriptors, it would reject every call.
  target_compile_options(zk_options INTERFACE -fno-sanitize=vptr)
endif()
if(VIV_FUZZ)
  target_compile_options(zk_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(VIV_COVERAGE)
  target_compile_options(zk_options INTERFACE --coverage -fprofile-update=atomic)
  target_link_options(zk_options INTERFACE --coverage)
endif()
