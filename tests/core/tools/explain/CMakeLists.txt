zk_test(explain SOURCES diagnoses_test.cpp events_test.cpp findings_test.cpp messages_test.cpp recovery_test.cpp
  DEPENDS explain)
