zk_test(matching SOURCES matcher_test.cpp replacer_test.cpp DEPENDS matching)
