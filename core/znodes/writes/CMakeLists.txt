zk_module(writes
  SOURCES lost_write.cpp overwrite.cpp request_limit.cpp resolving_client.cpp
  DEPENDS acts)
