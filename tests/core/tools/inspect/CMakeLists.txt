zk_test(inspect
  SOURCES
    directory_test.cpp moment_test.cpp operations_test.cpp

    deletion_search_test.cpp past_tree_test.cpp versions_test.cpp

    check_test.cpp check_releases_test.cpp diverge_test.cpp withheld_evidence_test.cpp
  DEPENDS inspect)

# The program that tests/bench/history.py runs.
zk_program(inspect_bench SOURCES ../../../bench/inspect_bench.cpp DEPENDS inspect)
set_target_properties(inspect_bench PROPERTIES EXCLUDE_FROM_ALL ON)
