zk_test(acts
  SOURCES activity_test.cpp compare_test.cpp delete_subtree_test.cpp natural_order_test.cpp quota_test.cpp search_test.cpp
          scheduler_wire_test.cpp space_test.cpp subtree_test.cpp walk_test.cpp
  DEPENDS acts)
zk_test(bulk
  SOURCES bulk_property_test.cpp interruption_test.cpp resolving_client_test.cpp scheduler_test.cpp sequence_counter_test.cpp
  DEPENDS acts sim)

# The program that tests/bench/link.py runs.
zk_program(link_bench SOURCES ../../../bench/link_bench.cpp DEPENDS acts net)
set_target_properties(link_bench PROPERTIES EXCLUDE_FROM_ALL ON)
