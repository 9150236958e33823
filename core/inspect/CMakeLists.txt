# Read-only access to a server's data directory: its transactions, its past trees, and checks of its files.
zk_module(inspect
  SOURCES
    files.cpp

    past_tree.cpp

    check.cpp check_epochs.cpp check_logs.cpp check_snapshots.cpp diverge.cpp diverge_trees.cpp repair.cpp
  DEPENDS ensemble formats
  EXTERNAL Boost::json fmt::fmt)
