zk_module(shell
  SOURCES complete.cpp config.cpp consent.cpp copy.cpp create.cpp decoding.cpp diff.cpp du.cpp export.cpp find.cpp grammar.cpp interpreter.cpp
          objections.cpp portable_word.cpp print.cpp quota.cpp recursive_acl.cpp replace.cpp run.cpp server_changes.cpp server_replies.cpp
          servers.cpp subtrees.cpp summary.cpp text.cpp value_file.cpp watch.cpp words.cpp write_command.cpp write_report.cpp
          columns.cpp terminal_help.cpp local_time_$<IF:$<BOOL:${WIN32}>,windows,posix>.cpp
  DEPENDS formats health lines matching plan queries storage summary values
  EXTERNAL Boost::json fmt::fmt)
