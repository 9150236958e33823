# Read-only access to a server's data directory: its transactions, its past trees, and checks of its files.
zk_module(inspect
  SOURCES
    directory.cpp files.cpp filter.cpp log_indexer.cpp moment.cpp omissions.cpp operations.cpp operations_text.cpp
    current_files.cpp single_file.cpp time_text.cpp timeline.cpp txn_decoder.cpp txn_index.cpp

    past_tree.cpp past_accuracy.cpp past_dialer.cpp past_export.cpp past_replay.cpp past_snapshot.cpp
    deletion_search.cpp fuller_tree.cpp versions.cpp versions_deleted.cpp versions_later.cpp

    check.cpp check_defects.cpp check_discarded.cpp check_epochs.cpp check_logs.cpp check_snapshots.cpp
    repair.cpp repair_marker.cpp diverge.cpp diverge_epochs.cpp diverge_states.cpp diverge_trees.cpp
  DEPENDS ensemble formats server shell
  EXTERNAL Boost::json fmt::fmt)
