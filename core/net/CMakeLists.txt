if(WIN32)
  set(of_system end_signals_windows.cpp port_holder_windows.cpp process_memory_other.cpp process_status_windows.cpp proxy_windows.cpp
      sockets_windows.cpp system_trust_windows.cpp)
  set(libraries_of_system crypt32 iphlpapi ws2_32 mswsock)
  # The macros of Windows' headers stay with them.
  set_source_files_properties(${of_system} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
else()
  set(of_system end_signals_posix.cpp process_status_posix.cpp proxy_posix.cpp sockets_posix.cpp system_trust_posix.cpp)
  if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
    list(APPEND of_system port_holder_linux.cpp process_memory_linux.cpp)
  else()
    list(APPEND of_system port_holder_other.cpp process_memory_other.cpp)
  endif()
endif()
find_package(OpenSSL 3.0 REQUIRED)
zk_module(net
  SOURCES sockets.cpp stream.cpp tls.cpp tls_store.cpp tls_session.cpp tls_certificate.cpp ${of_system} disk_queue.cpp gated_disk.cpp volatile_disk.cpp client_links.cpp election_links.cpp quorum_links.cpp run.cpp host.cpp quit.cpp
          transport.cpp sounding.cpp dialer.cpp config_file.cpp held_ports.cpp rollout.cpp lab_member.cpp hosted_server.cpp embedded.cpp control_records.cpp control_events.cpp control.cpp attached.cpp lab.cpp
          http_server.cpp admin_server.cpp data_status.cpp running_servers.cpp proxy.cpp resolver.cpp
  DEPENDS lab
  EXTERNAL Threads::Threads OpenSSL::SSL OpenSSL::Crypto ${libraries_of_system})
