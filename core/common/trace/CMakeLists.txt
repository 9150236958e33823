zk_module(trace
  SOURCES trace.cpp
  DEPENDS jute)
