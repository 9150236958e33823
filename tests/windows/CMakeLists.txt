# The programs for Windows under Wine, and Linux's clients on their servers; played by `./test --windows`.
if(NOT WIN32)
  return()
endif()
find_program(PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
function(wine_test name file)
  add_test(NAME windows.${name} COMMAND ${PYTHON} -W ignore ${file})
  # Some of these tests restart Wine's server, which would kill the programs of every test that runs at the same time.
  set_tests_properties(windows.${name} PROPERTIES LABELS windows TIMEOUT 1200 RUN_SERIAL ON ENVIRONMENT
    "INTEROP_END=SIGINT;VIV=${CMAKE_CURRENT_SOURCE_DIR}/viv;PACKAGES=${CMAKE_BINARY_DIR};PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/interop;PYTHONDONTWRITEBYTECODE=1")
endfunction()
# An ensemble of three with kazoo on it; each server on the other's data, Apache's on Linux and ours on Windows; servers that are
# killed under load, and no write lost.
foreach(suite kazoo data histories)
  wine_test(${suite} ${PROJECT_SOURCE_DIR}/tests/interop/${suite}_test.py)
endforeach()
wine_test(programs ${CMAKE_CURRENT_SOURCE_DIR}/programs_test.py)
zk_program(sample_command SOURCES sample_command_windows.cpp)
wine_test(run ${CMAKE_CURRENT_SOURCE_DIR}/run_test.py)
wine_test(package ${CMAKE_CURRENT_SOURCE_DIR}/package_test.py)
if(TARGET vivarium)
  # The codecs' own tests are skipped if a library is missing. This one fails instead.
  add_test(NAME windows.codecs COMMAND codecs_test --gtest_filter=Codecs.ReadWhatOtherCompressorsWrote)
  set_tests_properties(windows.codecs PROPERTIES LABELS windows PASS_REGULAR_EXPRESSION "PASSED +. 1 test")
  wine_test(window ${CMAKE_CURRENT_SOURCE_DIR}/window_test.py)
  zk_test(system SOURCES system_windows_test.cpp DEPENDS bridge launch EXTERNAL vivarium_resources Qt6::Core)
  add_dependencies(system_test vivarium)
endif()
