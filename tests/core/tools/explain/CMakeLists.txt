zk_test(explain SOURCES findings_test.cpp messages_test.cpp DEPENDS explain)
