zk_module(acts
  SOURCES branch.cpp branch_acts.cpp bulk_acts.cpp delete_branch.cpp image.cpp overwrite.cpp protection.cpp quota.cpp search.cpp source_changes.cpp subtree.cpp walk.cpp
  DEPENDS client tree)
