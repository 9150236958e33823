# The file formats and the summaries need only these.
set(sources bulk_client.cpp bulk_request.cpp image.cpp link_budget.cpp scheduler.cpp walk.cpp)
if(NOT VIV_DECODERS_ONLY)
  list(APPEND sources activity.cpp activity_counts.cpp activity_values.cpp branch.cpp branch_acts.cpp bulk_acts.cpp compare.cpp
       compare_apply.cpp compare_reader.cpp delete_branch.cpp forecast.cpp overwrite.cpp protection.cpp quota.cpp search.cpp
       request_limit.cpp sequence_counter.cpp source_changes.cpp space.cpp space_scan.cpp space_summary.cpp subtree.cpp
       lost_write.cpp resolving_client.cpp subtree_perform.cpp temporary_acl.cpp)
  list(SORT sources)
endif()
zk_module(acts
  SOURCES ${sources}
  DEPENDS client tree)
