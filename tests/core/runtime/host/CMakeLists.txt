if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system process_memory_linux_test.cpp)
endif()
if(NOT WIN32)
  list(APPEND of_system host_posix_test.cpp stop_deadline_test.cpp rotating_log_test.cpp)
endif()
zk_test(host
  SOURCES log_prefetch_test.cpp admin_server_test.cpp disk_queue_test.cpp half_closed_test.cpp host_test.cpp read_only_test.cpp volatile_disk_test.cpp
          audit_log_test.cpp log_queue_test.cpp reconfig_test.cpp
          peer_security_test.cpp
          ../net/certificates.cpp ${of_system}
  DEPENDS host)
