if(WIN32)
  set(of_system apache_server_other.cpp data_access_windows.cpp end_signals_windows.cpp file_identity_windows.cpp host_signals_windows.cpp
      process_memory_other.cpp process_status_windows.cpp)
  # Compiled separately, so that the macros of the Windows headers do not reach other files.
  set_source_files_properties(${of_system} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
elseif(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system apache_server_linux.cpp data_access_posix.cpp end_signals_posix.cpp file_identity_posix.cpp host_signals_posix.cpp
      process_memory_linux.cpp process_status_posix.cpp)
else()
  set(of_system apache_server_other.cpp data_access_posix.cpp end_signals_posix.cpp file_identity_posix.cpp host_signals_posix.cpp
      process_memory_other.cpp process_status_posix.cpp)
endif()
zk_module(host
  SOURCES peer_gate.cpp peer_handshake.cpp peer_host_check.cpp peer_sasl.cpp
          admin_server.cpp client_links.cpp config_file.cpp data_status.cpp disk_queue.cpp election_links.cpp gated_disk.cpp log_prefetch.cpp
          audit_log.cpp audit_queue.cpp file_thread.cpp log_queue.cpp mark_flusher.cpp rotating_log.cpp
          delay_line.cpp join_failures.cpp own_ports.cpp run_faults.cpp session_probe.cpp
          host.cpp quit.cpp quorum_links.cpp run.cpp running_servers.cpp snapshot_watch.cpp volatile_disk.cpp ${of_system}
  DEPENDS net lab)
