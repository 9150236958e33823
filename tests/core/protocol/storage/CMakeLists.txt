if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system disk_linux_test.cpp direct_io_linux_test.cpp)
elseif(WIN32)
  set(of_system disk_windows_test.cpp)
  set_source_files_properties(${of_system} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
zk_test(storage
  SOURCES disk_test.cpp prefill_test.cpp store_test.cpp damage_test.cpp data_loss_test.cpp log_repair_test.cpp fault_test.cpp full_sync_test.cpp vectors_test.cpp compression_test.cpp ${of_system}
  DEPENDS storage)
