# The toolchain file of the presets that prefer Clang. Clang builds this project faster than GCC, and version 19 is faster than 22.
# If Clang is not installed, or if the environment variable CXX or CMAKE_CXX_COMPILER names a compiler, this file has no effect.
if(NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(CLANG NAMES clang++-19 clang++-20 clang++-21 clang++-22 clang++)
  if(CLANG)
    set(CMAKE_CXX_COMPILER ${CLANG})
  endif()
endif()
