file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_module(acts
  SOURCES ${sources}
  DEPENDS client tree)
