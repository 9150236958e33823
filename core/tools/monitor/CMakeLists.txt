zk_module(monitor
  SOURCES access.cpp broadcast.cpp channel.cpp ensemble_monitor.cpp exchange.cpp own_session.cpp poller.cpp service.cpp
          snapshot_download.cpp
  DEPENDS health net)
