# Chooses the oldest macOS that the programs run on. This file must be included before project().
# Homebrew builds its libraries for the major version of the machine that installs them, so the bundle requires that version too.
if(CMAKE_HOST_APPLE AND CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR AND NOT DEFINED ENV{MACOSX_DEPLOYMENT_TARGET})
  cmake_host_system_information(RESULT macos_version QUERY OS_RELEASE)
  string(REGEX MATCH "^[0-9]+" macos_major "${macos_version}")
  set(CMAKE_OSX_DEPLOYMENT_TARGET ${macos_major}.0 CACHE STRING "The oldest macOS that the programs run on")
endif()
