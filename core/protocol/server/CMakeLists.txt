zk_module(server
  SOURCES admission.cpp at_rest.cpp clients.cpp clients_flow.cpp clients_listings.cpp clients_requests.cpp clients_status.cpp history.cpp logged_event.cpp measures.cpp membership.cpp node.cpp node_admin.cpp node_status.cpp
          audit.cpp background_duties.cpp clients_auth.cpp digest_trail.cpp identities.cpp
          outstanding.cpp perform.cpp prepare.cpp quota_check.cpp reaper.cpp reads.cpp recovery.cpp replies.cpp response_size.cpp role.cpp
          following.cpp leading.cpp looking.cpp proposing.cpp quorum_port.cpp reconfiguration.cpp saved_members.cpp state.cpp sessions.cpp snapshots.cpp store_queue.cpp watch_requests.cpp
  DEPENDS zab election storage tree admin config sasl trace)
# The day of the build, which `srvr` tells; SOURCE_DATE_EPOCH sets another one.
string(TIMESTAMP built "%Y-%m-%d 00:00 UTC" UTC)
set_source_files_properties(node_status.cpp PROPERTIES COMPILE_DEFINITIONS "VIV_BUILT=\"${built}\"")
