zk_module(recording
  SOURCES event_json.cpp file.cpp recorded.cpp
  DEPENDS ensemble
  EXTERNAL Boost::json)
