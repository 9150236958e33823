zk_test(health
  SOURCES archive_test.cpp history_export_test.cpp responses_test.cpp roster_test.cpp rules_test.cpp sessions_test.cpp
          command_risk_test.cpp server_list_test.cpp simulation_test.cpp survey_test.cpp tracker_test.cpp zxid_recorder_test.cpp
          disk_test.cpp quorum_test.cpp timing_test.cpp
  DEPENDS health sim)
