# Summaries of the structures that applications keep in ZooKeeper.
zk_module(summary
  SOURCES cells.cpp fields.cpp reader.cpp secrets.cpp sequence.cpp summarise.cpp
          children.cpp clickhouse.cpp discovery.cpp dubbo.cpp kafka.cpp lock.cpp patroni.cpp queue.cpp semaphore.cpp solr.cpp
  DEPENDS formats)
# The console scans whole values for secrets, so this file is optimised although the module is not.
if(VIV_QUICK_BUILD)
  set_source_files_properties(secrets.cpp PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON)
endif()
