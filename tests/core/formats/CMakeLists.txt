file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_test(formats SOURCES ${sources} DEPENDS formats EXTERNAL ZLIB::ZLIB)
