zk_test(control SOURCES control_records_test.cpp control_test.cpp DEPENDS local)
