zk_module(election
  SOURCES codec.cpp connection.cpp fast_election.cpp polled_election.cpp
  DEPENDS trace jute base)
