file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_test(monitor SOURCES ${sources} ../net/certificates.cpp DEPENDS monitor local)
