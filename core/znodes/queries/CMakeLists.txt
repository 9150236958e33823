zk_module(queries
  SOURCES activity.cpp activity_counts.cpp activity_values.cpp compare.cpp compare_counts.cpp compare_side.cpp
          name_index.cpp recursive_watch.cpp search.cpp search_scope.cpp space.cpp space_scan.cpp space_summary.cpp
  DEPENDS subtrees)
