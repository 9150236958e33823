zk_module(shell
  SOURCES complete.cpp config.cpp grammar.cpp interpreter.cpp print.cpp quota.cpp run.cpp text.cpp watch.cpp
          words.cpp local_time_$<IF:$<BOOL:${WIN32}>,windows,posix>.cpp
  DEPENDS acts
  EXTERNAL Boost::json fmt::fmt)
