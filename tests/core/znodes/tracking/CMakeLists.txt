zk_test(tracking
  SOURCES timeline_test.cpp tracker_test.cpp
  DEPENDS tracking sim)
