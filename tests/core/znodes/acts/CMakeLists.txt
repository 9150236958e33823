zk_test(acts
  SOURCES natural_order_test.cpp
  DEPENDS acts)
