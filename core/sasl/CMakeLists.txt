file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_module(sasl SOURCES ${sources} DEPENDS base)
