# Vivarium: a ZooKeeper console with a built-in server. CMakePresets.json has the usual configurations.
cmake_minimum_required(VERSION 3.25)
if(POLICY CMP0167)
  cmake_policy(SET CMP0167 NEW) # Boost is found through its own package files.
endif()
include(installers/macos/deployment_target.cmake)
project(vivarium VERSION 0.1.0 LANGUAGES CXX)

# A project that adds this one with FetchContent or add_subdirectory() gets only the library.
if(PROJECT_IS_TOP_LEVEL)
  set(library_only OFF)
else()
  set(library_only ON)
endif()
option(VIV_LIBRARY_ONLY "Build only the library for C++ programs" ${library_only})
option(VIV_GUI "Build the Qt console" ON)
option(VIV_TESTS "Build the tests" ON)
option(VIV_FUZZ "Build the libFuzzer targets (requires Clang)" OFF)
option(VIV_COVERAGE "Build with coverage counters" OFF)
option(VIV_QUICK_BUILD "Optimise only the code whose speed matters" OFF)
set(VIV_SANITIZE "" CACHE STRING "The sanitizers to build with, such as address,undefined")

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

include(installers/cmake/dependencies.cmake)
include(installers/cmake/compiler_options.cmake)
include(installers/cmake/targets.cmake)
include(installers/cmake/build_speed.cmake)

add_subdirectory(core)
if(VIV_LIBRARY_ONLY)
  include(installers/library.cmake)
  return()
endif()

add_subdirectory(app/viv)
if(VIV_GUI)
  add_subdirectory(ui)
  add_subdirectory(app/vivarium)
endif()
add_subdirectory(installers)

if(VIV_TESTS)
  set(CTEST_RESOURCE_SPEC_FILE ${PROJECT_SOURCE_DIR}/tests/port_ranges.json) # See tests/interop/peers.py.
  enable_testing()
  add_subdirectory(tests)
endif()
