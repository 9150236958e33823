zk_test(zab
  SOURCES txn_room_test.cpp broadcast_test.cpp life_test.cpp sync_test.cpp transcript_test.cpp wire_test.cpp
  DEPENDS zab)
