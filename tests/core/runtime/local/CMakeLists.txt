if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system socket_options_linux_test.cpp)
endif()
if(NOT WIN32)
  list(APPEND of_system lab_posix_test.cpp)
endif()
zk_test(local
  SOURCES faults_test.cpp held_ports_test.cpp lab_test.cpp links_test.cpp members_test.cpp peer_ports_test.cpp ${of_system}
  DEPENDS local)
