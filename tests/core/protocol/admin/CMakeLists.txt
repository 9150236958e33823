zk_test(admin SOURCES status_test.cpp metrics_test.cpp commands_test.cpp help_test.cpp remote_access_test.cpp DEPENDS admin config)
