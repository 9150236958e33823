zk_module(jute
  SOURCES archive.cpp client_records.cpp quorum_records.cpp txn.cpp
  DEPENDS base)
