zk_module(recording
  SOURCES elections.cpp event_json.cpp file.cpp recorded.cpp replay.cpp split_brain.cpp stages.cpp writes.cpp
  DEPENDS ensemble
  EXTERNAL Boost::json)
