zk_module(recording
  SOURCES elections.cpp event_json.cpp file.cpp recorded.cpp
  DEPENDS ensemble
  EXTERNAL Boost::json)
