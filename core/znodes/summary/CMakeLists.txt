# Summaries of the structures that applications keep in ZooKeeper.
zk_module(summary
  SOURCES cells.cpp fields.cpp reader.cpp secrets.cpp sequence.cpp summarise.cpp
          children.cpp clickhouse.cpp discovery.cpp dubbo.cpp kafka.cpp lock.cpp patroni.cpp queue.cpp semaphore.cpp solr.cpp
  DEPENDS formats)
