zk_module(load
  SOURCES ceiling.cpp load.cpp nodes.cpp session.cpp
  DEPENDS net)
