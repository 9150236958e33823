set(sources load_balancer_test.cpp monitor_test.cpp snapshot_download_test.cpp ../../runtime/net/certificates.cpp)
if(NOT WIN32)
  list(APPEND sources ../../runtime/launch/sshd.cpp)
endif()
zk_test(monitor SOURCES ${sources} DEPENDS monitor launch)

# The program that tests/bench/watch.py measures.
zk_program(watch_bench SOURCES ../../../bench/watch_bench.cpp DEPENDS monitor)
set_target_properties(watch_bench PROPERTIES EXCLUDE_FROM_ALL ON)
