file(GLOB sources CONFIGURE_DEPENDS *.cpp)
# File and value formats that the console and the command line share.
zk_module(formats
  SOURCES ${sources}
  DEPENDS acts
  EXTERNAL Boost::json fmt::fmt)
if(TARGET Snappy::snappy)
  target_link_libraries(zk_formats PRIVATE Snappy::snappy)
  target_compile_definitions(zk_formats PRIVATE VIV_SNAPPY)
endif()
