zk_test(summary SOURCES recorded_test.cpp structures_test.cpp summarise_test.cpp DEPENDS summary)
