# The tests of the console. The folders mirror ui/: bridge_test has bridge/, models_test has every FEATURE/models/, and
# window_FEATURE_test has FEATURE/views/, except the four of the classroom, which need no lab window and form classroom_test.
# support/ has the fakes and fixtures that they share.
zk_glob(bridge bridge/*.cpp)
zk_glob(models */models/*.cpp)
zk_glob(views */views/*.cpp)
zk_glob(classroom classroom/views/*.cpp diagram/views/*.cpp lessons/views/*.cpp slides/views/*.cpp)
list(REMOVE_ITEM views ${classroom})

add_library(ui_test_support STATIC support/fakes.cpp support/fakes_ensemble.cpp support/main.cpp)
target_link_libraries(ui_test_support PUBLIC zk_options zk::bridge Qt6::Widgets Qt6::Test GTest::gtest)

# The longest randomised tests are slow. Each is registered a second time, as NAME.short, with only its first seeds.
# In the tests with random faults, seed N has N servers, so the first two seeds would not be enough.
function(add_short_version name filter seeds)
  if(NOT CMAKE_CROSSCOMPILING) # The program would have to run to list its cases.
    gtest_discover_tests(${name}_test TEST_FILTER ${filter} TEST_PREFIX ${name}. TEST_SUFFIX .short DISCOVERY_TIMEOUT 60
      PROPERTIES TIMEOUT 900 LABELS ${name} ENVIRONMENT VIV_SEEDS=${seeds})
  endif()
endfunction()

zk_test(bridge SOURCES ${bridge} DEPENDS bridge EXTERNAL ui_test_support)
set(random ClassroomTruth.HoldsInSimulations:ClassroomTruth.HoldsInRealLabs)
zk_test(models SOURCES ${models} DEPENDS local models sim EXTERNAL ui_test_support SLOW ${random})
add_short_version(models ${random} 4)

zk_test(classroom SOURCES ${classroom} DEPENDS views local sim EXTERNAL ui_test_support SLOW Screens/*)
# The layout of slides is checked in both languages.
set(chinese ${PROJECT_SOURCE_DIR}/resources/translations/vivarium_zh_CN.ts)
add_custom_command(OUTPUT zh_CN.qm COMMAND ${LRELEASE} -silent ${chinese} -qm zh_CN.qm DEPENDS ${chinese} VERBATIM)
target_sources(classroom_test PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/zh_CN.qm)
target_compile_definitions(classroom_test PRIVATE VIV_CHINESE_CATALOGUE="${CMAKE_CURRENT_BINARY_DIR}/zh_CN.qm")
# Exported pages take their Chinese texts from the embedded catalogue.
target_sources(classroom_test PRIVATE $<TARGET_OBJECTS:vivarium_console_resources>)

# An object library, because lab_window.cpp also selects the tests of a program that does not use its fixture.
add_library(window_test_support OBJECT support/lab_window.cpp ../core/runtime/launch/sshd.cpp ../core/runtime/net/certificates.cpp)
target_link_libraries(window_test_support PUBLIC zk_options ui_test_support vivarium_console zk::examine zk::launch zk::monitor zk::sim)
target_include_directories(window_test_support PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(window_test_support INTERFACE VIV_PROGRAM="$<TARGET_FILE:vivarium>" VIV_COMMAND="$<TARGET_FILE:viv>")

add_custom_target(window_tests)
set(slow_in_labs LabOperations.*:RandomFaults.*SimulatedServers)
set(slow_in_connections Locked.NothingThatTheWindowOffersChangesAnything)
list(TRANSFORM views REPLACE ".*/([^/]+)/views/[^/]+$" "\\1" OUTPUT_VARIABLE features)
list(REMOVE_DUPLICATES features)
foreach(feature IN LISTS features)
  zk_glob(sources ${feature}/views/*.cpp)
  zk_test(window_${feature} SOURCES ${sources} EXTERNAL vivarium_console window_test_support ui_test_support
    SLOW ${slow_in_${feature}})
  add_dependencies(window_${feature}_test vivarium viv)
  add_dependencies(window_tests window_${feature}_test)
endforeach()
add_short_version(window_labs LabOperations.* 1)
add_short_version(window_labs RandomFaults.*SimulatedServers 4)

# These tests replace the monotonic clock, so they have a program of their own.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  zk_glob(seeded seeded/*.cpp)
  set(random RandomUsers.TheConsoleAgreesWithTheServer:OneUndo.AnInterruptedMove*)
  zk_test(seeded SOURCES ${seeded} DEPENDS sim views EXTERNAL vivarium_console ui_test_support ${CMAKE_DL_LIBS}
    SLOW ${random} PROPERTIES TIMEOUT 900)
  add_short_version(seeded ${random} 4)
endif()

zk_glob(screens screens/*.cpp)
zk_test(screens SOURCES ${screens} DEPENDS examine local monitor sim views EXTERNAL vivarium_console ui_test_support
  SLOW All/*Pictures.*)
# Pictures of every screen in every theme, with a page that shows them side by side.
add_custom_target(pictures
  COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/pictures
  COMMAND ${CMAKE_COMMAND} -E env VIV_PICTURES=${CMAKE_BINARY_DIR}/pictures $<TARGET_FILE:screens_test>
          --gtest_filter=*Pictures*
  COMMENT "Pictures of every screen: ${CMAKE_BINARY_DIR}/pictures/index.html"
  VERBATIM USES_TERMINAL)

# `cmake --build --preset package --target benchmarks` builds these.
add_subdirectory(bench EXCLUDE_FROM_ALL)
add_subdirectory(soak EXCLUDE_FROM_ALL)
add_custom_target(benchmarks DEPENDS election_bench history_bench idle_bench inspect_bench job_bench library_bench link_bench recording_bench soak tree_bench watch_bench)

# This test measures nothing. It checks that the benchmark of all jobs runs, and that its table accounts for every command.
if(CMAKE_SYSTEM_NAME STREQUAL "Linux" AND TARGET job_bench)
  find_package(Python3 REQUIRED COMPONENTS Interpreter)
  set_target_properties(job_bench PROPERTIES EXCLUDE_FROM_ALL FALSE)
  add_test(NAME bench.jobs COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/tests/bench/jobs.py --check --viv $<TARGET_FILE:viv>)
  set_tests_properties(bench.jobs PROPERTIES LABELS bench TIMEOUT 300)
endif()
