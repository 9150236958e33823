zk_test(trace
  SOURCES trace_test.cpp
  DEPENDS trace)
