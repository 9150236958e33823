zk_test(server
  SOURCES driver.cpp operations_test.cpp ordering_test.cpp acl_test.cpp multi_test.cpp znode_kinds_test.cpp listings_test.cpp
          audit_test.cpp authentication_test.cpp back_pressure_test.cpp reconfig_test.cpp slow_disk_test.cpp
          quota_test.cpp sessions_test.cpp connections_test.cpp admission_test.cpp read_only_test.cpp recovery_test.cpp
          ensemble_test.cpp joining_test.cpp members_test.cpp reads_test.cpp watch_requests_test.cpp roles_test.cpp admin_test.cpp
          limits_test.cpp lost_data_test.cpp clients_test.cpp history_test.cpp snapshots_test.cpp epochs_test.cpp
  DEPENDS sim)
