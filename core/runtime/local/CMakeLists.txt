zk_module(local
  SOURCES command_lock.cpp embedded.cpp embedded_members.cpp embedded_setup.cpp file_budget.cpp held_ports.cpp hosted_server.cpp
          lab.cpp lab_member.cpp lab_faults.cpp lab_names.cpp reconfigurer.cpp rollout.cpp session_survey.cpp stopped_lab.cpp
  DEPENDS host control)
