zk_test(plan
  SOURCES comparison_test.cpp counters_test.cpp creation_acl_test.cpp executor_test.cpp goals_test.cpp interruption_test.cpp
          follow_up_test.cpp random_plans_test.cpp replica_loss_test.cpp rules_test.cpp scheduler_test.cpp
  DEPENDS plan queries sim)

# The program that tests/bench/link.py runs.
zk_program(link_bench SOURCES ../../../bench/link_bench.cpp DEPENDS plan queries net)
set_target_properties(link_bench PROPERTIES EXCLUDE_FROM_ALL ON)
target_include_directories(link_bench PRIVATE ${PROJECT_SOURCE_DIR})
