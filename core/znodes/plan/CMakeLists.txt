# Plans for changes to many znodes: the functions that produce them, their rules, and their executor.
zk_module(plan
  SOURCES access.cpp actions.cpp comparison.cpp counters.cpp creation_acl.cpp decisions.cpp executor.cpp follow_up.cpp
          forecast.cpp messages.cpp move.cpp plan.cpp planner.cpp producers.cpp replica_loss.cpp row_write.cpp server_limits.cpp
          sources.cpp step.cpp summary.cpp transaction.cpp undo_record.cpp wanted.cpp
  DEPENDS queries subtrees
  EXTERNAL Boost::json)
