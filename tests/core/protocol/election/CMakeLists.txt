zk_test(election
  SOURCES codec_test.cpp connection_test.cpp vote_queue_test.cpp fast_election_test.cpp network.cpp polled_election_test.cpp transcript_test.cpp wire_test.cpp
  DEPENDS election)
