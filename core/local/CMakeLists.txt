zk_module(local
  SOURCES embedded.cpp file_budget.cpp held_ports.cpp hosted_server.cpp lab.cpp lab_member.cpp rollout.cpp
  DEPENDS host control)
