zk_module(local
  SOURCES embedded.cpp embedded_members.cpp file_budget.cpp held_ports.cpp hosted_server.cpp lab.cpp lab_member.cpp
          lab_faults.cpp reconfigurer.cpp rollout.cpp session_survey.cpp
  DEPENDS host control)
