zk_test(control SOURCES control_events_test.cpp control_test.cpp DEPENDS local)
