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

# The Debian package is inspected, and then installed, used and purged in a minimal root. The portable Linux archive is
# inspected, and then unpacked and used in a minimal root.
if(NOT TARGET vivarium OR VIV_SANITIZE OR VIV_COVERAGE)
  return()
endif()
find_program(DPKG_SHLIBDEPS dpkg-shlibdeps)
if(NOT DPKG_SHLIBDEPS)
  message(STATUS "Skipping the package tests: they require the Debian package dpkg-dev")
  return()
endif()
foreach(package DEB TGZ)
  add_test(NAME package.${package} COMMAND ${CMAKE_CPACK_COMMAND} --config ${CMAKE_BINARY_DIR}/CPackConfig.cmake -G ${package}
    -B ${CMAKE_CURRENT_BINARY_DIR}/${package})
  # Run one at a time, because both generate the man pages in the build directory.
  set_tests_properties(package.${package} PROPERTIES FIXTURES_SETUP ${package} RESOURCE_LOCK manuals)
endforeach()
function(test_package package name)
  add_test(NAME package.${name}
    COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py ${CMAKE_CURRENT_BINARY_DIR}/${package})
  set_tests_properties(package.${name} PROPERTIES FIXTURES_REQUIRED ${package} SKIP_RETURN_CODE 77
    ENVIRONMENT PYTHONDONTWRITEBYTECODE=1)
endfunction()
test_package(DEB content)
test_package(DEB installed)
test_package(TGZ archive)
test_package(TGZ moved)
set_tests_properties(package.DEB package.content package.installed package.TGZ package.archive package.moved
  PROPERTIES LABELS "package;release" TIMEOUT 600 COST 100)
