zk_test(values SOURCES changed_lines_test.cpp replacement_test.cpp validity_test.cpp value_search_test.cpp DEPENDS values)
