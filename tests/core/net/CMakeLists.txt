if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system port_holder_linux_test.cpp process_memory_linux_test.cpp socket_options_linux_test.cpp)
endif()
if(NOT WIN32)
  list(APPEND of_system host_posix_test.cpp lab_posix_test.cpp)
endif()
zk_test(net
  SOURCES admin_server_test.cpp certificates.cpp control_events_test.cpp control_test.cpp half_closed_test.cpp host_test.cpp lab_test.cpp links_test.cpp members_test.cpp
          peer_ports_test.cpp read_only_test.cpp tls_store_test.cpp tls_test.cpp
          transport_test.cpp volatile_disk_test.cpp wait_awake_test.cpp proxy_test.cpp held_ports_test.cpp
    ${of_system}
  DEPENDS net
  EXTERNAL Threads::Threads)
