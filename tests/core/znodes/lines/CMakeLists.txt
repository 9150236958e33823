zk_test(lines SOURCES change_listing_test.cpp character_runs_test.cpp keyed_changes_test.cpp line_diff_test.cpp
  line_excerpt_test.cpp line_merge_test.cpp DEPENDS lines)
