if(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(of_system direct_io_linux.cpp)
else()
  set(of_system direct_io_other.cpp)
endif()
zk_module(storage
  SOURCES disk.cpp disk_posix.cpp disk_windows.cpp memory_disk.cpp log_file.cpp txn_log.cpp snapshot_file.cpp epochs.cpp store.cpp
          store_files.cpp discarded_files.cpp log_repair.cpp log_tail.cpp sync_mark.cpp data_loss.cpp compression.cpp ${of_system}
  DEPENDS jute)
# Snapshots that Apache compressed with snappy; gzip is always there.
if(TARGET Snappy::snappy)
  target_link_libraries(zk_storage PRIVATE Snappy::snappy)
  target_compile_definitions(zk_storage PRIVATE VIV_SNAPPY)
endif()
