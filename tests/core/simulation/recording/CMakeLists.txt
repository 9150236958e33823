zk_test(recording SOURCES file_test.cpp recorded_test.cpp DEPENDS recording)
