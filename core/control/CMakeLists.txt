zk_module(control
  SOURCES attached.cpp control.cpp control_events.cpp control_records.cpp
  DEPENDS net)
