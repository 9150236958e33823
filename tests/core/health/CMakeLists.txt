file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_test(health SOURCES ${sources} DEPENDS health)
