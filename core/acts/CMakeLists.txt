zk_module(acts
  SOURCES activity.cpp activity_counts.cpp activity_values.cpp branch.cpp branch_acts.cpp bulk_acts.cpp compare.cpp
          compare_apply.cpp compare_reader.cpp delete_branch.cpp image.cpp overwrite.cpp protection.cpp quota.cpp search.cpp
          source_changes.cpp space.cpp space_scan.cpp space_summary.cpp subtree.cpp walk.cpp
  DEPENDS client tree)
