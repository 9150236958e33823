file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_module(monitor
  SOURCES ${sources}
  DEPENDS health net)
