# The toolchain for macOS on Apple silicon that tests/toolchains/macos installs into the folder VIV_MACOS_CACHE.
set(cache $ENV{VIV_MACOS_CACHE})
set(CMAKE_SYSTEM_NAME Darwin)
set(CMAKE_SYSTEM_VERSION 22.4.0)
set(CMAKE_SYSTEM_PROCESSOR arm64)
set(CMAKE_C_COMPILER ${cache}/macos-tools/wrappers/cc)
set(CMAKE_CXX_COMPILER ${cache}/macos-tools/wrappers/c++)
set(CMAKE_AR ${cache}/macos-tools/wrappers/ar CACHE FILEPATH "")
set(CMAKE_RANLIB ${cache}/macos-tools/wrappers/ranlib CACHE FILEPATH "")
set(CMAKE_INSTALL_NAME_TOOL false CACHE FILEPATH "") # Only installing needs it.
# CMake sets this flag only on a Mac, and resets it after the toolchain file, so this file is read again afterwards.
set(CMAKE_SHARED_LIBRARY_RUNTIME_C_FLAG "-Wl,-rpath,")
set(CMAKE_USER_MAKE_RULES_OVERRIDE ${CMAKE_CURRENT_LIST_FILE})
set(CMAKE_FIND_ROOT_PATH ${cache}/macos ${cache}/macos-headers)
set(CMAKE_PREFIX_PATH ${CMAKE_FIND_ROOT_PATH})
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
set(CMAKE_FIND_ROOT_PATH_MODE_LIBRARY ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_INCLUDE ONLY)
set(CMAKE_FIND_ROOT_PATH_MODE_PACKAGE ONLY)
