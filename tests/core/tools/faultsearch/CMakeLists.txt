zk_test(faultsearch SOURCES ending_test.cpp plan_test.cpp search_test.cpp DEPENDS faultsearch)
