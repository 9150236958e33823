zk_module(acts
  SOURCES activity.cpp activity_counts.cpp activity_values.cpp bulk_client.cpp bulk_request.cpp compare.cpp
          compare_reader.cpp delete_subtree.cpp glob.cpp image.cpp job_queue.cpp link_budget.cpp lost_write.cpp overwrite.cpp
          protection.cpp quota.cpp request_limit.cpp resolving_client.cpp scheduler.cpp search.cpp search_scope.cpp
          sequence_counter.cpp space.cpp space_scan.cpp space_summary.cpp subtree_contents.cpp
          subtree_reading.cpp walk.cpp
  DEPENDS client tree)
