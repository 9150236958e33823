zk_test(inspect
  SOURCES
    directory_test.cpp

    past_tree_test.cpp

    check_test.cpp
  DEPENDS inspect)
