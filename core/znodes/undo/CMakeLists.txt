# The undo history and the log of bulk operations, on disk.
zk_module(undo
  SOURCES draft_store.cpp history.cpp history_copy.cpp operation.cpp record_file.cpp recovery.cpp reversal.cpp shared_log.cpp
  DEPENDS plan storage)
