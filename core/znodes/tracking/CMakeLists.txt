# Tracked subtrees: recording their versions, storing them, and restoring them.
zk_module(tracking
  SOURCES observation.cpp operations.cpp restoration.cpp timeline.cpp timeline_store.cpp tracker.cpp
  DEPENDS queries undo)
