# ./test runs the first 100 of the 1,000 seeds. The other nine groups are slow.
set(groups 1 2 3 4 5 6 7 8 9)
list(TRANSFORM groups PREPEND Hundred/Seeds.*/)
list(JOIN groups : slow)
zk_test(sim SOURCES sim_ensemble_test.cpp rewindable_world_test.cpp world_test.cpp seeds_test.cpp checkers_test.cpp planted_test.cpp guarantees_test.cpp slow_disks_test.cpp scheduler_test.cpp network_test.cpp messages_test.cpp transcript_test.cpp scene_log_test.cpp truncation_test.cpp damaged_log_test.cpp DEPENDS sim SLOW ${slow})
