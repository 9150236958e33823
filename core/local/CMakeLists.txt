zk_module(local
  SOURCES embedded.cpp held_ports.cpp hosted_server.cpp lab.cpp lab_member.cpp rollout.cpp
  DEPENDS host control)
