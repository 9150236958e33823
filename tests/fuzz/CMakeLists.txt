# Tests of the decoders with arbitrary bytes. The preset fuzz builds one libFuzzer program, fuzz_NAME, for each target.
# Other builds have fuzz_test, which replays the corpora. ./test --slow runs it with sanitizers too.
set(sources targets.cpp record_targets.cpp election_targets.cpp storage_targets.cpp tree_targets.cpp text_targets.cpp
    session_targets.cpp control_targets.cpp zab_targets.cpp node_targets.cpp security_targets.cpp export_targets.cpp
    value_targets.cpp
    ${PROJECT_SOURCE_DIR}/core/runtime/net/jks.cpp ${PROJECT_SOURCE_DIR}/core/runtime/host/peer_sasl.cpp # They need nothing else from their modules.
    # The decoders of the control port: without Asio, which they do not need.
    ${PROJECT_SOURCE_DIR}/core/runtime/control/fault_records.cpp
    ${PROJECT_SOURCE_DIR}/core/runtime/control/control_records.cpp)
# The log reader and the filter parser of inspect, without the modules that the rest of it needs.
foreach(file directory filter log_indexer moment operations time_text timeline txn_decoder txn_index)
  list(APPEND sources ${PROJECT_SOURCE_DIR}/core/tools/inspect/${file}.cpp)
endforeach()
list(APPEND sources inspect_targets.cpp ${PROJECT_SOURCE_DIR}/core/tools/shell/local_time_$<IF:$<BOOL:${WIN32}>,windows,posix>.cpp)
# The parsers of health, without SQLite.
list(APPEND sources health_targets.cpp ${PROJECT_SOURCE_DIR}/core/tools/health/ownership.cpp ${PROJECT_SOURCE_DIR}/core/tools/health/responses.cpp)
file(GLOB explain CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/tools/explain/*.cpp)
list(APPEND sources ${explain} ${PROJECT_SOURCE_DIR}/core/tools/health/chart.cpp ${PROJECT_SOURCE_DIR}/core/tools/health/history.cpp
    ${PROJECT_SOURCE_DIR}/core/tools/health/rules_wording.cpp)
set(modules summary codecs formats queries subtrees scheduling writes acts sim ensemble server zab election storage tree config admin client sasl trace jute base)

if(VIV_FUZZ)
  add_library(fuzz_targets OBJECT ${sources})
  list(TRANSFORM modules PREPEND zk:: OUTPUT_VARIABLE libraries)
  target_link_libraries(fuzz_targets PUBLIC zk_options ${libraries})
  target_include_directories(fuzz_targets PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/core/tools)
  file(STRINGS targets.cpp rows REGEX "^        {\"[a-z_]+\"")
  foreach(row IN LISTS rows)
    string(REGEX REPLACE "^ *{\"([a-z_]+)\".*" "\\1" target "${row}")
    zk_program(fuzz_${target} SOURCES fuzz_main.cpp $<TARGET_OBJECTS:fuzz_targets> DEPENDS ${modules})
    target_compile_definitions(fuzz_${target} PRIVATE FUZZ_TARGET="${target}")
    target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer)
  endforeach()
else()
  zk_test(fuzz SOURCES fuzz_test.cpp ${sources} DEPENDS ${modules})
  target_include_directories(fuzz_test PRIVATE ${PROJECT_SOURCE_DIR}/core/tools)
endif()
