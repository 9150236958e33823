zk_module(subtrees
  SOURCES delete_subtree.cpp protection.cpp quota.cpp root_index.cpp sequence_counter.cpp subtree_contents.cpp subtree_reading.cpp walk.cpp
  DEPENDS scheduling)
