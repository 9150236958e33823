# Tests the Apache-style scripts, the release scripts, the container's entry point and CPack's output.
if(NOT TARGET viv)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
function(test_with_viv label name)
  add_test(NAME ${label}.${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py)
  set_tests_properties(${label}.${name} PROPERTIES LABELS "${label};slow" TIMEOUT 600 SKIP_RETURN_CODE 77
    ENVIRONMENT "VIV=$<TARGET_FILE:viv>;PYTHONDONTWRITEBYTECODE=1")
endfunction()
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  test_with_viv(scripts entrypoint)
  if(EXISTS /etc/debian_version)
    test_with_viv(scripts release)
  endif()
endif()
# This test imports tests/interop/peers.py, which reads this file.
set(apache /usr/share/java/zookeeper.jar)
if(EXISTS ${apache})
  test_with_viv(scripts wrappers)
else()
  message(STATUS "Skipping the tests of zkServer.sh: they require the Debian package libzookeeper-java")
endif()

# The release scripts create the Debian package and the portable archive. Each is inspected, and then used in a minimal root.
# These tests exist only in a build that could be released, such as the preset package.
if(NOT TARGET vivarium OR NOT CMAKE_BUILD_TYPE STREQUAL "RelWithDebInfo" OR VIV_QUICK_BUILD OR VIV_SANITIZE OR VIV_COVERAGE)
  return()
endif()
find_program(DPKG_SHLIBDEPS dpkg-shlibdeps)
if(NOT DPKG_SHLIBDEPS)
  message(STATUS "Skipping the package tests: they require the Debian package dpkg-dev")
  return()
endif()
set(packages ${CMAKE_CURRENT_BINARY_DIR}/packages)
foreach(script debian archive)
  add_test(NAME package.create_${script} COMMAND ${PROJECT_SOURCE_DIR}/installers/release/${script} ${CMAKE_BINARY_DIR} ${packages})
  # Run one at a time, because both generate the man pages in the build directory.
  set_tests_properties(package.create_${script} PROPERTIES FIXTURES_SETUP ${script} RESOURCE_LOCK manuals
    LABELS "package;release" TIMEOUT 600)
endforeach()
# test_package(NAME script...): adds the test NAME_test.py, which needs the packages of these release scripts.
function(test_package name)
  add_test(NAME package.${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py ${packages})
  set_tests_properties(package.${name} PROPERTIES FIXTURES_REQUIRED "${ARGN}" SKIP_RETURN_CODE 77
    ENVIRONMENT PYTHONDONTWRITEBYTECODE=1 LABELS "package;release" TIMEOUT 600 COST 100)
endfunction()
test_package(content debian)
test_package(installed debian)
test_package(archive archive)
test_package(moved archive)
test_package(wayland debian archive)
