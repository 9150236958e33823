file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_test(acts
  SOURCES ${sources}
  DEPENDS acts)
