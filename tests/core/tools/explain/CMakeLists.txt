zk_test(explain SOURCES diagnoses_test.cpp findings_test.cpp messages_test.cpp verdict_test.cpp DEPENDS explain)
