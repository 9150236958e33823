# Interop: Apache's clients against our servers, and ensembles of both kinds. Each file is one CTest test, and
# borrows a range of ports while it runs (see peers.py). INTEROP_SERVERS=apache runs the same tests against Apache alone.
if(NOT TARGET viv)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
# These suites need no part of Apache ZooKeeper.
foreach(suite completion evidence explain files labs lab_life lab_run lab_scripts lab_setup lab_settings lab_network project)
  add_test(NAME interop.${suite} COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py)
  set_tests_properties(interop.${suite} PROPERTIES LABELS interop TIMEOUT 300
    ENVIRONMENT "VIV=$<TARGET_FILE:viv>;PYTHONDONTWRITEBYTECODE=1")
endforeach()
set_tests_properties(interop.explain PROPERTIES LABELS "interop;slow" TIMEOUT 900) # It runs viv explain on every incident many times.
# The short version has one seed. Seeds 0 to 2 select whole logs instead of fragments.
add_test(NAME interop.explain.short COMMAND Python3::Interpreter ${CMAKE_CURRENT_SOURCE_DIR}/explain_test.py)
set_tests_properties(interop.explain.short PROPERTIES LABELS interop TIMEOUT 300
  ENVIRONMENT "VIV=$<TARGET_FILE:viv>;PYTHONDONTWRITEBYTECODE=1;VIV_FIRST_SEED=3;VIV_SEEDS=1")
set_tests_properties(interop.lab_network PROPERTIES SKIP_RETURN_CODE 77)
find_program(INTEROP_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH)
find_library(ZOOKEEPER_MT zookeeper_mt)
find_path(ZOOKEEPER_MT_INCLUDE zookeeper/zookeeper.h)
if(NOT INTEROP_PYTHON OR NOT ZOOKEEPER_MT OR NOT ZOOKEEPER_MT_INCLUDE OR NOT EXISTS /usr/share/java/zookeeper.jar
   OR NOT EXISTS /usr/share/java/bsh.jar)
  message(STATUS "No interop tests: they need Debian's zookeeper, libzookeeper-java, libzookeeper-mt-dev, bsh and python3-kazoo")
  return()
endif()

add_test(NAME interop.fault_search COMMAND ${INTEROP_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/fault_search_test.py)
add_test(NAME interop.hung_volume COMMAND ${INTEROP_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/hung_volume_test.py)
set_tests_properties(interop.fault_search interop.hung_volume PROPERTIES LABELS "interop;slow" TIMEOUT 1200 RESOURCE_GROUPS port_ranges:1
  ENVIRONMENT "VIV=$<TARGET_FILE:viv>;PYTHONDONTWRITEBYTECODE=1")

zk_program(c_client SOURCES c_client.cpp EXTERNAL ${ZOOKEEPER_MT})
target_compile_definitions(c_client PRIVATE THREADED)
zk_program(c_recipes SOURCES c_recipes.cpp EXTERNAL ${ZOOKEEPER_MT})
target_compile_definitions(c_recipes PRIVATE THREADED)
# Our own recipes as a program that the tests drive line by line.
zk_program(recipes_client SOURCES recipes_client.cpp DEPENDS net)
# The diagnosis, the public library and an SSH tunnel, for sasl_client_test.py. It finds the program next to viv.
zk_program(sasl_client SOURCES sasl_client.cpp ../core/runtime/launch/sshd.cpp DEPENDS examine launch vivarium EXTERNAL GTest::gtest)
target_include_directories(sasl_client PRIVATE ${PROJECT_SOURCE_DIR})
# Sends every kind of write for releases_test.py, which finds the program next to viv.
zk_program(every_write SOURCES every_write.cpp DEPENDS net)
# Prints past trees for inspect_tree_test.py, which finds the program next to viv.
zk_program(past_trees SOURCES past_trees.cpp DEPENDS inspect)
# It is preloaded into Apache's servers, so it is built without the project's options, which may include sanitizers.
add_library(slow_disk MODULE slow_disk.cpp)
set_target_properties(slow_disk PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

set(suites secure_quorum sasl_server sasl_client secure_lab audit incidents health keeper limits inspect_tree histories configuration reconfig returning releases names kazoo tls read_only crowd kazoo_recipes recipes node c_client java_client java_shell shell data operators bad_input inspect_log mixed znodes differential inspect_check words faults summary lessons own_ensemble)
function(interop_test name suite)
  cmake_parse_arguments(arg "" "" "CASES;ENVIRONMENT" ${ARGN})
  add_test(NAME interop.${name} COMMAND ${INTEROP_PYTHON} -W ignore ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test.py ${arg_CASES})
  set_tests_properties(interop.${name} PROPERTIES LABELS "interop;slow" TIMEOUT 1200 COST 100 # the longest ones begin first
    RESOURCE_GROUPS port_ranges:1
    ENVIRONMENT "VIV=$<TARGET_FILE:viv>;C_CLIENT=$<TARGET_FILE:c_client>;C_RECIPES=$<TARGET_FILE:c_recipes>;RECIPES_CLIENT=$<TARGET_FILE:recipes_client>;NODE_FOLDER=${CMAKE_CURRENT_BINARY_DIR}/node;PYTHONDONTWRITEBYTECODE=1;${arg_ENVIRONMENT}")
endfunction()
foreach(suite IN LISTS suites)
  interop_test(${suite} ${suite})
endforeach()
if(TARGET vivarium_console)
  interop_test(console console)
  set_tests_properties(interop.console PROPERTIES TIMEOUT 2400 COST 200)
endif()
interop_test(recipes_on_apache recipes ENVIRONMENT INTEROP_SERVERS=apache) # our library's recipes, on servers that are not ours
interop_test(mixed.short mixed CASES Mixed.test_ours_leads_two_of_ours) # In this case, each kind of server leads once.
set_tests_properties(interop.kazoo interop.java_client interop.mixed.short PROPERTIES LABELS interop) # ./test runs these.
add_test(NAME interop.download_releases COMMAND ${PROJECT_SOURCE_DIR}/installers/apache-releases)
set_tests_properties(interop.download_releases PROPERTIES LABELS "interop;slow" TIMEOUT 1200 COST 200 FIXTURES_SETUP apache_releases)
# The incidents run in their own network namespaces.
foreach(servers Apache Vivarium)
  string(TOLOWER interop.logs_${servers} name)
  add_test(NAME ${name} COMMAND ${INTEROP_PYTHON} -W ignore ${CMAKE_CURRENT_SOURCE_DIR}/logs_test.py ${servers})
  set_tests_properties(${name} PROPERTIES LABELS "interop;slow" TIMEOUT 2400 SKIP_RETURN_CODE 77
    ENVIRONMENT "VIV=$<TARGET_FILE:viv>;PYTHONDONTWRITEBYTECODE=1")
endforeach()
set_tests_properties(interop.logs_apache PROPERTIES LABELS "interop;release")
set_tests_properties(interop.releases interop.logs_apache PROPERTIES FIXTURES_REQUIRED apache_releases)
set_tests_properties(interop.node interop.names PROPERTIES SKIP_RETURN_CODE 77)
set_tests_properties(interop.crowd PROPERTIES RUN_SERIAL ON) # ten thousand connections take the whole machine
