# Summaries of the structures that applications keep in ZooKeeper.
zk_module(summary
  SOURCES cells.cpp fields.cpp reader.cpp sequence.cpp summarise.cpp
          secret_names.cpp secret_scanner.cpp secrets.cpp setting_text.cpp
          dubbo_url.cpp
          children.cpp clickhouse.cpp discovery.cpp dubbo.cpp kafka.cpp lock.cpp patroni.cpp queue.cpp semaphore.cpp solr.cpp
  DEPENDS formats)
