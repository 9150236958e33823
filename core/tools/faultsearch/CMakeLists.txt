zk_module(faultsearch
  SOURCES ending.cpp occurrences.cpp path_pattern.cpp plan.cpp recorder.cpp search.cpp trial.cpp
  DEPENDS launch matching)
