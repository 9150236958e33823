zk_test(acts
  SOURCES activity_test.cpp compare_test.cpp delete_branch_test.cpp natural_order_test.cpp quota_test.cpp search_test.cpp
          space_test.cpp subtree_test.cpp walk_test.cpp
  DEPENDS acts)
zk_test(bulk SOURCES bulk_property_test.cpp DEPENDS acts sim)
