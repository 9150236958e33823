zk_test(values SOURCES replacement_test.cpp secret_chips_test.cpp tab_list_test.cpp validity_test.cpp value_search_test.cpp DEPENDS values)
