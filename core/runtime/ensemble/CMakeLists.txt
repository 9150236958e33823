zk_module(ensemble
  SOURCES availability.cpp commands.cpp election_scene.cpp ensemble.cpp examiner.cpp faults.cpp group.cpp identity.cpp
          lab_clients.cpp lab_settings.cpp observers.cpp partition.cpp quorum_preview.cpp reconfiguration.cpp reset.cpp scene_log.cpp seats.cpp
          project_record.cpp request_history.cpp request_log.cpp scene_values.cpp temporary_name.cpp write_filter.cpp
  DEPENDS server client)
