zk_module(control
  SOURCES attached.cpp control.cpp control_records.cpp
          election_journal.cpp fault_endpoint.cpp fault_records.cpp recent_log.cpp remote_faults.cpp
  DEPENDS net)
