zk_module(zab
  SOURCES leader.cpp leader_broadcast.cpp leader_disk.cpp leader_epoch.cpp leader_output.cpp leader_sync.cpp learner.cpp learner_lag.cpp learner_sync.cpp packet.cpp
  DEPENDS trace jute base)
