zk_test(ensemble SOURCES group_test.cpp observers_test.cpp reconfiguration_test.cpp DEPENDS ensemble)
