file(GLOB sources CONFIGURE_DEPENDS *.cpp)
zk_module(health
  SOURCES ${sources}
  DEPENDS acts admin
  EXTERNAL Boost::json SQLite3::SQLite3)
