zk_test(tree
  SOURCES acl_test.cpp data_tree_test.cpp loader_test.cpp path_test.cpp pool_test.cpp quota_test.cpp
    vectors_test.cpp view_test.cpp watches_test.cpp znode_test.cpp
  DEPENDS tree)
# This single-threaded test replaces operator new, which cannot be linked together with ThreadSanitizer.
if(NOT VIV_SANITIZE MATCHES "thread")
  zk_test(watch_table SOURCES watch_table_test.cpp DEPENDS tree)
endif()
