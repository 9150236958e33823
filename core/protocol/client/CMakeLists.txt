zk_module(client
  SOURCES create.cpp errors.cpp connect_string.cpp hosts.cpp watch_set.cpp session_machine.cpp session_calls.cpp session_reads.cpp
          login.cpp session_login.cpp session_resume.cpp target.cpp typed_input.cpp
          session_multi.cpp session_older.cpp session_replies.cpp multi_reply.cpp dialect_rules.cpp
          recipes/common.cpp recipes/config_node.cpp recipes/counter.cpp recipes/double_barrier.cpp recipes/leader_latch.cpp
          recipes/lock.cpp recipes/presence.cpp recipes/progress.cpp recipes/queue.cpp recipes/roster.cpp recipes/seat.cpp
          recipes/services.cpp
  DEPENDS tree jute sasl base)
