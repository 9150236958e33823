if(WIN32)
  set(pages pages_windows.cpp)
else()
  set(pages pages_posix.cpp)
endif()
zk_module(tree
  SOURCES acl.cpp acl_table.cpp child_walk.cpp data_tree.cpp loader.cpp ${pages} path.cpp quota.cpp quota_data.cpp view.cpp watches.cpp znode.cpp
  DEPENDS jute)
