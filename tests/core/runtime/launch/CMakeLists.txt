if(WIN32) # no sshd, no signals: tunnels and processes are tried in tests/windows
  zk_test(launch SOURCES main.cpp askpass_test.cpp ssh_words_test.cpp DEPENDS launch)
  return()
endif()
if(TARGET viv)
  set(processes process_server_test.cpp)
endif()
zk_test(launch
  SOURCES main.cpp askpass_test.cpp ${processes} sshd.cpp ssh_words_test.cpp tunnel_test.cpp
          containers_test.cpp listings_test.cpp ../net/certificates.cpp
  DEPENDS examine launch)
if(TARGET viv)
  target_compile_definitions(launch_test PRIVATE VIV_PROGRAM="$<TARGET_FILE:viv>")
  add_dependencies(launch_test viv)
endif()
