zk_module(sim
  SOURCES check_history.cpp check_leaders.cpp check_memory.cpp check_quorums.cpp check_sessions.cpp check_znodes.cpp checkers.cpp growth.cpp
          job_runner.cpp nemesis.cpp network.cpp reader.cpp reconfigurer.cpp rewindable_world.cpp run.cpp scheduler.cpp script.cpp
          session.cpp sim_dialer.cpp sim_ensemble.cpp workload.cpp world.cpp world_clients.cpp
  DEPENDS ensemble)
