zk_module(sim
  SOURCES abandoned_epochs.cpp application.cpp applications.cpp
          check_history.cpp check_leaders.cpp check_memory.cpp check_quorums.cpp check_sessions.cpp check_znodes.cpp checkers.cpp growth.cpp
          guarantees.cpp guarantees_availability.cpp guarantees_data.cpp guarantees_order.cpp guarantees_sessions.cpp guarantees_watches.cpp
          history_recorder.cpp job_runner.cpp nemesis.cpp network.cpp reader.cpp reconfigurer.cpp rewindable_world.cpp run.cpp run_history.cpp
          scenario.cpp scheduler.cpp script.cpp scripted_session.cpp session.cpp sim_dialer.cpp sim_ensemble.cpp workload.cpp
          world.cpp world_clients.cpp world_sockets.cpp
  DEPENDS ensemble)
