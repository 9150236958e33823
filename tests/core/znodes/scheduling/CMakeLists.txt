zk_test(scheduling
  SOURCES scheduler_wire_test.cpp
  DEPENDS scheduling sim)
