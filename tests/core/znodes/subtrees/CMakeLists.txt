zk_test(subtrees
  SOURCES delete_subtree_test.cpp quota_test.cpp root_index_test.cpp walk_test.cpp
  DEPENDS subtrees sim)
