zk_test(writes
  SOURCES resolving_client_test.cpp
  DEPENDS writes sim)
