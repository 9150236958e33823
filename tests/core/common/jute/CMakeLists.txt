zk_test(jute
  SOURCES records_test.cpp wire_test.cpp
  DEPENDS jute)
