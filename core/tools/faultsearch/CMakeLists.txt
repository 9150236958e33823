zk_module(faultsearch
  SOURCES coverage.cpp ending.cpp occurrences.cpp path_pattern.cpp plan.cpp recorder.cpp search.cpp trial.cpp
  DEPENDS launch matching
  EXTERNAL fmt::fmt)
