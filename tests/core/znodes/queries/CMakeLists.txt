zk_test(queries
  SOURCES activity_test.cpp compare_test.cpp name_index_test.cpp search_test.cpp space_test.cpp
  DEPENDS queries sim)
